import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { useText } from "../../../widgets/text.ts"
import { Press } from "../../../widgets/strip.tsx"
import { draft } from "../draft.ts"
import { focusEditor } from "../reveal.ts"
import { closeFile, createFile, filePrompt, saveAndClose, showPrompt } from "./actions.ts"
import { displayPath, folderPrefix } from "./paths.ts"
import { clearFileErrors, fileErrors } from "./write-file.ts"

const row = "flex shrink-0 items-center gap-2 border-b border-line bg-raised px-3 py-1.5 text-small"
const focus = (input: HTMLInputElement | null): void => input?.focus()

function dismiss(): void {
  showPrompt(undefined)
  clearFileErrors()
  focusEditor()
}

/** Questions and errors about files, shown above the text. */
export function FilePrompts(): ReactNode {
  const t = useText()
  const { prompt } = useStore(filePrompt)
  const { messages } = useStore(fileErrors)
  return (
    <>
      {prompt && prompt.type !== "close" && <NamePrompt copiesText={prompt.type === "saveAs"} />}
      {prompt?.type === "close" && (
        <div role="alert" className={row}>
          <p className="flex-1 wrap-anywhere">{t("files>confirmClose", { name: displayPath(prompt.path) })}</p>
          <Press text={t("files>save")} press={() => void saveAndClose(prompt.path)} />
          <Press text={t("files>discard")} press={() => closeFile(prompt.path)} />
          <Press text={t("files>cancel")} press={dismiss} />
        </div>
      )}
      {messages.length > 0 && (
        <div role="alert" className={row} data-testid="file-errors">
          <p className="max-h-20 flex-1 overflow-y-auto wrap-anywhere whitespace-pre-line">{messages.join("\n")}</p>
          <Press text={t("editor>tooMuch>dismiss")} press={clearFileErrors} />
        </div>
      )}
    </>
  )
}

/** Not a form, because a sandboxed embed may not submit one. */
function NamePrompt({ copiesText }: { readonly copiesText: boolean }): ReactNode {
  const t = useText()
  const [name, setName] = useState(() => folderPrefix(draft.getState().path))
  const submit = async (): Promise<void> => {
    if (await createFile(name.trim(), copiesText ? draft.getState().text : "")) dismiss()
  }
  return (
    <div className={row}>
      <label className="flex flex-1 items-center gap-2">
        {t("files>name")}
        <input
          ref={focus}
          value={name}
          placeholder="app.yaml"
          autoCapitalize="off"
          spellCheck={false}
          className="w-0 flex-1 rounded border border-line bg-canvas px-1.5 py-0.5 font-mono placeholder:text-muted"
          onChange={(event) => setName(event.currentTarget.value)}
          onKeyDown={({ key }) => {
            if (key === "Enter") void submit()
            if (key === "Escape") dismiss()
          }}
        />
      </label>
      <Press text={t("files>save")} press={() => void submit()} />
      <Press text={t("files>cancel")} press={dismiss} />
    </div>
  )
}

import { FileUp } from "lucide-react"
import { useRef } from "react"
import { fileTextOfUpload } from "../../../core/base/decode-text.ts"
import { translateMessage } from "../../../messages/format.ts"
import { useText } from "../../widgets/text.ts"
import { FileInput } from "../../widgets/file-input.tsx"
import { draft, useDraft, setDraftText, setFileTabs } from "./draft.ts"
import { reportFileError } from "./files/write-file.ts"
import { isEditable, megabytes, uploadLimits } from "./limits.ts"
import { RestoreEdit } from "./objects/restore-edit.tsx"
import { focusEditor } from "./reveal.ts"
import { cancelTask, finishTask, saveTask, tabsWithTask } from "./task.ts"
import { setVimKeys, useOffersVim, useVimKeys } from "./vim/preference.ts"
import { Button } from "../../widgets/button.tsx"
import { PaneButtons } from "../../widgets/pane-bar.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"

/**
 * Shown while a terminal command, such as `kubectl edit`, waits for the editor's text. It names the file and has the
 * Upload, Cancel and Save buttons.
 */
export function TaskBar() {
  const t = useText()
  const task = useDraft((state) => state.task)
  const picker = useRef<HTMLInputElement>(null)
  if (!task) return null
  return (
    <section
      aria-label={t("terminal>task>title", { name: task.name })}
      className="flex shrink-0 flex-wrap items-center gap-1 border-b border-line bg-surface py-1 pr-1.5 pl-3 text-small"
      data-testid="task"
    >
      <p className="min-w-0 flex-1 truncate font-mono" title={task.name} translate="no">
        {task.name}
      </p>
      <FileInput ref={picker} onFiles={([file]) => upload(file)} data-testid="task-file" />
      <IconButton
        icon={FileUp}
        label={t("terminal>task>upload")}
        onClick={() => picker.current?.click()}
        data-testid="task-upload"
      />
      <Button title={t("terminal>task>cancelHint")} variant="secondary" onClick={cancelTask} data-testid="task-cancel">
        {t("terminal>task>cancel")}
      </Button>
      <Button
        title={t("terminal>task>saveHint")}
        variant="primary"
        disabled={task.editor.file === "unwritable"}
        onClick={saveTask}
        data-testid="task-save"
      >
        {t("terminal>task>save")}
      </Button>
      <PaneButtons pane="editor" isClosable={false} />
      {task.editor.file === "unwritable" && (
        <p role="alert" className="w-full text-failed">
          {t("terminal>task>unwritable")}
        </p>
      )}
      {task.editor.program === "nano" && (
        <output className={`w-full ${task.prompt ? "font-medium" : "text-muted"}`}>
          {t(`terminal>task>nano>${task.prompt ?? "keys"}`, { name: task.name })}
        </output>
      )}
      <VimHint />
      {!task.editor.file && <RestoreEdit key={task.id} opened={task.saved} />}
    </section>
  )
}

/** What a learner who has never used Vim needs to type, save and leave. */
function VimHint() {
  const t = useText()
  const hasVimKeys = useVimKeys()
  if (!useOffersVim()) return null
  const toggle = (): void => {
    setVimKeys(!hasVimKeys)
    focusEditor()
  }
  return (
    <p className="w-full text-muted">
      {hasVimKeys && `${t("terminal>task>vimKeys")} `}
      <button type="button" className="text-accent underline" onClick={toggle} data-testid="toggle-vim">
        {t(hasVimKeys ? "terminal>task>useOrdinaryKeys" : "terminal>task>useVimKeys")}
      </button>
    </p>
  )
}

/** Replaces the text with that of the chosen file. One that the editor cannot show goes straight to the command. */
async function upload(file: File): Promise<void> {
  const { task } = draft.getState()
  if (!task) return
  if (file.size > uploadLimits.fileBytes)
    return reportFileError(
      translateMessage("files>tooLarge", { name: file.name, size: megabytes(uploadLimits.fileBytes) }),
    )
  const text = fileTextOfUpload(new Uint8Array(await file.arrayBuffer()))
  if (draft.getState().task?.id !== task.id) return
  setFileTabs(tabsWithTask(draft.getState()))
  if (isEditable(text)) setDraftText(text)
  else finishTask(task, text)
}

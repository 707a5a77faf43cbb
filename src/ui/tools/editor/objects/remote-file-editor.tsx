import { Check } from "lucide-react"
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react"
import { remotePathOf } from "../../../../teaching/lessons/code-blocks.ts"
import type { EditedFile } from "../../../../teaching/lessons/contract.ts"
import { useText } from "../../../widgets/text.ts"
import { runForEditor } from "../apply-draft.ts"
import { setDraftInCluster, setDraftWork, showApplied, type DraftStore } from "../draft.ts"
import { InlineFrame, useOwnDraft } from "../inline-frame.tsx"
import { beforeResetOf, useKeptText } from "../kept-text.ts"
import { objectTextKey } from "./text-key.ts"
import { useLiveText } from "./use-live-text.ts"

interface Props {
  /** Tells this editor from the activity's others for the same file. */
  readonly id: string
  readonly file: EditedFile
}

/** Edits a file of a machine. It follows the file, except while the learner has changes that they have not saved. */
export function RemoteFileEditor({ id, file }: Props): ReactNode {
  const t = useText()
  const { host, path, at } = file
  const name = t("editor>file>name", { file: path.slice(path.lastIndexOf("/") + 1), host })
  const key = objectTextKey(id, remotePathOf(file))
  const onDisk = useLiveText(useMemo(() => ({ wants: "file", host, path }) as const, [host, path]))
  const [kept, keep] = useKeptText(key)
  const [, keepForUndo] = useKeptText(beforeResetOf(key))
  const store = useOwnDraft({ text: kept ?? onDisk?.text ?? "", path, at, host }, keep)
  const isSaved = onDisk?.text !== undefined && (kept ?? onDisk.text) === onDisk.text
  const [base, setBase] = useState<string>()
  const [saved, setSaved] = useState<string>()
  const isOwnText = isSaved || (saved !== undefined && onDisk?.text === saved)
  if (isOwnText && base !== onDisk?.text) setBase(onDisk?.text)
  useEffect(() => {
    if (isSaved && kept !== undefined) keep(undefined)
    setDraftInCluster(isSaved, store)
  }, [isSaved, kept, keep, store])
  // If a rewind or a command replaces what the learner has saved, "Undo reset" brings it back.
  const written = useRef<string>(undefined)
  useEffect(() => {
    if (onDisk?.text === saved) written.current = saved
    else if (saved !== undefined && written.current === saved) keepForUndo(saved)
  }, [saved, onDisk, keepForUndo])
  if (!onDisk) return null

  const save = (): void => {
    setSaved(store.getState().text)
    void saveOn(file, store)
  }
  // A save empties the file before it fills it.
  const isBeingSaved = base !== saved && saved?.startsWith(onDisk.text ?? "") === true
  const hasChangedSince = !isOwnText && !isBeingSaved && base !== undefined && base !== onDisk.text
  const notice = onDisk.text === undefined ? "editor>file>missing" : hasChangedSince ? "editor>file>changed" : undefined
  return (
    <>
      <InlineFrame store={store} name={name} textKey={key} isEdited={kept !== undefined} onApply={save} onSave={save}>
        {isSaved && <Check size={14} aria-label={t("editor>saved")} className="shrink-0 text-ready" />}
      </InlineFrame>
      {notice && <output className="text-body text-muted">{t(notice, { name })}</output>}
    </>
  )
}

/** Saves with a command, so that the change is recorded and replayed. */
async function saveOn({ host, path }: EditedFile, store: DraftStore): Promise<void> {
  const { text } = store.getState()
  setDraftWork("submitted", store)
  const finished = await runForEditor(`ssh ${host} 'cat > ${path}'`, text)
  showApplied(finished?.exit ? { text, finished, isListed: false } : undefined, store)
}

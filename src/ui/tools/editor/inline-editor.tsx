import { Check } from "lucide-react"
import { useState, type ReactNode } from "react"
import { hashString } from "../../../core/base/hash.ts"
import { useText } from "../../widgets/text.ts"
import { applyDraft } from "./apply-draft.ts"
import { draft, replaceDraft, keepInCopy } from "./draft.ts"
import { isScenario } from "./draft-kind.ts"
import { openFile } from "./files/actions.ts"
import { scratchPath } from "./files/copies.ts"
import { resolvePath } from "./files/paths.ts"
import { writeFile } from "./files/write-file.ts"
import { InlineFrame, useOwnDraft } from "./inline-frame.tsx"
import { useKeptText } from "./kept-text.ts"
import { settings, showTab } from "../../view-state/settings.ts"
import { isTabShown } from "../../view-state/panes.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useWorld } from "../../cluster/engine/world.ts"

interface Props {
  /** The author's text. */
  readonly original: string
  /** That text before its values were filled in, which can differ in another attempt. */
  readonly source: string
  /** The name of its file in the home directory, if it has one. */
  readonly file: string | undefined
  /** The field at which it opens. */
  readonly at?: readonly string[] | undefined
}

/** A manifest or file that is edited where it stands in a text. The learner's version is kept with the activity. */
export function InlineEditor({ original, source, file, at }: Props): ReactNode {
  const t = useText()
  const key = `manifest/${hashString(`${file ?? ""} ${source}`)}`
  const [kept, keep] = useKeptText(key)
  const text = kept ?? original
  const path = file === undefined ? undefined : resolvePath(file)
  const store = useOwnDraft({ text, path, at }, keep)
  const onLaptop = useWorld(({ files }) => files.get(path ?? ""))
  const [written, setWritten] = useState(text)

  const keepCopy = (replaced: string): void => keepInCopy(path ?? scratchPath, replaced)
  const handOver = (): void => {
    if (!draft.getState().task) replaceDraft(text)
  }
  const save = async (): Promise<void> => {
    // A later step may go on with this manifest in the Editor pane.
    if (path === undefined) return isTabShown(settings.getState(), "editor") && !isEmbedded ? undefined : handOver()
    // The file may hold work from the terminal or the Editor pane.
    if (onLaptop !== undefined && onLaptop !== written && onLaptop !== text) keepCopy(onLaptop)
    setWritten(text)
    if (await writeFile(path, text)) openFile(path, text)
  }
  const apply = (): void => {
    if (!isScenario(store.getState())) return void save().then(() => applyDraft(store))
    // Running a scenario leaves the lesson, so it is run from the Editor pane.
    handOver()
    showTab("editor")
  }
  return (
    <InlineFrame store={store} textKey={key} isEdited={text !== original} onApply={apply} onSave={() => void save()}>
      <span className="truncate text-small text-muted" data-unspoken={file === undefined || undefined}>
        {file === undefined ? t("editor>editable") : <code translate="no">{file}</code>}
      </span>
      {onLaptop === text && <Check size={14} aria-label={t("editor>saved")} className="shrink-0 text-ready" />}
    </InlineFrame>
  )
}

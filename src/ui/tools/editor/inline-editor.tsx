import { Check, RotateCcw, Undo2 } from "lucide-react"
import { useEffect, useId, useState, type ReactNode } from "react"
import { hashString } from "../../../core/base/hash.ts"
import { useCompact } from "../../platform/use-compact.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"
import { FocusEscapeHint } from "../../widgets/focus-escape-hint.tsx"
import { ApplyButton } from "./apply-button.tsx"
import { applyDraft } from "./apply-draft.ts"
import {
  createDraft,
  draft,
  DraftContext,
  replaceDraft,
  setDraftText,
  type DraftStore,
  deactivateDraft,
  keepInCopy,
} from "./draft.ts"
import { isScenario } from "./draft-kind.ts"
import { EditorFrame } from "./editor-frame.tsx"
import { openFile } from "./files/actions.ts"
import { scratchPath } from "./files/copies.ts"
import { resolvePath } from "./files/paths.ts"
import { writeFile } from "./files/write-file.ts"
import { beforeResetOf, resetManifests, useKeptText } from "./kept-text.ts"
import { LimitNotice } from "./limit-notice.tsx"
import { PlainEditor } from "./plain-editor.tsx"
import { Problems } from "./problems.tsx"
import { Result } from "./result.tsx"
import { useLargeEditor } from "./use-large-editor.ts"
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
}

/** A manifest or file that is edited where it stands in a text. The learner's version is kept with the activity. */
export function InlineEditor({ original, source, file }: Props): ReactNode {
  const t = useText()
  const problemsId = useId()
  const key = `manifest/${hashString(`${file ?? ""} ${source}`)}`
  const [kept, keep] = useKeptText(key)
  const [beforeReset] = useKeptText(beforeResetOf(key))
  const text = kept ?? original
  const path = file === undefined ? undefined : resolvePath(file)
  const store = useOwnDraft(text, path, keep)
  const { Large, cursor, requestLoad } = useLargeEditor(useCompact())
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
    <DraftContext value={store}>
      <EditorFrame
        className="overflow-clip rounded-lg border border-line bg-canvas text-body focus-within:border-accent"
        onApply={apply}
        onSave={() => void save()}
        onPointerEnter={requestLoad}
        onFocusCapture={requestLoad}
        data-testid="manifest"
      >
        <div className="isolate">
          {Large ? <Large cursor={cursor} fits /> : <PlainEditor problemsId={problemsId} fits />}
        </div>
        <div className="sticky bottom-0 bg-surface">
          <LimitNotice />
          {/* The author's text may be wrong on purpose, or may be a patch. */}
          {text !== original && <Problems id={problemsId} hasSummary={false} />}
          <Result hasProblemList={text !== original} />
          <div className="flex items-center gap-1.5 border-t border-line py-1 pr-1 pl-3">
            <span className="truncate text-small text-muted">
              {file === undefined ? t("editor>editable") : <code translate="no">{file}</code>}
            </span>
            {onLaptop === text && <Check size={14} aria-label={t("editor>saved")} className="shrink-0 text-ready" />}
            <FocusEscapeHint isBrief />
            {text !== original ? (
              <Button icon={RotateCcw} onClick={() => resetManifests(key, path)} data-testid="reset-manifest">
                {t("editor>reset")}
              </Button>
            ) : (
              beforeReset !== undefined && (
                <Button icon={Undo2} onClick={() => keep(beforeReset)} data-testid="undo-reset">
                  {t("editor>undoReset")}
                </Button>
              )
            )}
            <ApplyButton onClick={apply} />
          </div>
        </div>
      </EditorFrame>
    </DraftContext>
  )
}

/** A draft that follows `text`, and reports the user's edits. */
function useOwnDraft(text: string, path: string | undefined, onEdit: (text: string) => void): DraftStore {
  const [store] = useState(() => createDraft(text, path))
  useEffect(() => {
    setDraftText(text, store)
    return store.subscribe((state, before) => state.text !== before.text && onEdit(state.text))
  }, [store, text, onEdit])
  useEffect(() => () => deactivateDraft(store), [store])
  return store
}

import { RotateCcw, Undo2 } from "lucide-react"
import { useEffect, useId, useRef, useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { useCompact } from "../../platform/use-compact.ts"
import { Button } from "../../widgets/button.tsx"
import { FocusEscapeHint } from "../../widgets/focus-escape-hint.tsx"
import { useText } from "../../widgets/text.ts"
import { ApplyButton } from "./apply-button.tsx"
import {
  createDraft,
  deactivateDraft,
  dismissApplied,
  DraftContext,
  setDraftText,
  type Draft,
  type DraftStore,
} from "./draft.ts"
import { EditorFrame } from "./editor-frame.tsx"
import { beforeResetOf, resetManifests, useKeptText } from "./kept-text.ts"
import { LimitNotice } from "./limit-notice.tsx"
import { PlainEditor } from "./plain-editor.tsx"
import { Problems } from "./problems.tsx"
import { Result } from "./result.tsx"
import { useLargeEditor } from "./use-large-editor.ts"

interface Props {
  readonly store: DraftStore
  /** The key under which the learner's text is kept. */
  readonly textKey: string
  readonly isEdited: boolean
  /** Whether the text is a live object, as opposed to an author's manifest or file. */
  readonly isObject?: boolean
  readonly onApply: () => void
  readonly onSave: () => void
  readonly onFocusText?: () => void
  /** Says what the text is. */
  readonly children: ReactNode
}

/** An editor within a text, with its problems, its result and its buttons. */
export function InlineFrame({
  store,
  textKey,
  isEdited,
  isObject = false,
  onApply,
  onSave,
  onFocusText,
  children,
}: Props): ReactNode {
  const t = useText()
  const problemsId = useId()
  const [, keep] = useKeptText(textKey)
  const [beforeReset] = useKeptText(beforeResetOf(textKey))
  const { Large, cursor, requestLoad } = useLargeEditor()
  const frame = useRef<HTMLDivElement>(null)
  const footer = useRef<HTMLDivElement>(null)
  const failure = useStore(store, ({ applied }) => (applied?.finished.exit ? applied.finished : undefined))
  const hasCompactError = useCompact() && failure !== undefined
  // A long error must not cover the few lines of an object, or a phone's small pane.
  const showsWholeResult = hasCompactError || isObject
  // Shows the error together with as much as possible of the text that it is about.
  useEffect(() => {
    if (!failure || isObject) return
    for (const { current } of [frame, footer]) current?.scrollIntoView({ block: "nearest" })
  }, [failure, isObject])
  const reset = (): void => {
    resetManifests(textKey, store.getState().path)
    if (failure) dismissApplied(store)
  }
  return (
    <DraftContext value={store}>
      <EditorFrame
        ref={frame}
        className="overflow-clip rounded-lg border border-line bg-canvas text-body focus-within:border-accent"
        onApply={onApply}
        onSave={onSave}
        onPointerEnter={requestLoad}
        onFocusCapture={requestLoad}
        data-testid={isObject ? "object-editor" : "manifest"}
      >
        <div className="isolate" onFocusCapture={onFocusText}>
          {Large ? <Large cursor={cursor} fits /> : <PlainEditor problemsId={problemsId} fits />}
        </div>
        <div
          ref={footer}
          data-being-read={hasCompactError || undefined}
          className={`bottom-0 bg-surface ${showsWholeResult ? "not-has-[output,ul]:sticky" : "sticky"}`}
        >
          <LimitNotice />
          {/* The author's text may be wrong on purpose, or may be a patch. */}
          {isEdited && <Problems id={problemsId} hasSummary={false} grows={hasCompactError} />}
          <Result hasProblemList={isEdited} showsCommand={!isObject} grows={showsWholeResult} />
          <div className="flex items-center gap-1.5 border-t border-line py-1 pr-1 pl-3">
            {children}
            <FocusEscapeHint isBrief />
            {isEdited ? (
              <Button icon={RotateCcw} onClick={reset} data-testid="reset-manifest">
                {t("editor>reset")}
              </Button>
            ) : (
              beforeReset !== undefined && (
                <Button icon={Undo2} onClick={() => keep(beforeReset)} data-testid="undo-reset">
                  {t("editor>undoReset")}
                </Button>
              )
            )}
            <ApplyButton onClick={onApply} title={isObject ? t("editor>object>applyHint") : undefined} />
          </div>
        </div>
      </EditorFrame>
    </DraftContext>
  )
}

/** A draft that follows `text`, and reports the user's edits. */
export function useOwnDraft(
  { text, path, at }: Pick<Draft, "text" | "path" | "at">,
  onEdit: (text: string) => void,
): DraftStore {
  const [store] = useState(() => createDraft(text, path, at))
  useEffect(() => {
    setDraftText(text, store)
    return store.subscribe((state, before) => state.text !== before.text && onEdit(state.text))
  }, [store, text, onEdit])
  useEffect(() => () => deactivateDraft(store), [store])
  return store
}

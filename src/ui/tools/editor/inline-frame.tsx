import { RotateCcw, Undo2 } from "lucide-react"
import { use, useEffect, useId, useState, type ReactNode } from "react"
import { useStore } from "zustand"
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
  setDraftWork,
  type Draft,
  type DraftStore,
} from "./draft.ts"
import { EditorFrame } from "./editor-frame.tsx"
import { beforeResetOf, resetManifests, useKeptText } from "./kept-text.ts"
import { LimitNotice } from "./limit-notice.tsx"
import { PlainEditor } from "./plain-editor.tsx"
import { Problems } from "./problems.tsx"
import { Result } from "./result.tsx"
import { useEditorNeed } from "./use-editor-need.ts"
import { useLargeEditor } from "./use-large-editor.ts"
import { PaneBar, PaneButtons } from "../../widgets/pane-bar.tsx"
import { EditsOnStage, OnStage } from "./on-stage.tsx"
import { useHasTaskMessage } from "./use-task-message.ts"
import { RendersInPlace } from "../../widgets/slot.tsx"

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
  /** That of the file or the object. */
  readonly name: string
  /** Follows the name. */
  readonly children?: ReactNode
}

/** The editor of a manifest, file or object that a text contains, with its result and its buttons. */
export function InlineFrame(props: Props): ReactNode {
  const { store, name, isEdited, isObject = false, onApply, onSave, onFocusText } = props
  const problemsId = useId()
  const isOnStage = use(EditsOnStage)
  const hasMessage = useHasTaskMessage(store, isOnStage ? "pane" : "text")
  const wasRefused = useStore(store, ({ applied }) => Boolean(applied?.finished.exit))
  const { Large, requestLoad } = useLargeEditor()
  const textArea = useEditorNeed(store)
  const editor = (
    <DraftContext value={store}>
      <EditorFrame
        className={`bg-canvas text-body ${isOnStage ? "flex h-full flex-col" : "overflow-clip rounded-lg border border-line focus-within:border-accent"}`}
        onApply={onApply}
        onSave={onSave}
        onPointerEnter={requestLoad}
        onFocusCapture={requestLoad}
        data-testid={isObject ? "object-editor" : "manifest"}
      >
        {isOnStage && (
          <PaneBar>
            <Buttons {...props} />
            <PaneButtons pane="editor" />
          </PaneBar>
        )}
        <div ref={textArea} className="isolate min-h-0 flex-1" onFocusCapture={onFocusText}>
          {Large ? <Large fits={!isOnStage} /> : <PlainEditor problemsId={problemsId} fits={!isOnStage} />}
        </div>
        <div className="sticky bottom-0 bg-surface">
          <LimitNotice />
          {/* The author's text may be wrong on purpose, or may be a patch. */}
          {isEdited && <Problems id={problemsId} hasSummary={false} hasErrors={!hasMessage} />}
          <Result hasProblemList={isEdited} isBrief={hasMessage || !wasRefused} />
          {!isOnStage && (
            <div className="flex items-center gap-1.5 border-t border-line p-1">
              <Buttons {...props} />
            </div>
          )}
        </div>
      </EditorFrame>
    </DraftContext>
  )
  return isOnStage ? (
    <OnStage name={name} store={store}>
      {editor}
    </OnStage>
  ) : (
    editor
  )
}

function Buttons({ store, name, textKey, isEdited, isObject, onApply, children }: Props): ReactNode {
  const t = useText()
  const [, keep] = useKeptText(textKey)
  const [beforeReset] = useKeptText(beforeResetOf(textKey))
  const isOfEarlierStep = use(RendersInPlace)
  const reset = (): void => {
    resetManifests(textKey, store.getState().path)
    setDraftWork("reset", store)
    if (store.getState().applied?.finished.exit) dismissApplied(store)
  }
  return (
    <>
      <code
        translate="no"
        title={name}
        className={`px-1.5 text-small ${use(EditsOnStage) ? "truncate" : "wrap-anywhere"}`}
      >
        {name}
      </code>
      {children}
      <FocusEscapeHint isBrief />
      {isEdited ? (
        <Button icon={RotateCcw} onClick={reset} data-testid="reset-manifest">
          {t("editor>reset")}
        </Button>
      ) : (
        beforeReset !== undefined && (
          <Button icon={Undo2} className="shrink-0" onClick={() => keep(beforeReset)} data-testid="undo-reset">
            {t("editor>undoReset")}
          </Button>
        )
      )}
      <ApplyButton
        isSecondary={isOfEarlierStep}
        onClick={onApply}
        title={isObject ? t("editor>object>applyHint") : undefined}
      />
    </>
  )
}

/** A draft that follows `text`, and reports the user's edits. */
export function useOwnDraft(
  { text, path, at, host }: Pick<Draft, "text" | "path" | "at" | "host">,
  onEdit: (text: string) => void,
): DraftStore {
  const [store] = useState(() => createDraft(text, path, at, host))
  useEffect(() => {
    setDraftText(text, store)
    return store.subscribe((state, before) => state.text !== before.text && onEdit(state.text))
  }, [store, text, onEdit])
  useEffect(() => () => deactivateDraft(store), [store])
  return store
}

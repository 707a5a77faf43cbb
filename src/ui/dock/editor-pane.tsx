import { ArrowUpFromLine, LoaderCircle, Maximize2, Minimize2, Play, Save, Undo2 } from "lucide-react"
import { useEffect, useRef, type ClipboardEvent, type DragEvent, type KeyboardEvent } from "react"
import { useWorld } from "../engine/world.ts"
import { useShownExam } from "../course/shown-exam.ts"
import { lazyComponent } from "../lazy.tsx"
import { returnToLesson } from "../course/return-to-lesson.ts"
import { TestButton } from "../resilience/test-button.tsx"
import { isEmbedded } from "../state/is-embedded.ts"
import { useText } from "../text.ts"
import { useCompact } from "../state/use-compact.ts"
import { FocusEscapeHint } from "../widgets/focus-escape-hint.tsx"
import {
  applyDraft,
  restorePreviousText,
  draft,
  hasNoObjects,
  isOnlySaved,
  isOperator,
  isScenario,
  isUnaided,
  restorableText,
  useDraft,
  watchDraft,
} from "../editor/draft.ts"
import { checkLimits, type LimitExceeded } from "../editor/limits.ts"
import { handleNanoKey } from "../editor/nano.ts"
import { useVimKeys } from "../editor/vim/preference.ts"
import { PlainEditor } from "../editor/plain-editor.tsx"
import { Problems } from "../editor/problems.tsx"
import { Result } from "../editor/result.tsx"
import { TaskBar } from "../editor/task-bar.tsx"
import { saveTask } from "../editor/task.ts"
import { LimitNotice } from "../editor/limit-notice.tsx"
import { useLargeEditor } from "../editor/use-large-editor.ts"
import { settings, useSettings } from "../state/settings.ts"
import { BarMenu } from "../widgets/bar-button.tsx"
import { IconButton } from "../widgets/icon-button.tsx"
import { saveFile } from "../editor/files/actions.ts"
import { FilePrompts } from "../editor/files/file-prompts.tsx"
import { FileTabs } from "../editor/files/file-tabs.tsx"
import { dropItems } from "../editor/files/import.ts"
import { Button } from "../widgets/button.tsx"

const FileMenu = lazyComponent(async () => (await import("../editor/files/file-menu.tsx")).FileMenu)
const CoachNote = lazyComponent(async () => (await import("./coach-note.tsx")).CoachNote, {
  silent: true,
  deferred: true,
})
const VimEditor = lazyComponent(async () => (await import("../editor/vim/vim-editor.tsx")).VimEditor, {
  heavy: true,
  placeholder: "terminal>task>loadingVim",
})
const ExamplesMenu = lazyComponent(async () => (await import("../editor/examples-menu.tsx")).ExamplesMenu)

/** The editor for writing, validating and applying YAML. */
export function Editor() {
  const compact = useCompact()
  const { Large, cursor, requestLoad } = useLargeEditor(compact)
  const hasVimKeys = useVimKeys()
  const hasAids = !useWorld(isUnaided)
  const taskId = useDraft(({ task }) => task?.id)
  // Whether the last key was an Escape that closed no suggestion list. Tab then moves focus out of the editor.
  const leaving = useRef(false)
  useEffect(watchDraft, [])
  const onKeyDownCapture = (event: KeyboardEvent): void => {
    const leaves = leaving.current && event.key === "Tab"
    leaving.current =
      (event.key === "Escape" && !document.querySelector(".suggest-widget.visible")) ||
      (leaving.current && event.key === "Shift")
    if (handleNanoKey(event)) return stop(event)
    if ((event.ctrlKey || event.metaKey) && event.key === "Enter") submit()
    else if ((event.ctrlKey || event.metaKey) && event.key === "s") saveFile()
    else if (!leaves) return
    // Stop the Tab key from reaching the editor, but keep its default action, so that the browser moves the focus.
    else if (event.shiftKey || !returnToLesson()) return event.stopPropagation()
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    // The `nokey` class stops the diagram library (React Flow) from capturing the space bar. It would not recognize
    // Monaco's input as a text field, because that is not a textarea.
    <div
      className="nokey group/field flex h-full flex-col"
      onPointerEnter={requestLoad}
      onFocusCapture={requestLoad}
      onPasteCapture={guardPaste}
      onDropCapture={guardDrop}
      onDragOver={(event) => event.preventDefault()}
      onKeyDownCapture={onKeyDownCapture}
      data-testid="editor"
    >
      <Toolbar />
      <FileTabs />
      <FilePrompts />
      <TaskBar />
      <LimitNotice />
      <div className="min-h-0 flex-1">
        {hasVimKeys ? <VimEditor key={taskId} /> : Large ? <Large cursor={cursor} /> : <PlainEditor />}
      </div>
      {hasAids && <Problems compact={compact} />}
      <Result />
      <CoachNote place="editor" />
    </div>
  )
}

/**
 * If a terminal command such as `kubectl edit` is waiting for the text, hands the text to it. Otherwise runs the text
 * if it is a scenario, or applies it.
 */
function submit(): void {
  if (draft.getState().task) saveTask()
  else if (isScenario(draft.getState())) void import("../scenario/run-draft.ts").then(({ runDraft }) => runDraft())
  else void applyDraft()
}

function Toolbar() {
  const t = useText()
  const applying = useDraft((state) => state.applying)
  const empty = useDraft(hasNoObjects)
  const before = useDraft(restorableText)
  const task = useDraft((state) => state.task)
  const isScenarioText = useDraft(isScenario)
  const applyHint = useDraft(({ path }) => (path === undefined ? "editor>applyHint" : "files>applyHint"))
  const operator = useDraft(isOperator)
  const onlySaved = useDraft(isOnlySaved)
  const action = isScenarioText ? "play" : operator ? "deploy" : onlySaved ? "save" : "apply"
  const isExam = useShownExam() !== undefined
  const hasVimKeys = useVimKeys()
  const Icon = isScenarioText ? Play : onlySaved ? Save : applying ? LoaderCircle : ArrowUpFromLine
  return (
    <div className="flex h-10 shrink-0 items-center gap-0.5 border-b border-line px-2 compact:h-8">
      <BarMenu menu={FileMenu} disabled={task !== undefined} data-testid="file-menu">
        {t("files>menu")}
      </BarMenu>
      {!isExam && (
        <BarMenu menu={ExamplesMenu} data-testid="examples">
          {t("editor>examples")}
        </BarMenu>
      )}
      {before !== undefined && (
        <button
          type="button"
          title={t("editor>undo")}
          aria-label={t("editor>undo")}
          className="inline-flex size-7 items-center justify-center rounded-card text-muted hover:bg-hover hover:text-text"
          onClick={restorePreviousText}
        >
          <Undo2 size={15} aria-hidden="true" />
        </button>
      )}
      {/* In Vim, the hint would read as the way to quit. */}
      {hasVimKeys ? <span className="flex-1" /> : <FocusEscapeHint />}
      <MaximizeButton />
      {!task && action === "apply" && !isEmbedded && !isExam && <TestButton disabled={empty} />}
      {!task && (
        <Button
          disabled={applying || empty}
          title={t(action === "apply" ? applyHint : `editor>${action}Hint`)}
          data-testid={isScenarioText ? "play-draft" : "apply"}
          variant="primary"
          onClick={submit}
        >
          <Icon size={14} aria-hidden="true" className={applying ? "animate-spin" : ""} />
          {t(applying && !isScenarioText ? "editor>applying" : `editor>${action}`)}
        </Button>
      )}
    </div>
  )
}

function MaximizeButton() {
  const t = useText()
  const maximized = useSettings((state) => state.editorMaximized)
  const toggle = (): void => settings.setState({ editorMaximized: !maximized })
  return (
    <IconButton
      icon={maximized ? Minimize2 : Maximize2}
      label={t(maximized ? "files>restore" : "files>maximize")}
      className="compact:size-7"
      onClick={toggle}
      data-testid="maximize-editor"
    />
  )
}

/** Rejects a paste that would freeze the editor, before the editor receives it. */
function guardPaste(event: ClipboardEvent): void {
  if (refuse(checkLimits(event.clipboardData.getData("text/plain")))) stop(event)
}

/**
 * Opens dropped files in the editor, since by default the browser would navigate to them. Dropped text is checked
 * against the size limits.
 */
function guardDrop(event: DragEvent): void {
  const file = event.dataTransfer.files[0]
  if (!file) return refuse(checkLimits(event.dataTransfer.getData("text/plain"))) ? stop(event) : undefined
  stop(event)
  void dropItems(event.dataTransfer.items)
}

function refuse(refused: LimitExceeded | undefined): boolean {
  draft.setState({ refused })
  return refused !== undefined
}

function stop(event: ClipboardEvent | DragEvent | KeyboardEvent): void {
  event.preventDefault()
  event.stopPropagation()
}

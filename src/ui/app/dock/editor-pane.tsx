import { Undo2 } from "lucide-react"
import { useEffect, useId, type DragEvent, type ReactNode } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { useShownExam } from "../../navigation/shown-exam.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { TestButton } from "../../tools/manifest-test/test-button.tsx"
import { TestOffer } from "../../tools/manifest-test/test-offer.tsx"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useText } from "../../widgets/text.ts"
import { FocusEscapeHint } from "../../widgets/focus-escape-hint.tsx"
import { applyDraft } from "../../tools/editor/apply-draft.ts"
import { restorePreviousText, draft, restorableText, useDraft, setLimitExceeded } from "../../tools/editor/draft.ts"
import { hasNoObjects, isOnlySaved, isScenario } from "../../tools/editor/draft-kind.ts"
import { isUnaided } from "../../tools/editor/validate-draft.ts"
import { checkLimits, type LimitExceeded } from "../../tools/editor/limits.ts"
import { useVimKeys } from "../../tools/editor/vim/preference.ts"
import { PlainEditor } from "../../tools/editor/plain-editor.tsx"
import { Problems } from "../../tools/editor/problems.tsx"
import { Result } from "../../tools/editor/result.tsx"
import { TaskBar } from "../../tools/editor/task-bar.tsx"
import { saveTask } from "../../tools/editor/task.ts"
import { LimitNotice } from "../../tools/editor/limit-notice.tsx"
import { useEditorNeed } from "../../tools/editor/use-editor-need.ts"
import { useLargeEditor } from "../../tools/editor/use-large-editor.ts"
import { setEditorEnlarged, useSettings } from "../../view-state/settings.ts"
import { BarMenu } from "../../widgets/bar-button.tsx"
import { IconButton } from "../../widgets/icon-button.tsx"
import { saveFile } from "../../tools/editor/files/actions.ts"
import { FilePrompts } from "../../tools/editor/files/file-prompts.tsx"
import { FileTabs } from "../../tools/editor/files/file-tabs.tsx"
import { dropItems } from "../../tools/editor/files/import.ts"
import { actionOf, ApplyButton } from "../../tools/editor/apply-button.tsx"
import { EditorFrame, stop } from "../../tools/editor/editor-frame.tsx"
import { FileTree } from "../../tools/editor/files/file-tree.tsx"
import { PaneBar, PaneButtons } from "../../widgets/pane-bar.tsx"
import { useScreen } from "../../navigation/navigate.ts"
import { lessonOn } from "../../navigation/screen.ts"
import { useSize } from "../../widgets/use-size.ts"
import { useHasTaskMessage } from "../../tools/editor/use-task-message.ts"

const treeBesideWidthMin = 560

const FileMenu = lazyComponent(async () => (await import("../../tools/editor/files/file-menu.tsx")).FileMenu)
const CoachNote = lazyComponent(async () => (await import("../../tools/advice/coach-note.tsx")).CoachNote, {
  silent: true,
  deferred: true,
})
const VimEditor = lazyComponent(async () => (await import("../../tools/editor/vim/vim-editor.tsx")).VimEditor, {
  heavy: true,
  placeholder: "terminal>task>loadingVim",
})
const ExamplesMenu = lazyComponent(async () => (await import("../../tools/editor/examples-menu.tsx")).ExamplesMenu)

/** The editor's own files are on the laptop, which a lab does not use. */
function LabNotice(): ReactNode {
  const t = useText()
  const host = useScreen(lessonOn)?.lab?.host
  return host && <p className="border-b border-line px-3 py-1.5 text-small">{t("lesson>lab>editor", { host })}</p>
}

/** The editor for writing, validating and applying YAML. */
export function Editor() {
  const { Large, requestLoad } = useLargeEditor()
  const hasVimKeys = useVimKeys()
  const hasAids = !useWorld(isUnaided)
  const taskId = useDraft(({ task }) => task?.id)
  const hasTree = useSettings(({ arrangement }) => arrangement === "project") && taskId === undefined
  const isSandbox = useSettings(({ arrangement }) => arrangement === "sandbox")
  const hasMessage = useHasTaskMessage(draft, "pane")
  const problemsId = useId()
  const textArea = useEditorNeed(draft)
  const isRefused = useDraft(({ applied }) => Boolean(applied?.finished.exit))
  const makeRoomForErrors = (): void => {
    if (isRefused) setEditorEnlarged(true)
  }
  useEffect(makeRoomForErrors, [isRefused])
  // Before Safari 18.4, a container query here would displace Monaco's suggestions, which have a fixed position.
  const [width, measure] = useSize("clientWidth")
  return (
    <EditorFrame
      className="flex h-full flex-col"
      onApply={submit}
      onSave={saveFile}
      onPointerEnter={requestLoad}
      onFocusCapture={requestLoad}
      onClickCapture={makeRoomForErrors}
      onKeyUpCapture={makeRoomForErrors}
      onDropCapture={guardDrop}
      onDragOver={(event) => event.preventDefault()}
      data-testid="editor"
    >
      {taskId === undefined ? <Toolbar /> : <TaskBar />}
      {taskId === undefined && <LabNotice />}
      <div
        ref={measure}
        data-wide={width >= treeBesideWidthMin || undefined}
        className="group/files flex min-h-0 flex-1 flex-col data-wide:flex-row"
      >
        {hasTree && <FileTree />}
        <div className="flex min-h-0 min-w-0 flex-1 flex-col">
          <FileTabs showsLoneTab={hasTree} />
          <FilePrompts />
          <LimitNotice />
          <div ref={textArea} className="min-h-0 flex-1">
            {hasVimKeys ? <VimEditor key={taskId} /> : Large ? <Large /> : <PlainEditor problemsId={problemsId} />}
          </div>
          {isSandbox && !isEmbedded && <TestOffer />}
          {/* Even a low pane keeps some lines of the text that the errors are about. */}
          <div className="flex max-h-2/3 flex-col">
            {hasAids && <Problems id={problemsId} hasSummary={isSandbox} hasErrors={!hasMessage} />}
            <Result hasProblemList={hasAids} isBrief={hasMessage} />
          </div>
        </div>
      </div>
      <CoachNote place="editor" />
    </EditorFrame>
  )
}

/**
 * If a terminal command such as `kubectl edit` is waiting for the text, hands the text to it. Otherwise runs the text
 * if it is a scenario, saves it if it is no manifest, or applies it.
 */
function submit(): void {
  if (draft.getState().task) saveTask()
  else if (isScenario(draft.getState()))
    void import("../../learning/scenario/run-draft.ts").then(({ runDraft }) => runDraft())
  else if (isOnlySaved(draft.getState())) saveFile()
  else void applyDraft()
}

function Toolbar() {
  const t = useText()
  const isEmpty = useDraft(hasNoObjects)
  const before = useDraft(restorableText)
  const action = useDraft(actionOf)
  const isExam = useShownExam() !== undefined
  const isLab = useScreen(lessonOn)?.lab !== undefined
  return (
    <PaneBar>
      {!isLab && (
        <BarMenu menu={FileMenu} data-testid="file-menu">
          {t("files>menu")}
        </BarMenu>
      )}
      {!isExam && (
        <BarMenu menu={ExamplesMenu} data-testid="examples">
          {t("editor>examples")}
        </BarMenu>
      )}
      {before !== undefined && <IconButton icon={Undo2} label={t("editor>undo")} onClick={restorePreviousText} />}
      <FocusEscapeHint />
      {action === "apply" && !isEmbedded && !isExam && <TestButton disabled={isEmpty} />}
      <ApplyButton onClick={submit} />
      <PaneButtons pane="editor" />
    </PaneBar>
  )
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
  setLimitExceeded(refused)
  return refused !== undefined
}

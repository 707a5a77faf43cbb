// The frame around the diagram during a lecture or an export. It is rendered inside the diagram's area, and
// lecture.css makes room for it.
import { useEffect, useLayoutEffect, useRef, type ReactNode } from "react"
import { useStore } from "zustand"
import { setDirection } from "../../stage/diagram/direction.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { moveCamera } from "../../view-state/diagram-focus.ts"
import { type LectureTask, setLectureZoom, endLecture } from "../../view-state/lecture.ts"
import { useText } from "../../widgets/text.ts"
import { timeText } from "../../cluster/engine/time-text.ts"
import { Controls } from "./controls.tsx"
import { startExport } from "./export/start.ts"
import { onLectureKey } from "./keys.ts"
import { PredictionPanel } from "./prediction-panel.tsx"
import { startLecture, useStep } from "./presenter.ts"
import { forgetReplays, session } from "./shell.ts"
import { SpeakerView } from "./speaker-view.tsx"
import { closeSpeakerWindow } from "./speaker-window.ts"
import { useStage, resetStage, setStageBlank } from "./stage-state.ts"
import { TerminalPanel } from "./terminal-panel.tsx"
import { Button } from "../../widgets/button.tsx"
import { setPresenting } from "../../view-state/diagram-view.ts"
import { showSheet } from "../../view-state/settings.ts"

/** The stage is enlarged as if it had this size, so that every 16:9 screen shows the same picture. */
const slide = { width: 1200, height: 675 }

export function Stage({ task }: { readonly task: LectureTask }): ReactNode {
  const t = useText()
  const { title, terminal, prediction, showsNotes, isBlank, status } = useStage((state) => state)
  const time = useWorld(({ now }) => timeText(now))
  const root = useRef<HTMLDivElement>(null)
  const isLecture = task.type === "lecture"
  useLayoutEffect(() => {
    const area = root.current?.parentElement
    area?.setAttribute("data-stage-type", isLecture ? "lecture" : "export")
    return () => area?.removeAttribute("data-stage-type")
  }, [isLecture])
  useLayoutEffect(() => watchZoom(root.current?.parentElement), [])
  useEffect(() => run(task), [task])
  // A command such as `kubectl edit` needs the page's editor.
  const isEditing = useStore(session.status, ({ mode }) => mode.type === "editing")
  useEffect(() => {
    setPresenting(!isEditing)
    if (isLecture && !isEditing) addEventListener("keydown", onLectureKey, true)
    return () => {
      removeEventListener("keydown", onLectureKey, true)
      setPresenting(false)
    }
  }, [isLecture, isEditing])
  return (
    <div
      ref={root}
      className="lecture-stage"
      data-terminal={terminal}
      data-prediction={prediction && ""}
      data-testid="lecture"
    >
      <header className="lecture-title">
        <h2
          tabIndex={-1}
          aria-live="polite"
          className="min-w-0 flex-1 truncate text-[1.4em] leading-normal font-semibold outline-none"
          data-lecture-title
          data-testid="lecture-title"
        >
          {title}
        </h2>
        <span className="font-mono text-[0.9em] text-muted">{time}</span>
        {isLecture && <Controls />}
      </header>
      <TerminalPanel />
      {prediction && <PredictionPanel prediction={prediction} />}
      {showsNotes && <Notes />}
      {isLecture && <SpeakerView />}
      {status !== undefined && (
        <div
          className="fixed inset-0 z-40 grid place-content-center justify-items-center gap-3 bg-canvas/95"
          data-no-export
        >
          <output data-testid="lecture-status">{status}</output>
          <Button variant="secondary" onClick={endLecture}>
            {t("lecture>export>cancel")}
          </Button>
        </div>
      )}
      {isBlank && (
        <button
          type="button"
          aria-label={t("lecture>stage>blanked")}
          className="fixed inset-0 z-40 bg-black"
          onClick={() => setStageBlank(false)}
        />
      )}
    </div>
  )
}

function Notes(): ReactNode {
  const t = useText()
  const notes = useStep()?.moment.notes?.trim()
  return (
    <p className="lecture-notes floating" data-testid="lecture-notes">
      {notes || t("lecture>speaker>noNotes")}
    </p>
  )
}

/** Starts a task. Returns a function that ends it. */
function run(task: LectureTask): () => void {
  forgetReplays()
  showSheet("diagram")
  const stop = task.type === "lecture" ? startLecture(task.moment) : startExport(task)
  const unsubscribe = world.subscribe(
    ({ booted, failed }, before) => (booted !== before.booted || failed) && endLecture(),
  )
  return () => {
    unsubscribe()
    stop()
    closeSpeakerWindow()
    resetStage()
    setDirection("moment", undefined)
    moveCamera("follow")
    if (document.fullscreenElement) void document.exitFullscreen()
  }
}

/** Keeps the zoom in step with the size of the area. Returns a function that stops it. */
function watchZoom(area: HTMLElement | null | undefined): () => void {
  const observer = new ResizeObserver(() => {
    if (!area) return
    const zoom = Math.max(1, Math.min(area.offsetWidth / slide.width, area.offsetHeight / slide.height))
    area.style.setProperty("--zoom", String(zoom))
    setLectureZoom(zoom)
  })
  if (area) observer.observe(area, { box: "border-box" })
  return () => {
    observer.disconnect()
    setLectureZoom(undefined)
  }
}

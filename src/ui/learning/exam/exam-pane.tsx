import { Download, FastForward, Pause, Play } from "lucide-react"
import { useEffect, useRef, useState, type ReactNode } from "react"
import type { ExamView } from "../../../worker/protocol/grading.ts"
import type { ScenarioRunView, TaskListView } from "../../../worker/protocol/scenario.ts"
import { askToFastForward, examResult, pace } from "../../cluster/engine/connection.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { downloadText, fileNameOf } from "../../platform/download.ts"
import { takeLostFocus } from "../../platform/lost-focus.ts"
import { AttemptNote } from "../scenario/attempts/attempt-note.tsx"
import { Goals } from "../scenario/goals.tsx"
import { Instructor } from "../scenario/instructor.tsx"
import { Causes, Hints } from "../scenario/run-pane.tsx"
import { TaskClock } from "../scenario/task-clock.tsx"
import { TaskList } from "../scenario/task-list.tsx"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useLoggedRun, usePoints } from "../scenario/attempts/open-run.ts"
import { useText } from "../../widgets/text.ts"
import { spanText } from "../../platform/time.ts"
import { TaskScore } from "./task-score.tsx"
import { occasionOf } from "../scenario/exam-occasion.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { LiveAlerts } from "../scenario/incident/live-alerts.tsx"
import { OwnOutageNotice } from "../scenario/incident/own-outage.tsx"
import { navigate, useScreen } from "../../navigation/navigate.ts"
import { isOpening } from "../../navigation/screen.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"
import { watchRun } from "../scenario/runner/watch-run.ts"
import { TimeFactorLabel } from "../course/extra-time-note.tsx"

/** Slow enough to stop before a deadline. */
const fastSpeed = 10

/** The task of an exam, its progress, and the download of the result. */
export function ExamPane({ exam }: { readonly exam: ExamView }): ReactNode {
  const t = useText()
  const run = useWorld(({ scenarioRun }) => scenarioRun)
  const hasInstructorTools = useCan("useInstructorTools")
  const isLoading = useCurrentCluster(({ until }) => until !== undefined)
  // An exam without a setup has its tasks before it is saved.
  const isStarting = useScreen(isOpening)
  const pane = useRef<HTMLElement>(null)
  const endedAt = run?.endedAt
  useEffect(watchRun, [])
  // The button that started the exam is gone. While an exam is being restored, its pane is inert.
  useEffect(() => takeLostFocus(pane.current), [isLoading])
  // The result is at the top.
  useEffect(() => {
    if (endedAt !== undefined) pane.current?.scrollTo(0, 0)
  }, [endedAt])
  return (
    <section
      ref={pane}
      tabIndex={-1}
      aria-label={t("exam>title")}
      className="grid h-full grid-cols-1 content-start gap-4 overflow-y-auto lesson-text p-4 wrap-anywhere"
      data-testid="exam"
    >
      <div>
        {exam.student !== t("exam>anonymous") && (
          <p className="text-small text-muted">{t("exam>of", { student: exam.student })}</p>
        )}
        <h2 className="text-[15px] font-semibold">{run?.title ?? t("exam>title")}</h2>
        <TimeFactorLabel factor={run?.timeFactor} />
      </div>
      {run && <AttemptNote scenarioRun={run} />}
      {!run || isLoading || isStarting || run.status === "setting" ? (
        <p className="text-muted">
          {t(isLoading ? (exam.canPause ? "exam>restoring" : "exam>restoringRunning") : "scenario>preparing")}
        </p>
      ) : run.taskList ? (
        <TimedTasks run={run} list={run.taskList} />
      ) : (
        <>
          {run.alerts && run.status === "playing" && <LiveAlerts />}
          {run.ownOutages && <OwnOutageNotice {...run.ownOutages} />}
          <Task run={run} />
        </>
      )}
      {run && hasInstructorTools && (
        <>
          <Causes scenarioRun={run} />
          <Instructor scenarioRun={run} />
        </>
      )}
      <Leave isOver={endedAt !== undefined} canPause={exam.canPause} />
    </section>
  )
}

const leave = (): void => void navigate({ type: "leave-exam" })

/** Asks first while the exam is running, and says how to come back. */
function Leave({ isOver, canPause }: { readonly isOver: boolean; readonly canPause: boolean }): ReactNode {
  const t = useText()
  const occasion = useWorld(({ scenarioRun }) => occasionOf(scenarioRun?.taskList?.name))
  const [isConfirming, setConfirming] = useState(false)
  if (!isConfirming)
    return (
      <ButtonRow>
        <Button disappears className="-ml-2" onClick={isOver ? leave : () => setConfirming(true)}>
          {t(`exam>leave>${occasion}`)}
        </Button>
      </ButtonRow>
    )
  return (
    <div ref={scrollIntoView} className="grid gap-2">
      <p role="alert" className="text-small">
        {t(canPause ? "exam>leaveHint" : "exam>leaveRunning")}
      </p>
      <ButtonRow>
        <Button variant="primary" onClick={leave}>
          {t("exam>confirmLeave")}
        </Button>
        <Button disappears onClick={() => setConfirming(false)}>
          {t("course>cancel")}
        </Button>
      </ButtonRow>
    </div>
  )
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" })
}

function Task({ run }: { readonly run: ScenarioRunView }): ReactNode {
  const isOver = run.status !== "playing"
  return (
    <>
      {isOver ? <HandIn run={run} /> : <ExamClock run={run} />}
      <p className="whitespace-pre-line">
        <TextWithCode text={run.description} />
      </p>
      <Messages run={run} />
      <Goals scenarioRun={run} />
      {!isOver && <Hints scenarioRun={run} />}
      {!isOver && <HandIn run={run} />}
    </>
  )
}

function TimedTasks({ run, list }: { readonly run: ScenarioRunView; readonly list: TaskListView }): ReactNode {
  const t = useText()
  const isOver = run.status !== "playing"
  return (
    <div className="flex flex-col gap-4">
      {isOver ? <HandIn run={run} /> : <TaskClock list={list} />}
      <ExamClock run={run} />
      <details>
        <summary className="cursor-pointer text-small text-muted">{t("exam>tasks>instructions")}</summary>
        <p className="whitespace-pre-line">
          <TextWithCode text={run.description} />
        </p>
      </details>
      <Messages run={run} />
      <TaskList list={list} />
    </div>
  )
}

const Messages = ({ run }: { readonly run: ScenarioRunView }): ReactNode => (
  <ul className="grid gap-2 empty:sr-only" aria-live="polite">
    {run.said.map(({ at, text }) => (
      <li key={`${at} ${text}`} className="border-l-2 border-accent pl-2.5">
        <TextWithCode text={text} />
      </li>
    ))}
  </ul>
)

/** The engine would ask too, but it pauses the exam for that, and a pause is reported to the instructor. */
function fastForward(): void {
  const { policy, now } = world.getState()
  if (!policy.spendsExamTime) return pace(true, fastSpeed)
  void askToFastForward(fastSpeed, now < (policy.fastUntil ?? 0) ? "spendTime" : "endRun")
}

function ExamClock({ run }: { readonly run: ScenarioRunView }): ReactNode {
  const { begunAt, startedAt = begunAt, openedAt = startedAt, endedAt = Infinity, taskList } = run
  const stoppedAt = Math.min(endedAt, taskList?.submittedAt ?? taskList?.deadline ?? Infinity)
  const t = useText()
  const playing = useWorld((state) => state.playing)
  const isFast = useWorld((state) => state.playing && state.speed > 1)
  const time = useWorld(({ now }) =>
    spanText(t, Math.max(0, Math.floor((Math.min(now, stoppedAt) - openedAt) / 1e6) * 1e6)),
  )
  const canPause = useWorld(({ exam }) => exam?.canPause !== false) || run.status !== "playing"
  const Icon = playing ? Pause : Play
  return (
    <div className="grid gap-1.5">
      <p className="text-small text-muted tabular-nums">
        {t("scenario>since", { time })}
        {!playing && ` · ${t("exam>paused")}`}
      </p>
      <ButtonRow>
        {canPause && (
          <Button icon={Icon} variant={!playing ? "primary" : "secondary"} onClick={() => pace(!playing, 1)}>
            {t(playing ? "exam>pause" : "exam>continue")}
          </Button>
        )}
        <Button
          icon={FastForward}
          variant={isFast ? "primary" : "secondary"}
          onClick={() => (isFast ? pace(true, 1) : fastForward())}
        >
          {t(isFast ? "exam>normal" : "exam>fast")}
        </Button>
      </ButtonRow>
    </div>
  )
}

function HandIn({ run }: { readonly run: ScenarioRunView }): ReactNode {
  const t = useText()
  const { status, why, pointsMax, taskList } = run
  const points = usePoints(run)
  const isPractice = taskList?.tasks.some(({ review }) => review !== undefined) === true
  const isOver = status !== "playing"
  const isAssigned = useLoggedRun(run) !== undefined
  const handIn = isAssigned ? "exam>handInCourse" : "exam>handIn"
  return (
    <div className={`grid gap-2 rounded-lg border p-3 ${isOver ? "border-accent bg-canvas" : "border-line"}`}>
      {isOver && (
        <p role="alert">
          <strong className="block font-semibold">{t(`exam>ended>${occasionOf(taskList?.name)}`)}</strong>{" "}
          {status === "broken" ? t("exam>broken", { why }) : t("scenario>points", { points, of: pointsMax })}
        </p>
      )}
      {taskList && status !== "broken" && <TaskScore run={run} list={taskList} />}
      <ButtonRow>
        <Button
          icon={Download}
          variant={isOver && !isPractice && !isAssigned ? "primary" : "secondary"}

          onClick={() => void downloadResult()}
        >
          {t("exam>download")}
        </Button>
      </ButtonRow>
      <p className="text-small text-muted">{t(isPractice ? "exam>tasks>review" : isOver ? handIn : "exam>early")}</p>
    </div>
  )
}

async function downloadResult(): Promise<void> {
  const result = await examResult()
  if (!result) return
  const name = fileNameOf(`${result.student} ${result.scenario.title}`, "exam")
  downloadText(`${name}.result.json`, JSON.stringify(result), "application/json")
}

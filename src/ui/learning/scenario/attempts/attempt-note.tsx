// Tells the student whether a run counts: before it, during it and after it.
import { useEffect, useRef, useState, type ReactNode, type Ref } from "react"
import {
  attemptsMax,
  debriefAccess,
  debriefRule,
  hasOpenAttempt,
  hintDebtOf,
  isOpen,
  nextRun,
  numberOf,
  practiceReason,
  withoutPoints,
  type PlannedRun,
  type RunAssignment,
  type RunHistory,
} from "../../../../worker/grading/sheets/attempts.ts"
import type { ScenarioRunView } from "../../../../worker/protocol/scenario.ts"
import { openDebrief } from "../../../cluster/engine/connection.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useSavedClusters } from "../../../cluster/saving/cluster-list.ts"
import type { Scenario } from "../../../navigation/destination.ts"
import { navigate } from "../../../navigation/navigate.ts"
import { isExam } from "../../../navigation/shown-exam.ts"
import { Button, ButtonRow } from "../../../widgets/button.tsx"
import { useText } from "../../../widgets/text.ts"
import { useRunLog } from "../../course/run-log.ts"
import { useStudent } from "../../course/student.ts"
import { runAgain } from "../runner/actions.ts"
import { useLoggedRun, type LoggedRun } from "./open-run.ts"
import { drawOfRun, findAssigned } from "./assigned-run.ts"
import { attemptText } from "./text.ts"
import { unfinishedAttempt, type UnfinishedAttempt } from "./unfinished-attempt.ts"

interface NoteProps {
  readonly title: string
  readonly sentences: readonly (string | false | undefined)[]
  readonly ref?: Ref<HTMLDivElement>
  readonly children?: ReactNode
}

const Note = ({ title, sentences, ref, children }: NoteProps): ReactNode => (
  <div
    ref={ref}
    className="mb-3 scroll-mt-4 grid gap-1.5 rounded-card border border-line-strong p-2.5 text-small"
    data-testid="attempt-note"
  >
    <output>
      <strong className="block font-semibold">{title}</strong> {sentences.filter(Boolean).join(" ")}
    </output>
    {children}
  </div>
)

/** What a run that has not ended is. `hasDebrief` is false for an exam that shows no solutions. */
function describe(history: RunHistory, run: PlannedRun, hasDebrief: boolean): NoteProps {
  const reason = practiceReason(history, run)
  if (reason) return { title: attemptText("practice>title"), sentences: [attemptText(`practice>${reason}`)] }
  const { assignment } = history
  const [number, max, rule] = [numberOf(history, run), attemptsMax(assignment), debriefRule(assignment)]
  const endsAttempts = hasDebrief && rule !== "never" && assignment.afterAnswer !== "counts"
  const mayRetry = max > 1 && !(endsAttempts && rule === "after-run")
  return {
    title: attemptText(max < Infinity ? "numberOf" : "number", { number, max }),
    sentences: [
      mayRetry && attemptText(assignment.counts === "last" ? "counts>last" : "counts>best"),
      hasDebrief && attemptText(`debrief>${rule}`),
      endsAttempts && attemptText("thenPractice"),
    ],
  }
}

function describeUnfinished(history: RunHistory, attempt: UnfinishedAttempt, hasDebrief: boolean): NoteProps {
  const { record, cluster, isStartInterrupted } = attempt
  if (isStartInterrupted) {
    const { title, sentences } = describe(history, record, hasDebrief)
    return { title, sentences: [attemptText("interrupted"), ...sentences] }
  }
  return {
    title: attemptText("terms>unfinished"),
    sentences: [
      attemptText("unfinished", { number: numberOf(history, record) }),
      practiceReason(history, nextRun(record.draw)) && attemptText("thenPractice"),
      cluster === undefined && attemptText("noCluster"),
    ],
  }
}

/** For a start page. It is empty unless the course assigns the scenario. */
export function NextAttemptNote({ scenario }: { readonly scenario: Scenario }): ReactNode {
  const [assignment, setAssignment] = useState<RunAssignment>()
  const [runs, student] = [useRunLog(), useStudent()]
  const { clusters, isListed } = useSavedClusters((state) => state)
  // Opening an incident reports why it cannot be drawn.
  useEffect(
    () =>
      void findAssigned(scenario).then(
        (found) => setAssignment(found?.assignment),
        () => {},
      ),
    [scenario],
  )
  if (!assignment || student === "" || !isListed) return null
  const history = { assignment, runs }
  const draw = drawOfRun(assignment, scenario.seed, isExam(scenario) ? student : undefined)
  const unfinished = unfinishedAttempt(history, draw, clusters)
  const { cluster } = unfinished ?? {}
  const hasDebrief = !isExam(scenario) || showsSolutions(scenario)
  const number = unfinished && numberOf(history, unfinished.record)
  const note = unfinished
    ? describeUnfinished(history, unfinished, hasDebrief)
    : describe(history, nextRun(draw), hasDebrief)
  return (
    <Note {...note}>
      {cluster && (
        <ButtonRow>
          <Button
            variant="primary"
            onClick={() => void navigate({ type: "cluster", id: cluster, plays: assignment.kind !== "exam" })}
          >
            {attemptText("resume", { number })}
          </Button>
        </ButtonRow>
      )}
    </Note>
  )
}

const showsSolutions = ({ script }: Scenario): boolean =>
  script.tasks !== undefined && (script.exam?.allow ?? []).includes("solutions")

/** For the pane of a run. It is empty unless this browser started the run for an assignment. */
export function AttemptNote({ scenarioRun }: { readonly scenarioRun: ScenarioRunView }): ReactNode {
  const run = useLoggedRun(scenarioRun)
  const hasDebrief = useWorld(({ exam, policy }) => !exam || (policy.can.seeSolutions && "taskList" in scenarioRun))
  const [shownAt] = useState(Date.now)
  const note = useRef<HTMLDivElement>(null)
  // The button that ends a run is at the bottom of the pane. The question of a cause takes the focus by itself.
  const isResultShown = scenarioRun.endedAt !== undefined && !scenarioRun.diagnosis
  useEffect(() => {
    if (isResultShown) note.current?.scrollIntoView({ block: "nearest" })
  }, [isResultShown])
  if (!run) return null
  const { assignment, record } = run
  const debt = hintDebtOf(run, record)
  const isPractice = practiceReason(run, record) !== undefined
  const debtText = !isPractice && debt > 0 && attemptText("hintDebt", { count: debt })
  const isWithheld = hasDebrief && scenarioRun.isWithheld === true && scenarioRun.endedAt !== undefined
  const isOnRequest = isWithheld && debriefAccess(run, record.draw, shownAt) === "onRequest"
  const endsAttempt = isOnRequest && hasOpenAttempt(run, record.draw)
  const { title, sentences } =
    isPractice || isOpen(run, record)
      ? describe(run, record, hasDebrief)
      : {
          title: attemptText("over>title", { number: numberOf(run, record) }),
          sentences: [
            record.score && attemptText("over>points", { ...withoutPoints(record.score, debt) }),
            attemptText("over>rest"),
            scenarioRun.status === "playing" && chargesLaterAttempts(run) && attemptText("over>hints"),
            assignment.counts === "last" && !practiceReason(run, nextRun(record.draw)) && attemptText("counts>last"),
          ],
        }
  return (
    <Note
      ref={note}
      title={title}
      sentences={[
        ...sentences,
        debtText,
        isWithheld && attemptText(endsAttempt ? "debriefWaits" : `debrief>${debriefRule(assignment)}`),
      ]}
    >
      {isOnRequest && <DebriefRequest question={attemptText(endsAttempt ? "confirmDebriefNow" : "confirmDebrief")} />}
    </Note>
  )
}

/** Whether a hint that is opened after an attempt would cost points in another. */
const chargesLaterAttempts = (run: LoggedRun): boolean =>
  run.assignment.afterAnswer !== "counts" &&
  (hasOpenAttempt(run, run.record.draw) || !practiceReason(run, nextRun(run.record.draw)))

/** Opens the debrief, after asking once. */
function DebriefRequest({ question }: { readonly question: string }): ReactNode {
  const t = useText()
  const [isConfirming, setConfirming] = useState(false)
  return (
    <>
      {isConfirming && <p role="alert">{question}</p>}
      <ButtonRow>
        <Button
          variant="secondary"
          disappears={isConfirming}
          onClick={isConfirming ? openDebrief : () => setConfirming(true)}
        >
          {attemptText("showDebrief")}
        </Button>
        {isConfirming && (
          <Button disappears onClick={() => setConfirming(false)}>
            {t("course>cancel")}
          </Button>
        )}
      </ButtonRow>
    </>
  )
}

/** Runs an assignment again. Its label says whether that counts. */
export function NextRunButton({ run }: { readonly run: LoggedRun }): ReactNode {
  const next = nextRun(run.record.draw)
  return (
    <Button variant="secondary" onClick={() => runAgain()} data-testid="again">
      {practiceReason(run, next) ? attemptText("practise") : attemptText("start", { number: numberOf(run, next) })}
    </Button>
  )
}

import { CircleCheck, FastForward, Flag, Lightbulb, Play, RotateCcw, SkipForward, SquareTerminal } from "lucide-react"
import { useState } from "react"
import type { ScenarioRunView } from "../../worker/protocol/scenario.ts"
import type { Lesson, Step } from "../../teaching/lessons/contract.ts"
import type { Text } from "../../messages/format.ts"
import { follow, pace } from "../engine/connection.ts"
import { inHistory, useWorld } from "../engine/world.ts"
import { emitHostEvent } from "../state/host-events.ts"
import { useSettings } from "../state/settings.ts"
import { useText } from "../text.ts"
import { spanText } from "../time.ts"
import { Card } from "../widgets/card.tsx"
import { useLessonStore } from "../state/lesson-store.ts"
import { goalWaitSpeed, skipStep, rewind, takeHint } from "../controls/lesson-runner.ts"
import { Blocks, showBeside, type Values } from "./words.tsx"
import { Button, ButtonRow } from "../widgets/button.tsx"

interface Props {
  readonly lesson: Lesson
  readonly step: number
  readonly check: Extract<Step, { type: "check" }>
  readonly values: Values
  readonly waits: boolean
  readonly skipped: boolean
  readonly hints: number
}

type Goal = ScenarioRunView["goals"][number]

/** A goal for the learner, with its live status. The reason why it is not met yet is shown on request. */
export function GoalCheck({ lesson, step, check, values, waits, skipped, hints }: Props) {
  const t = useText()
  const [showsReason, setShowsReason] = useState(false)
  const goal = useWorld(({ scenarioRun }) => scenarioRun?.goals.find(({ name }) => name === check.goal))
  const running = useWorld(({ playing, skipping }) => playing || skipping)
  const fast = useWorld(({ speed }) => speed >= goalWaitSpeed)
  const showsTerminal = useSettings(({ dockOpen, dock }) => dockOpen && dock === "terminal")
  const isFirstStep = useLessonStore(({ isWelcome }) => isWelcome)
  const isPast = useWorld(inHistory)
  const isSlowMotion = useWorld(({ following, playing }) => following.on && playing)
  const left = check.hints.length - hints
  const failed = goal?.state === "failed"
  const mark = lesson.steps.slice(0, step).findLast((each) => each.type === "mark")?.id
  return (
    <Card icon={waits ? Flag : skipped ? SkipForward : CircleCheck} title={t("lesson>check>title")} waits={waits}>
      <Blocks blocks={check.blocks} values={values} />
      {check.hints.slice(0, hints).map((hint, i) => (
        <div key={i} className="appear -mx-2 grid grid-cols-1 gap-2 rounded-card bg-hover p-2" data-testid="hint-text">
          <Blocks blocks={hint} values={values} />
        </div>
      ))}
      {skipped && <p className="text-small text-muted">{t("lesson>run>passed")}</p>}
      {goal && !skipped && <GoalStatus goal={waits ? goal : asPassed(goal)} isSlowMotion={isSlowMotion} />}
      {/* In slow motion, the reason is from before the learner's change: goals are evaluated on the cluster's clock. */}
      {waits && (failed ? goal.why !== "" : showsReason && !isSlowMotion) && (
        <output className="appear" data-testid="why-not">
          {whyNot(t, goal, isPast)}
        </output>
      )}
      {waits && !running && !failed && <p className="text-small text-muted">{t("lesson>check>still")}</p>}
      {waits && (
        <ButtonRow>
          {failed && mark !== undefined && (
            <Button icon={RotateCcw} variant="primary" disappears onClick={() => rewind(mark)} data-testid="try-again">
              {t("lesson>check>back")}
            </Button>
          )}
          {!running && !failed && (
            <Button
              icon={Play}
              variant={goal?.state !== "waiting" ? "primary" : "quiet"}
              disappears
              onClick={() => pace(true, 1)}
              data-testid="go-on"
            >
              {t("lesson>check>play")}
            </Button>
          )}
          {running && !failed && (
            <Button
              variant="secondary"

              data-testid="check"
              onClick={() => {
                if (isSlowMotion) follow(false)
                setShowsReason(true)
                emitHostEvent({ type: "check", lesson: lesson.id, goal: check.goal, passed: false })
              }}
            >
              {t("lesson>check>ask")}
            </Button>
          )}
          {running && !failed && (
            <Button icon={FastForward} onClick={() => pace(true, fast ? 1 : goalWaitSpeed)} data-testid="decide">
              {t(fast ? "lesson>check>slower" : "lesson>check>faster")}
            </Button>
          )}
          {!showsTerminal && !isFirstStep && (
            <Button icon={SquareTerminal} disappears onClick={() => showBeside("terminal")} data-testid="open-terminal">
              {t("lesson>check>terminal")}
            </Button>
          )}
          {left > 0 && (
            <Button
              icon={Lightbulb}
              disappears={left === 1}
              onClick={() => takeHint(lesson, check.goal)}
              data-testid="take-hint"
            >
              {t("lesson>check>hint", { count: left })}
            </Button>
          )}
          <Button onClick={() => skipStep(lesson, step)} data-testid="leave-out">
            {t("lesson>skip")}
          </Button>
        </ButtonRow>
      )}
    </Card>
  )
}

/** Why a goal is not met yet, in the author's words if there are any. */
function whyNot(t: Text, goal: Goal | undefined, isPast: boolean): string {
  if (goal === undefined || goal.state === "waiting") return t(isPast ? "lesson>check>rewound" : "lesson>check>early")
  return goal.why === "" ? t("lesson>check>whyUnknown") : t("lesson>check>why", { why: goal.why })
}

/**
 * Returns the goal as passed. A task that the learner has completed stays done, even if the goal has not passed in the
 * cluster that is open now.
 */
const asPassed = (goal: Goal): Goal =>
  goal.state === "passed" ? goal : { ...goal, state: "passed", within: undefined }

/** The goal's status, updated with the cluster's clock. */
function GoalStatus({ goal, isSlowMotion }: { readonly goal: Goal; readonly isSlowMotion: boolean }) {
  const { state, openedAt, holdsSince, decidedAt, within, stable } = goal
  const t = useText()
  const now = useWorld((world) => Math.floor(world.now / 1_000_000) * 1_000_000)
  const text = (): string => {
    if (state === "passed")
      return within === undefined
        ? t("lesson>done")
        : t("lesson>check>passed", { time: spanText(t, (holdsSince ?? decidedAt ?? 0) - (openedAt ?? 0)) })
    if (state === "failed") return t("lesson>check>failed")
    if (isSlowMotion) return t("lesson>check>slowMotion")
    if (openedAt === undefined) return t(within === undefined ? "lesson>check>open" : "lesson>check>waits")
    const left =
      within === undefined
        ? ""
        : ` · ${t("lesson>check>left", { time: spanText(t, Math.max(0, openedAt + within - now)) })}`
    if (holdsSince !== undefined && now - holdsSince > stable) return t("lesson>check>unbroken") + left
    return holdsSince === undefined
      ? t("lesson>check>open") + left
      : t("lesson>check>holds", { time: spanText(t, Math.min(stable, holdsSince + stable - now)) })
  }
  return (
    <p
      className={`text-small tabular-nums ${state === "passed" ? "font-medium text-accent" : "text-muted"}`}
      data-testid="standing"
      data-state={state}
    >
      {text()}
    </p>
  )
}

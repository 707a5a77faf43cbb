import { Flag, RotateCcw } from "lucide-react"
import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import type { GoalReport, ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import type { Lesson, Step } from "../../../teaching/lessons/contract.ts"
import { retryMark } from "../../../teaching/lessons/rewind.ts"
import { follow } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { emitHostEvent } from "../../platform/host-events.ts"
import { useText } from "../../widgets/text.ts"
import { spanText } from "../../platform/time.ts"
import { Card } from "../../widgets/card.tsx"
import { Countdown } from "./countdown.tsx"
import { Trial } from "./trial.tsx"
import { Blocks, type Values } from "./words.tsx"
import { Button } from "../../widgets/button.tsx"
import { useSuggestedAction } from "../../stage/diagram/suggested-action.ts"
import { TaskStatusSlot } from "../../widgets/slot.tsx"
import { HintButton, Hints } from "./hints.tsx"
import { PaceButton } from "../../widgets/pace-button.tsx"
import { TaskActions } from "./task-actions.tsx"
import { TaskEditor, WrittenYaml } from "./task-editor.tsx"
import { TaskFeedback } from "./task-feedback.tsx"
import { rewind } from "./runner/step-actions.ts"
import { activeDraft } from "../../tools/editor/draft.ts"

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

/** A goal for the learner, with its live status. */
export function GoalCheck({ lesson, step, check, values, waits, skipped, hints }: Props) {
  const t = useText()
  const [checks, setChecks] = useState(0)
  const [stage, setStage] = useState<GoalReport["stage"]>()
  const [hasMistake, setHasMistake] = useState(false)
  const goal = useWorld(({ scenarioRun }) => scenarioRun?.goals.find(({ name }) => name === check.goal))
  const running = useWorld(({ playing, skipping }) => playing || skipping)
  // A task that is one click needs no other button until that click.
  const isOneClick = useSuggestedAction() !== undefined && goal?.holdsSince === undefined
  const isSlowMotion = useWorld(({ following, playing }) => following.on && playing)
  const failed = goal?.state === "failed"
  const mark = useWorld(({ scenarioRun }) => (failed ? retryMark(lesson, scenarioRun, step) : undefined))
  const ask = (): void => {
    if (isSlowMotion) follow(false)
    setChecks(checks + 1)
    emitHostEvent({ type: "check", lesson: lesson.id, goal: check.goal, passed: false })
  }
  return (
    <Card icon={Flag} title={t("lesson>check>title")} waits={waits}>
      <div className="task-statement flex flex-col gap-2.5">
        <Blocks blocks={check.blocks} values={values} />
        {waits ? <TaskEditor check={check} /> : <WrittenYaml check={check} />}
      </div>
      <Hints hints={check.hints} opened={hints} values={values} />
      {skipped && <p className="text-body text-muted">{t("lesson>run>passed")}</p>}
      {!waits && goal?.hasTrial && <Trial key={goal.decidedAt} goal={check.goal} />}
      {waits && (
        <TaskFeedback
          lesson={lesson}
          step={step}
          goal={check.goal}
          checks={checks}
          isOutdated={isSlowMotion}
          onStage={setStage}
          onMistake={setHasMistake}
        />
      )}
      {waits && (
        <>
          <TaskStatusSlot.Content>
            {goal && <GoalStatus goal={goal} isSlowMotion={isSlowMotion} stage={stage} />}
            {!running && !failed && ` · ${t("lesson>check>still")}`}
          </TaskStatusSlot.Content>
          <TaskActions>
            {failed && mark !== undefined && (
              <Button
                variant="primary"
                icon={RotateCcw}
                disappears
                onClick={() => rewind(mark)}
                data-testid="try-again"
              >
                {t(stage === "settled" ? "lesson>check>back" : "lesson>check>rewind")}
              </Button>
            )}
            {!failed && !isOneClick && (
              <Button variant="secondary" onClick={ask} data-asks-feedback data-testid="check">
                {t("lesson>check>ask")}
              </Button>
            )}
            <HintButton lesson={lesson} id={check.goal} hints={check.hints} opened={hints} />
            {!failed && !isOneClick && <PaceButton isBlocked={hasMistake} />}
          </TaskActions>
        </>
      )}
    </Card>
  )
}

interface StatusProps {
  readonly goal: Goal
  readonly isSlowMotion: boolean
  readonly stage: GoalReport["stage"] | undefined
}

/** The goal's status, updated with the cluster's clock. */
function GoalStatus({ goal, isSlowMotion, stage }: StatusProps): ReactNode {
  const { state, openedAt, holdsSince, awaitsFault, decidedAt, within, stable, openingStep } = goal
  const t = useText()
  const now = useWorld((world) => Math.floor(world.now / 1_000_000) * 1_000_000)
  const { store, work } = useStore(activeDraft)
  const wasRefused = useStore(store, ({ applied }) => work !== undefined && Boolean(applied?.finished.exit))
  const isPending = (stage === "checking" || stage === "settling") && !wasRefused
  const text = (): string => {
    if (state === "passed")
      return within === undefined
        ? t("lesson>done")
        : t("lesson>check>passed", { time: spanText(t, (holdsSince ?? decidedAt ?? 0) - (openedAt ?? 0)) })
    if (state === "failed") return t(stage === "settled" ? "lesson>check>failed" : "lesson>check>unattempted")
    if (isSlowMotion) return t("lesson>check>slowMotion")
    if (openedAt === undefined) return t(within === undefined ? "lesson>check>open" : "lesson>check>waits")
    const left =
      within === undefined
        ? ""
        : ` · ${t("lesson>check>left", { time: spanText(t, Math.max(0, openedAt + within - now)) })}`
    if (awaitsFault) return t("lesson>check>unbroken") + left
    if (holdsSince !== undefined && (goal.awaitsTest || stable === 0 || now - holdsSince > stable))
      return t("lesson>check>checking") + left
    return holdsSince === undefined
      ? t(`lesson>check>${isPending ? stage : "open"}`) + left
      : t("lesson>check>holds", { time: spanText(t, Math.min(stable, holdsSince + stable - now)) })
  }
  return (
    <span className="tabular-nums" data-testid="standing" data-state={state}>
      {state === "waiting" && openingStep?.dueAt !== undefined ? (
        <Countdown dueAt={openingStep.dueAt} title={openingStep.title} />
      ) : (
        text()
      )}
    </span>
  )
}

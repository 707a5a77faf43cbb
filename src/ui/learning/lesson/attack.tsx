import { Link, Play, RotateCcw, Zap } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Attack, Lesson } from "../../../teaching/lessons/contract.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { pace } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { shareReplay } from "../../cluster/sharing/sharing.ts"
import { currentDisplay } from "../../stage/diagram/direction.ts"
import { useText } from "../../widgets/text.ts"
import { Card } from "../../widgets/card.tsx"
import { GoalIcon } from "./goal-icon.tsx"
import { HintButton, Hints } from "./hints.tsx"
import type { LessonRecord } from "../course/progress.ts"
import { Blocks, Words } from "./words.tsx"
import { Button } from "../../widgets/button.tsx"
import { TaskActions } from "./task-actions.tsx"
import { TaskStatusSlot } from "../../widgets/slot.tsx"
import { FeedbackText, GoalFeedback } from "../../tools/why/goal-feedback.tsx"
import { startAttack, undoAttack } from "./runner/step-actions.ts"
import { useAttackFigure } from "./use-attack-figure.ts"

interface Props {
  readonly lesson: Lesson
  readonly step: number
  readonly attack: Attack
  readonly record: LessonRecord
  readonly waits: boolean
}

/** Starts an attack on the learner's cluster, reports on it while it runs, and undoes it for another try. */
export function AttackCard({ lesson, step, attack, record, waits }: Props): ReactNode {
  const t = useText()
  useAttackFigure(attack)
  const current = useWorld(({ scenarioRun }) => scenarioRun?.goals)
  const startedAt = useWorld(({ scenarioRun }) => scenarioRun?.marks.find(({ name }) => name === attack.id)?.at)
  const hasStarted = startedAt !== undefined
  const isRunning = useWorld(({ playing, skipping }) => playing || skipping)
  // The report of an attack that was undone stays in view while the learner fixes what failed.
  const [undone, setUndone] = useState<ScenarioRunView["goals"]>()
  const goals = hasStarted ? current : undone
  const isDone = record.walk.past[step] === "done"
  const rows = attack.goals.map(({ id, words }) => {
    const { state = "waiting", why = "" } = goals?.find(({ name }) => name === id) ?? {}
    return { id, words, why, state: isDone ? ("passed" as const) : state }
  })
  const passed = rows.filter(({ state }) => state === "passed").length
  const decided = passed + rows.filter(({ state }) => state === "failed").length
  const isOver = decided === rows.length
  const values = new Map(Object.entries(record.walk.values[step] ?? {}))
  const opened = record.hints[attack.id] ?? 0
  const retry = (): void => {
    setUndone(current?.filter(({ state }) => state !== "open"))
    undoAttack(attack)
  }
  const shareFrom = (from: number): void => {
    const { parts, exclude } = currentDisplay()
    shareReplay({ from, speed: Math.ceil(attack.speed), show: parts, exclude })
  }
  return (
    <Card icon={Zap} title={t("lesson>attack>title")} waits={waits}>
      <Blocks blocks={attack.blocks} values={values} />
      <ul className="grid gap-1.5">
        {rows.map(({ id, words, state, why }) => (
          <li key={id} className="flex items-start gap-2" data-testid={`attack-${id}`} data-state={state}>
            <GoalIcon state={state} label={t(`lesson>attack>${state}`)} />
            <span className="min-w-0">
              <Words words={words} values={values} />
              {state === "failed" && (
                <span className="block text-small text-muted">
                  {/* A diagnosis would name the attack's own damage, so the author's advice replaces it. */}
                  {why ? <FeedbackText goal="" why={why} report={undefined} /> : <GoalFeedback goal={id} why="" />}
                </span>
              )}
            </span>
          </li>
        ))}
      </ul>
      <TaskStatusSlot.Content>
        <output data-testid="attack-report">
          {hasStarted && !isOver && t("lesson>attack>running", { decided, all: rows.length })}
          {(hasStarted || isDone) && isOver && t("lesson>attack>report", { passed, all: rows.length })}
          {waits && !hasStarted && undone && t("lesson>attack>previous")}
        </output>
      </TaskStatusSlot.Content>
      {attack.compares && isOver && startedAt !== undefined && (
        <Button
          icon={Link}
          variant="secondary"
          className="w-fit"
          onClick={() => shareFrom(startedAt)}
          data-testid="share-replay"
        >
          {t("lesson>attack>share")}
        </Button>
      )}
      <Hints hints={attack.hints} opened={opened} values={values} />
      {waits && (
        <TaskActions>
          {!hasStarted && (
            <Button
              icon={Zap}
              variant="primary"
              disappears
              onClick={() => startAttack(attack)}
              data-testid="start-attack"
            >
              {t(undone ? "lesson>attack>again" : "lesson>attack>start")}
            </Button>
          )}
          {hasStarted && !isOver && !isRunning && (
            <Button
              icon={Play}
              variant="primary"
              disappears
              onClick={() => pace(true, attack.speed)}
              data-testid="go-on"
            >
              {t("lesson>check>play")}
            </Button>
          )}
          {hasStarted && (
            <Button
              icon={RotateCcw}
              variant={isOver ? "primary" : "quiet"}
              disappears
              onClick={retry}
              data-testid="try-again"
            >
              {t("lesson>attack>retry")}
            </Button>
          )}
          {decided > passed && <HintButton lesson={lesson} id={attack.id} hints={attack.hints} opened={opened} />}
        </TaskActions>
      )}
    </Card>
  )
}

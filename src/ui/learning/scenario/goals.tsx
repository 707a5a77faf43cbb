import { Circle, CircleCheck, CircleDashed, CircleX } from "lucide-react"
import { useState, type ReactNode } from "react"
import { goalTitle } from "../../../core/base/goal-title.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import type { Text } from "../../../messages/format.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useCan, usePolicy } from "../../cluster/engine/policy.ts"
import { TimeWarning, warningMinutes } from "../../widgets/time-warning.tsx"
import { useText } from "../../widgets/text.ts"
import { spanText } from "../../platform/time.ts"
import { Remarks } from "./remarks.tsx"
import { TimeLink } from "./time-link.tsx"
import { Button } from "../../widgets/button.tsx"
import { GoalFeedback } from "../../tools/why/goal-feedback.tsx"
import { minutes } from "../../../core/base/time.ts"

type Goal = ScenarioRunView["goals"][number]

const icons = { waiting: CircleDashed, open: Circle, passed: CircleCheck, failed: CircleX } as const
const colours = { waiting: "text-muted", open: "text-muted", passed: "text-ready", failed: "text-failed" } as const

/** A scenario's goals and their live status. */
export function Goals({
  scenarioRun: { goals, endedAt, description },
}: {
  readonly scenarioRun: ScenarioRunView
}): ReactNode {
  const { expressions } = usePolicy()
  const isDecided = ({ stage, decidedAt }: Goal): boolean => (stage ? endedAt : decidedAt) !== undefined
  return (
    <ul className="grid gap-3">
      {goals.map((goal) => (
        <Row
          key={goal.name}
          goal={goal}
          isRevealed={expressions === "all" || (expressions === "decided" && isDecided(goal))}
          isDescribed={description !== ""}
        />
      ))}
    </ul>
  )
}

interface RowProps {
  readonly goal: Goal
  readonly isRevealed: boolean
  /**
   * Whether the scenario describes its task in words. If not, the goal's expression starts expanded, because nothing
   * else explains the goal.
   */
  readonly isDescribed: boolean
}

function Row({ goal, isRevealed, isDescribed }: RowProps) {
  const t = useText()
  const { name, state, text, points, decidedAt, evidence, why } = goal
  const [showsReason, setShowsReason] = useState(false)
  const explains = useCan("askAboutGoals")
  const Icon = icons[state]
  const status = useWorld(({ now }) => statusText(t, goal, Math.floor(now / 1_000_000) * 1_000_000))
  const warning = useWorld(({ now }) => {
    const { mode, within, openedAt = now } = goal
    const hasDeadline = state === "open" && mode === "Eventually" && within !== undefined
    return hasDeadline ? warningMinutes((openedAt + within - now) / 1_000_000) : undefined
  })
  return (
    <li className="flex gap-2" data-testid={`goal-${name}`} data-state={state}>
      <Icon size={16} strokeWidth={2} aria-hidden="true" className={`mt-0.5 shrink-0 ${colours[state]}`} />
      <div className="min-w-0 flex-1">
        <p className="flex justify-between gap-2">
          <span dir="auto" className="font-medium">
            {goalTitle(name, goal.title)}
          </span>
          <span className="shrink-0 text-small text-muted">{t("scenario>goals>points", { count: points })}</span>
        </p>
        <p className="text-small text-muted tabular-nums" data-testid="standing">
          {goal.stage && `${t(`incident>stage>${goal.stage}`)} · `}
          {status}
          {decidedAt !== undefined && (
            <>
              {" "}
              <TimeLink at={decidedAt} />
            </>
          )}
        </p>
        {state === "open" && <TimeWarning minutes={warning} />}
        <span aria-live="polite" className="sr-only">
          {(state === "passed" || state === "failed") && `${goalTitle(name, goal.title)}: ${status}`}
        </span>
        {state === "failed" && (
          <div className="text-small" data-spoken>
            <GoalFeedback goal={name} why={why} />
          </div>
        )}
        <Remarks remarks={goal.remarks} />
        {isRevealed && text !== "" && (
          <details open={!isDescribed} className="text-small">
            <summary className="cursor-pointer py-0.5 text-muted hover:text-text">
              {t("scenario>goals>expression")}
            </summary>
            <code translate="no" className="block text-tiny leading-4 text-muted wrap-anywhere">
              {text}
            </code>
            {decidedAt !== undefined && evidence !== "" && (
              <p className="wrap-anywhere" data-testid="evidence">
                {t("scenario>goals>is", { evidence })}
              </p>
            )}
          </details>
        )}
        {state === "open" && explains && !showsReason && goal.mode === "Eventually" && !goal.awaitsMitigation && (
          <Button
            disappears
            className="-ml-2"
            onClick={() => setShowsReason(true)}
            data-asks-feedback
            data-testid="why-not"
          >
            {t("scenario>goals>why")}
          </Button>
        )}
        {state === "open" && showsReason && goal.holdsSince === undefined && (
          <output className="appear mt-1 block text-small" data-feedback>
            <GoalFeedback goal={name} why={why} otherwise={t("scenario>goals>unknown")} />
          </output>
        )}
      </div>
    </li>
  )
}

/** An incident's stages count down in minutes until the last two, so that the pane is still. */
function timeLeft(within: number, elapsed: number, isStage: boolean): number {
  const left = Math.max(0, within - Math.max(0, elapsed))
  return isStage && left > minutes(2) ? minutes(Math.round(left / minutes(1))) : left
}

function statusText(t: Text, goal: Goal, now: number): string {
  const { stage, mode, state, openedAt, holdsSince, awaitsFault, within, stable } = goal
  if (state === "waiting" || openedAt === undefined) return t("scenario>goals>waiting")
  if (state !== "open") return t(`scenario>goals>${state}`)
  const left =
    within === undefined
      ? ""
      : ` · ${t("scenario>goals>left", { time: spanText(t, timeLeft(within, now - openedAt, stage !== undefined)) })}`
  if (mode !== "Eventually") return t(`scenario>goals>open-${mode}`) + left
  if (awaitsFault) return t("scenario>goals>unbroken") + left
  // A goal is tested only after it has held, and a mere mitigation often holds like a fix.
  if (holdsSince !== undefined && (stage === "Fix" || now - holdsSince > stable))
    return t("scenario>goals>checking") + left
  return holdsSince === undefined || stable === 0
    ? t("scenario>goals>open") + left
    : t("scenario>goals>holds", { time: spanText(t, Math.min(stable, holdsSince + stable - now)) })
}

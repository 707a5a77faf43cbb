import type { Micros } from "../../../core/base/time.ts"
import { revealedChange } from "../../../world/scenarios/diagnosis-view.ts"
import { faultKinds } from "../../../world/scenarios/faults/index.ts"
import type { StepView, GoalView, ScenarioRunView } from "../../../world/scenarios/view.ts"
import type { Message } from "../message.ts"

/** A line of the event log, with its time. */
export interface TimedMessage {
  readonly at: Micros
  readonly line: Message
}

/**
 * The event log lines for a scenario run's steps, messages and goal verdicts. Steps that are hidden from the learner
 * are left out.
 */
export function linesOfScenarioRun(run: ScenarioRunView): readonly TimedMessage[] {
  const change = revealedChange(run)
  // Beside the change at fault, the steps that led up to the alert get no caption.
  const quieted = ({ at, line }: TimedMessage): TimedMessage =>
    change && at <= (run.openedAt ?? 0) ? { at, line: { ...line, interesting: false } } : { at, line }
  return [
    ...run.steps.flatMap(linesOfStep).map(quieted),
    ...[...run.said, ...(change ? [change] : [])].map(({ at, text }) => ({
      at,
      line: scenarioLine("play/said", { text }),
    })),
    ...run.goals.flatMap(linesOfGoal),
  ].toSorted((a, b) => a.at - b.at)
}

function linesOfStep(step: StepView): readonly TimedMessage[] {
  const began = lineOfStep(step)
  return [
    ...(began ? [{ at: step.at, line: began }] : []),
    ...(step.recoveredAt === undefined || step.recoveredAt === step.at
      ? []
      : [{ at: step.recoveredAt, line: lineOfRecovery(step) }]),
  ]
}

/** The line for a timeline step; undefined unless the step injected a fault or ran a command. */
export function lineOfStep({ act, machines, chosenBy, line }: StepView): Message | undefined {
  const on = machines.join(", ") + (chosenBy ? ` (${chosenBy})` : "")
  if (isFault(act)) return scenarioLine(`fault/${act}`, { on }, subjectOf(machines))
  return line === "" ? undefined : scenarioLine("play/entered", { line })
}

export const lineOfRecovery = ({ act, machines, endedByUser }: StepView): Message =>
  scenarioLine(
    "play/recovered",
    { kind: act, on: machines.join(", "), ...(endedByUser && { context: "user" }) },
    subjectOf(machines),
  )

const linesOfGoal = ({ name, title, state, decidedAt }: GoalView): readonly TimedMessage[] =>
  decidedAt === undefined
    ? []
    : [
        {
          at: decidedAt,
          line: {
            say: `play/goal-${state}`,
            about: { name: title ?? name },
            subject: "",
            tone: state === "failed" ? "warning" : "normal",
            interesting: true,
          },
        },
      ]

const isFault = (act: StepView["act"]): boolean => (faultKinds as readonly string[]).includes(act)

const subjectOf = ([first]: readonly string[]): string => (first === undefined ? "" : `hosts/${first}`)

/** A scenario acts from outside the cluster, so its lines use the learner's tone. */
const scenarioLine = (say: string, about: Message["about"], subject = ""): Message => ({
  say,
  about,
  subject,
  tone: "learner",
  interesting: true,
})

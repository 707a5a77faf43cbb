import type { Micros } from "../../base/time.ts"
import { faultKinds } from "../../scenarios/faults/index.ts"
import type { CueView, GoalView, PlayView } from "../../scenarios/view.ts"
import type { Said } from "../said.ts"

/** An event line with its time. */
export interface Told {
  readonly at: Micros
  readonly line: Said
}

/** The event lines for a scenario run's steps, messages and goal verdicts, without what is hidden from the player. */
export const linesOfPlay = ({ cues, said, goals }: PlayView): readonly Told[] =>
  [
    ...cues.flatMap(linesOfCue),
    ...said.map(({ at, text }) => ({ at, line: byPlay("play/said", { text }) })),
    ...goals.flatMap(linesOfGoal),
  ].toSorted((a, b) => a.at - b.at)

function linesOfCue(cue: CueView): readonly Told[] {
  const began = lineOfCue(cue)
  return [
    ...(began ? [{ at: cue.at, line: began }] : []),
    ...(cue.recoveredAt === undefined || cue.recoveredAt === cue.at
      ? []
      : [{ at: cue.recoveredAt, line: lineOfRecovery(cue) }]),
  ]
}

/** The line for a timeline step; undefined if it only showed a message or pointed at something. */
export function lineOfCue({ act, machines, line }: CueView): Said | undefined {
  if (isFault(act)) return byPlay(`fault/${act}`, { on: machines.join(", ") }, subjectOf(machines))
  return line === "" ? undefined : byPlay("play/entered", { line })
}

export const lineOfRecovery = ({ act, machines, endedByUser }: CueView): Said =>
  byPlay(
    "play/recovered",
    { kind: act, on: machines.join(", "), ...(endedByUser && { context: "user" }) },
    subjectOf(machines),
  )

const linesOfGoal = ({ name, state, decidedAt }: GoalView): readonly Told[] =>
  decidedAt === undefined
    ? []
    : [
        {
          at: decidedAt,
          line: {
            say: `play/goal-${state}`,
            about: { name },
            subject: "",
            tone: state === "failed" ? "warning" : "normal",
            interesting: true,
          },
        },
      ]

const isFault = (act: CueView["act"]): boolean => (faultKinds as readonly string[]).includes(act)

const subjectOf = ([first]: readonly string[]): string => (first === undefined ? "" : `hosts/${first}`)

/** A scenario acts from outside the cluster, so its lines use the learner's tone. */
const byPlay = (say: string, about: Said["about"], subject = ""): Said => ({
  say,
  about,
  subject,
  tone: "learner",
  interesting: true,
})

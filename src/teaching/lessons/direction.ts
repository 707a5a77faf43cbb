import { mapDirection, type Direction } from "../../world/scenarios/direction.ts"
import type { Expression, Lesson } from "./contract.ts"
import { filledIn } from "./expressions.ts"
import type { LessonState } from "./lesson-state.ts"
import type { Panel } from "./panels/contract.ts"

/** The index of the first step of the current part: the steps after the last completed or skipped one. */
export const partStart = ({ past }: Pick<LessonState, "past">): number =>
  Math.max(0, ...Object.keys(past).map((step) => Number(step) + 1))

/**
 * What the lesson asks of the diagram at the learner's position. A field stays in effect until a later step changes it,
 * except the camera and callouts, which count only from the step `start` on.
 */
export function directionAt(
  lesson: Pick<Lesson, "diagram" | "steps">,
  state: LessonState,
  start = partStart(state),
): Direction {
  const lasting = (direction: Direction): Direction => ({ ...direction, camera: undefined, callouts: undefined })
  let current: Direction = start === 0 ? (lesson.diagram ?? {}) : lasting(lesson.diagram ?? {})
  for (const [index, { diagram }] of lesson.steps.slice(0, state.open).entries()) {
    if (!diagram) continue
    const values = new Map(Object.entries(state.values[index] ?? {}))
    const next = mapDirection(diagram, (text) => filledIn(text, values))
    const callouts = [...(current.callouts ?? []), ...(next.callouts ?? [])]
    current = { ...current, ...(index < start ? lasting(next) : { ...next, callouts }) }
  }
  return current
}

/**
 * The diagram beside a task's explanation. The explanation may add to the task's picture, but what it would take away
 * stays until the learner continues. If it counts requests, the failed ones are drawn too.
 */
export function directionOfOutcome(
  ofTask: Direction,
  ofExplanation: Direction,
  expressions: readonly Expression[],
): Direction {
  const countsRequests = expressions.some((each) => each.includes("traffic("))
  return {
    ...ofExplanation,
    show: ofTask.show && union(ofTask.show, ofExplanation.show),
    facts: union(ofTask.facts, ofExplanation.facts),
    include: union(ofTask.include, ofExplanation.include),
    camera: ofExplanation.camera ?? ofTask.camera,
    history: ofTask.history === "shown" ? "shown" : (ofExplanation.history ?? (countsRequests ? "auto" : undefined)),
  }
}

const union = <T>(a: readonly T[] | undefined, b: readonly T[] | undefined): readonly T[] | undefined =>
  a && b ? [...new Set([...a, ...b])] : (a ?? b)

/** The panels that are shown at the learner's position. */
export function panelsAt({ panels, steps }: Pick<Lesson, "panels" | "steps">, { open }: LessonState): readonly Panel[] {
  const ids = steps.slice(0, open).findLast((step) => step.panels)?.panels ?? []
  return ids.flatMap((id) => panels?.[id] ?? [])
}

// When the timeline's steps are due, as far as their triggers say. The simulation never reads this.
import { parseDuration } from "../../core/base/duration.ts"
import { derived } from "../../core/base/memo.ts"
import { micros, seconds, type Micros } from "../../core/base/time.ts"
import type { Node } from "../../core/cel/syntax.ts"
import { timeOf, type RunState } from "./run-state.ts"
import { touchesCluster } from "./script/actions.ts"
import type { Scenario, TimelineStep } from "./script/scenario.ts"

type Timeline = Pick<Scenario, "steps" | "goals">

/** A step runs no sooner than `delay` after the mark or step `after`. */
interface Delay {
  readonly after: string
  readonly delay: number
}

/** Stands for the start of the run in a {@link Delay}. */
const start = ""
/** A step that waits longer than this is an event for the learner to meet, not set-up. */
const setupGapMax = seconds(5)
/** Enough for a step's command to reach the API server, and for the controllers to react. */
const commandTime = seconds(1)

function argumentOf(node: Node, name: string): string | undefined {
  const argument = node.type === "call" && node.name === name ? node.args[0] : undefined
  return argument?.type === "value" ? String(argument.value) : undefined
}

function delayIn(node: Node): Delay | undefined {
  if (node.type === "both") return delayIn(node.left) ?? delayIn(node.right)
  if (node.type === "either") {
    const [left, right] = [delayIn(node.left), delayIn(node.right)]
    if (!left || !right || left.after !== right.after) return undefined
    return left.delay < right.delay ? left : right
  }
  if (node.type === "operator" && node.operator.startsWith(">")) {
    const after = argumentOf(node.left, "since")
    const delay = parseDuration(argumentOf(node.right, "duration") ?? "")
    return after === undefined || delay === undefined ? undefined : { after, delay }
  }
  const happened = argumentOf(node, "happened")
  return happened === undefined ? undefined : { after: happened, delay: 0 }
}

function delayOf({ trigger }: TimelineStep): Delay | undefined {
  if ("at" in trigger) return { after: start, delay: trigger.at }
  return "after" in trigger ? { after: trigger.after, delay: 0 } : delayIn(trigger.when.root)
}

const delaysOf = derived((steps: Timeline["steps"]) => new Map(steps.map((step) => [step.name, delayOf(step)])))

/** How long the set-up takes that follows a mark or step. It ends before a step that starts a time limit. */
function setupAfter(timeline: Timeline, origin: string): number {
  let [end, limit] = [0, Infinity]
  const pending = [{ name: origin, at: 0 }]
  for (const { name, at } of pending)
    for (const step of timeline.steps) {
      const due = delaysOf(timeline.steps).get(step.name)
      if (due?.after !== name || step.name === origin) continue
      const isTimed = timeline.goals.some(({ since, within }) => since === step.name && within !== undefined)
      if (isTimed) limit = Math.min(limit, at + due.delay - commandTime)
      if (isTimed || due.delay > setupGapMax) continue
      if (touchesCluster(step.action)) end = Math.max(end, at + due.delay + commandTime)
      pending.push({ name: step.name, at: at + due.delay })
    }
  return Math.max(0, Math.min(end, limit))
}

export type MarkView = {
  readonly name: string
  readonly at: Micros
  /** When the steps that follow the mark at once have taken effect. Absent if there are none. */
  readonly setUpAt?: Micros
}

export function viewMarks({ marks, startedAt }: RunState, timeline: Timeline): readonly MarkView[] {
  if (marks.size === 0) return []
  const opening = (startedAt ?? 0) + setupAfter(timeline, start)
  return [...marks.entries()].map(([name, at]) => {
    const setUpAt = micros(Math.max(opening, at + setupAfter(timeline, name)))
    return { name, at, ...(setUpAt > at && { setUpAt }) }
  })
}

/** The step of the timeline at which a goal opens. */
export type OpeningStep = {
  /** The mark from which the step is scheduled. */
  readonly mark?: string
  /** The earliest time of the step, once that is known. */
  readonly dueAt?: Micros
  readonly title?: string
}

/** Undefined unless `name` is a step. Only a `visible` one has a time and a title. */
export function viewOpeningStep(
  runState: RunState,
  steps: Timeline["steps"],
  visible: Timeline["steps"],
  name: string | undefined,
): OpeningStep | undefined {
  const step = steps.find((each) => each.name === name)
  if (!step) return undefined
  const delays = delaysOf(steps)
  const seen = new Set<string>()
  let [origin, total] = [step.name, 0]
  let dueAt: Micros | undefined
  for (let due = delays.get(origin); due && !seen.has(origin); due = delays.get(origin)) {
    seen.add(origin)
    origin = due.after
    total += due.delay
    const at = origin === start ? runState.startedAt : timeOf(runState)(origin)
    if (at !== undefined) dueAt ??= micros(at + total)
  }
  return {
    ...(origin !== start && !delays.has(origin) && { mark: origin }),
    ...(visible.includes(step) && dueAt !== undefined && { dueAt }),
    ...(visible.includes(step) && step.title && { title: step.title }),
  }
}

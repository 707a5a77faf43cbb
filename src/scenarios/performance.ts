import type { Json, JsonObject } from "../base/json.ts"
import type { Problem } from "../base/shape/shape.ts"
import type { Table } from "../base/table.ts"
import type { Micros } from "../base/time.ts"
import { percentile } from "../traffic/buckets.ts"
import type { HostId } from "../sim/types.ts"
import type { AgentResult, AgentTask } from "./agent-protocol.ts"
import type { Scene, TrafficSight } from "./conditions/scene.ts"
import type { Counted, Sight } from "./conditions/sight.ts"
import type { GoalState } from "./goals.ts"

/** The request counts of a traffic flow since it began. Frozen. */
interface FlowCount {
  readonly sent: number
  readonly answered: number
  readonly failed: number
  /** Response counts by latency bucket. */
  readonly latency: Readonly<Record<string, number>>
}

/** The state of the scenario runner. */
export interface DirectorState {
  performance: Performance | undefined
  /** The number of runs started so far. */
  plays: number
}

export const noPlay = (): DirectorState => ({ performance: undefined, plays: 0 })

/** The state of one scenario run, as plain data. */
export interface Performance {
  /** The original script, plus the faults that an instructor has added by hand. Frozen. */
  script: JsonObject
  /** Whether steps that affect the cluster are revealed only at the end, whatever the script says. */
  readonly hides: boolean
  /** Distinguishes this run's commands and flows from those of earlier runs. */
  readonly number: number
  /**
   * The setup phases precede the clock's start: manifests are applied one by one, their workloads start, and traffic
   * begins. "broken" means that the script cannot run, and `why` has the reason.
   */
  act: "manifests" | "workloads" | "services" | "traffic" | "playing" | "passed" | "failed" | "ended" | "broken"
  why: string
  readonly begunAt: Micros
  /** When the current setup phase began. */
  since: Micros
  /** When the scenario's clock started. */
  startedAt: Micros | undefined
  endedAt: Micros | undefined
  /** When the learner finished the tasks early. */
  submittedAt?: Micros
  /** The number of manifests applied so far. */
  applied: number
  params: Readonly<Record<string, Json>>
  /** Incremented whenever a field below that conditions can read changes. */
  memory: number
  readonly marks: Table<string, Micros>
  readonly answers: Table<string, string>
  /** The steps that have run, and the goals that have been evaluated. */
  readonly cues: Table<string, CueState>
  readonly goals: Table<string, GoalState>
  /** Steps with `every` that have run. `steps` holds their latest run. */
  readonly repeats: Table<string, { readonly firstAt: Micros; readonly runs: number }>
  /** The files, logs and probes that expressions are reading, by {@link sampleKey}. */
  readonly samples: Table<string, Sample>
  /** Likely mistakes of the author, by subject; null once the run has disproved one. See warnings.ts. */
  readonly suspicions: Table<string, Problem | null>
  /** The messages for the learner, and the diagram elements to highlight. Frozen. */
  said: readonly Said[]
  focus: readonly string[]
  /** True from the start of the clock until `openWhen` holds. */
  isOpening?: boolean
  /** When a step last requested a pause. */
  pausedAt: Micros | undefined
  /** The indices of the hints that were opened. */
  hints: readonly number[]
  revealed: boolean
  /** The traffic counts at the latest evaluation, and at the latest mark. */
  traffic: Readonly<Record<string, FlowCount>>
  before: Readonly<Record<string, FlowCount>>
}

interface Sample {
  readonly result: AgentResult | undefined
  /** Undefined while a request is in flight. */
  readonly repliedAt: Micros | undefined
}

/** Expressions that request the same task on the same machine share one sample. */
export const sampleKey = (machine: string, task: AgentTask): string => JSON.stringify([machine, task])

export interface Said {
  readonly at: Micros
  readonly text: string
}

/** The state of a timeline step that has run. Frozen. */
export interface CueState {
  readonly at: Micros
  /** The machines that its fault targets, by ID and by name, and its other targets: images, or a subset of Pods. */
  readonly hosts: readonly HostId[]
  readonly machines: readonly string[]
  readonly names: readonly string[]
  /**
   * The things that its fault has acted on: the latest container processes, the deleted Pods, or both ends of a network
   * rule.
   */
  readonly struck: readonly string[]
  readonly recoversAt: Micros | undefined
  readonly recoveredAt: Micros | undefined
  /** Whether the user ended its fault. */
  readonly endedByUser?: boolean
  /** The command that the step ran; "" for other actions. */
  readonly line: string
  /** The error of the step's command or fault. */
  readonly problem: string
}

/** The time at which a mark was set or a step first ran. */
export const momentOf =
  ({ marks, repeats, cues }: Performance) =>
  (name: string): Micros | undefined =>
    marks.get(name) ?? repeats.get(name)?.firstAt ?? cues.get(name)?.at

/** Builds the context in which conditions are evaluated. */
export function sceneOf(performance: Performance, sight: Sight, sample: Scene["sample"]): Scene {
  const { startedAt, begunAt, answers, params, traffic, before } = performance
  const flow = (id: string): TrafficSight | undefined =>
    Object.hasOwn(traffic, id) && traffic[id] ? sinceThen(traffic[id], before[id]) : undefined
  return {
    sight,
    startedAt: startedAt ?? begunAt,
    momentOf: momentOf(performance),
    answerTo: (id) => answers.get(id),
    params,
    traffic: flow,
    sample,
  }
}

/** The current traffic counts. Returns `before` itself if nothing has changed. */
export function countsNow(before: Performance["traffic"], flows: Sight["traffic"] = {}): Performance["traffic"] {
  let counts = before
  for (const id of Object.keys(flows)) {
    const { sent, answered, failed, latencies } = flows[id] as Counted
    const known = counts[id]
    if (known?.sent !== sent || known.answered !== answered || known.failed !== failed)
      counts = Object.freeze({
        ...counts,
        [id]: Object.freeze({ sent, answered, failed, latency: Object.freeze({ ...latencies }) }),
      })
  }
  return counts
}

function sinceThen(count: FlowCount, before: FlowCount = nothingYet): TrafficSight {
  const latency = (): Readonly<Record<string, number>> =>
    Object.fromEntries(
      Object.entries(count.latency).flatMap(([slot, answers]) =>
        answers > (before.latency[slot] ?? 0) ? [[slot, answers - (before.latency[slot] ?? 0)]] : [],
      ),
    )
  return {
    sent: count.sent - before.sent,
    succeeded: count.answered - before.answered,
    failed: count.failed - before.failed,
    within: (permille) => percentile(latency(), permille) ?? (0 as Micros),
  }
}

const nothingYet: FlowCount = { sent: 0, answered: 0, failed: 0, latency: {} }

import type { Json } from "../../core/base/json.ts"
import type { Direction } from "./direction.ts"
import type { Problem } from "../../core/base/shape/shape.ts"
import type { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import { percentile } from "../traffic/buckets.ts"
import type { Inspectable } from "../../core/sim/kernel-api.ts"
import type { HostId } from "../../core/sim/types.ts"
import type { AgentResult, AgentTask } from "./agent-protocol.ts"
import type { EvalContext, TrafficStats } from "./conditions/eval-context.ts"
import type { FlowCounters, ClusterReader } from "./conditions/cluster-reader.ts"
import type { CodeVariablesState } from "./code-variables/state.ts"
import type { GoalState } from "./goals.ts"
import type { Baseline } from "./preserve/baseline.ts"
import type { TestRecord, TestRun } from "./tests/test-state.ts"
import type { LabRun } from "./lab/runs.ts"
import type { FlowSpec } from "../traffic/flows.ts"
import type { EntranceQuery } from "./script/traffic.ts"
import type { OutageQuestion, OutageWatch } from "./incident/outage-state.ts"
import type { TimeFactor } from "../../core/base/time-factor.ts"
import type { TargetedContainer } from "./faults/fault.ts"
import { hasPast, type WrittenScript } from "./script/written.ts"

/** The request counts of a stream of simulated user traffic (a flow) since it began. Frozen. */
interface FlowCount {
  readonly sent: number
  readonly answered: number
  readonly failed: number
  /** Response counts by latency bucket. */
  readonly latency: Readonly<Record<string, number>>
}

/** The state of the scenario runner. */
export interface RunnerState {
  runState: RunState | undefined
  /** The number of runs started so far. */
  runCount: number
}

/** Undefined in a kernel that does not run the laptop. */
export const runnerStateIn = (kernel: Pick<Inspectable, "inspect">): RunnerState | undefined =>
  kernel.inspect("director")[0] as RunnerState | undefined

export const initialRunnerState = (): RunnerState => ({ runState: undefined, runCount: 0 })

/** The state of one scenario run, as plain data. */
export interface RunState {
  /** The original script, plus the faults that an instructor has added by hand. Frozen. */
  script: WrittenScript
  /** Whether steps that affect the cluster are revealed only at the end, whatever the script says. */
  readonly hides: boolean
  readonly timeFactor?: TimeFactor
  /** As in `play/start`. */
  readonly warmUp?: Micros
  readonly workloadsTimeout?: Micros
  /** Set only in a copy that runs minutes ahead, where goals are evaluated less often. A test keeps its usual interval. */
  isFarAhead?: true
  /** The run's sequence number. It distinguishes this run's commands and network rules from those of earlier runs. */
  readonly number: number
  /**
   * Five setup phases come before the scenario's clock starts: "manifests" applies the manifests one by one,
   * "workloads" waits for them to be ready, "services" waits for kube-proxy's rules, "entrances" waits for the
   * addresses that users outside the cluster need, and "traffic" waits for the first responses.
   * "ended" means that the run was stopped without a verdict. "broken" means that the script cannot run, and
   * `why` has the reason.
   */
  phase:
    | "manifests"
    | "workloads"
    | "services"
    | "entrances"
    | "traffic"
    | "playing"
    | "passed"
    | "failed"
    | "ended"
    | "broken"
  why: string
  /** The path of the field that broke the run, if that field is wrong whatever the learner does. */
  mistakeAt?: string
  /** The first malformed command that did not end the run: in a lesson, or after the verdict. Frozen. */
  toleratedMistake?: Problem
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
  /**
   * Incremented at every input to the runner and every timeline step, which can change the marks, answers and steps
   * that conditions read. A new value invalidates the cached results of conditions.
   */
  version: number
  readonly marks: Table<string, Micros>
  readonly answers: Table<string, string>
  /**
   * The state of each timeline step that has run (`steps`), and of each goal that has been evaluated (`goals`), by
   * name.
   */
  readonly steps: Table<string, StepState>
  readonly goals: Table<string, GoalState>
  /** The latest test of each goal that has one. */
  readonly tests: Table<string, TestRecord>
  /** What the goals' `preserve` compares the cluster with, by "@" and the step or mark. Frozen. */
  baselines?: Readonly<Record<string, Baseline>>
  /** The `ORRERY_` variables that the author has given, and the learner's changes to them. From profile 7. */
  codeVariables?: CodeVariablesState
  /** The samples of an experiment's readouts and plots, in order. */
  measurements?: Table<number, Measurement>
  /** The scripts of a lab that have been started. Frozen. */
  labRuns?: Readonly<Record<string, LabRun>>
  /** Set only in the copy of the cluster in which a test runs. */
  testRun?: TestRun
  /** Set if the script has an `outageCost`. */
  outageWatch?: OutageWatch
  /** Set only in a copy of the cluster that runs without the learner. Frozen. */
  outageQuestion?: OutageQuestion
  /** The verdict with which the run ends once its `AtEnd` goals have been tested. */
  ending?: "Passed" | "Failed"
  /** Steps with `every` that have run. `steps` holds their latest run. */
  readonly repeats: Table<string, { readonly firstAt: Micros; readonly runs: number }>
  /** The files, logs and probes that expressions are reading, by {@link sampleKey}. */
  readonly samples: Table<string, Sample>
  /**
   * Likely mistakes of the scenario's author, keyed by what they are about. An entry becomes null once the run has
   * shown that it is no mistake. See warnings.ts.
   */
  readonly suspicions: Table<string, Problem | null>
  /** The messages for the learner (`messages`), and the diagram elements to highlight (`focus`). Frozen. */
  messages: readonly Message[]
  focus: readonly string[]
  /** The changes that steps have made to the script's `diagram`. Frozen. */
  diagram?: Direction
  /**
   * True from the start of the clock until the scenario opens (opening.ts). Meanwhile the scenario is shown as being prepared.
   */
  isOpening?: boolean
  /** When `isOpening` ended. */
  openedAt?: Micros
  /** When a step last requested a pause. */
  pausedAt: Micros | undefined
  /** The indices of the hints that were opened. */
  hints: readonly number[]
  revealed: boolean
  /**
   * The traffic counts at the latest evaluation (`traffic`), and the baseline that conditions count from
   * (`trafficAtMark`). The baseline is taken when the clock starts and at each mark (named checkpoint).
   */
  traffic: Readonly<Record<string, FlowCount>>
  trafficAtMark: Readonly<Record<string, FlowCount>>
  /** Frozen. */
  outside?: readonly OutsideStream[]
}

/** A stream of requests through an Ingress, a Gateway or an exposed Service. */
export interface OutsideStream {
  /** It has an `entrance` once it has started. */
  readonly flow: FlowSpec
  readonly query: EntranceQuery
  /** The timeline step that started it, or "". */
  readonly step: string
  /** Why it has not started yet. */
  readonly problem: string | undefined
}

export interface Measurement {
  readonly at: Micros
  /** One for each measure. Null if its expression has no value. */
  readonly values: readonly (string | number | boolean | null)[]
  /** The failed requests that percentiles left out, by the index of the measure and then by stream. */
  readonly leftOut?: Readonly<Record<number, Readonly<Record<string, number>>>>
}

interface Sample {
  readonly result: AgentResult | undefined
  /** When the result arrived; undefined while a request is in flight. */
  readonly repliedAt: Micros | undefined
}

/** Expressions that request the same task on the same machine share one sample. */
export const sampleKey = (machine: string, task: AgentTask): string => JSON.stringify([machine, task])

export type Message = {
  readonly at: Micros
  readonly text: string
}

/** The state of a timeline step that has run. Frozen. */
export interface StepState {
  readonly at: Micros
  /**
   * The targets of the step's fault. `hosts` and `machines` are the same machines, by ID and by name. `names` holds
   * other targets: images, or a subset of Pods.
   */
  readonly hosts: readonly HostId[]
  readonly machines: readonly string[]
  readonly names: readonly string[]
  /**
   * The things that its fault has acted on: the latest container processes, the deleted Pods, or both ends of a network
   * rule.
   */
  readonly affected: readonly string[]
  /** The containers that their machines have been told to hit when they start. */
  readonly announced?: readonly TargetedContainer[]
  /** Announced containers that have left the target. They may have been hit before their Pod's status showed them. */
  readonly withdrawn?: readonly TargetedContainer[]
  /** Whether its fault began before any Pod ran the image that it targets. */
  readonly awaitsPods?: true
  readonly recoversAt: Micros | undefined
  readonly recoveredAt: Micros | undefined
  /** Whether the user ended its fault. */
  readonly endedByUser?: boolean
  /** The command that the step ran; "" for other actions. */
  readonly line: string
  /** Whether the step's first command is still running, and could yet be rejected as malformed. */
  readonly awaitsCommand?: boolean
  /** Set once the step's command has ended. */
  readonly exitCode?: number
  /** The error of the step's command or fault. */
  readonly problem: string
}

/** Whether the run has a `past`, and has not opened yet. */
export const isSimulatingPast = ({ script, openedAt, endedAt }: RunState): boolean =>
  hasPast(script) && openedAt === undefined && endedAt === undefined

/** The time at which a mark was set or a step first ran. */
export const timeOf =
  ({ marks, repeats, steps }: RunState) =>
  (name: string): Micros | undefined =>
    marks.get(name) ?? repeats.get(name)?.firstAt ?? steps.get(name)?.at

/** Builds the context in which conditions are evaluated. */
export function evalContextOf(runState: RunState, reader: ClusterReader, sample: EvalContext["sample"]): EvalContext {
  const { startedAt, begunAt, answers, params, traffic, trafficAtMark } = runState
  const flow = (id: string): TrafficStats | undefined =>
    Object.hasOwn(traffic, id) && traffic[id] ? statsSince(traffic[id], trafficAtMark[id]) : undefined
  return {
    reader,
    startedAt: startedAt ?? begunAt,
    timeOf: timeOf(runState),
    stepNamed: (name) => runState.steps.get(name),
    answerTo: (id) => answers.get(id),
    params,
    traffic: flow,
    sample,
    openedAt: runState.openedAt,
    script: runState.script,
    isCopy: runState.testRun !== undefined,
    newPod: runState.testRun?.pod,
  }
}

/** The streams that have started, and of which no request has ended since the clock started or the latest mark. */
export const idleStreams = ({ traffic, trafficAtMark }: RunState): readonly string[] =>
  Object.entries(traffic).flatMap(([name, count]) => {
    const { succeeded, failed } = statsSince(count, trafficAtMark[name])
    return succeeded + failed === 0 ? [name] : []
  })

/** The current traffic counts. Returns `before` itself if nothing has changed. */
export function countsNow(before: RunState["traffic"], flows: ClusterReader["traffic"] = {}): RunState["traffic"] {
  let counts = before
  for (const id of Object.keys(flows)) {
    const { sent, answered, failed, latencies } = flows[id] as FlowCounters
    const known = counts[id]
    if (known?.sent !== sent || known.answered !== answered || known.failed !== failed)
      counts = Object.freeze({
        ...counts,
        [id]: Object.freeze({ sent, answered, failed, latency: Object.freeze({ ...latencies }) }),
      })
  }
  return counts
}

function statsSince(count: FlowCount, before: FlowCount = zeroCount): TrafficStats {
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
    latencyAt: (permille) => percentile(latency(), permille),
  }
}

const zeroCount: FlowCount = { sent: 0, answered: 0, failed: 0, latency: {} }

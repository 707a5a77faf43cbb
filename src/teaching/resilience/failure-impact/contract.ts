import type { JsonObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { TrafficInput } from "../../../world/traffic/flows.ts"

/**
 * The cluster capabilities that are tested to measure the impact of a failure: API reads and writes, scheduling, the
 * replacement of a deleted Pod ("healing"), Service traffic, and DNS ("names").
 */
export const capabilities = ["reads", "writes", "scheduling", "healing", "traffic", "names"] as const
export type Capability = (typeof capabilities)[number]

/**
 * The message catalogue key of a finding, such as "reads/answered". "silent" means a timeout, "unasked" that the write
 * which starts the test failed, "nothing" that there was nothing to test, and "share" that some of the attempts failed.
 * See `messages/failure-impact.ts` for the texts.
 */
export type FindingKey =
  | `reads/${"answered" | "failed" | "silent"}`
  | `writes/${"made" | "failed" | "silent"}`
  | `scheduling/${"placed" | "waits" | "unfit" | "unasked"}`
  | `healing/${"replaced" | "unready" | "missing" | "unasked" | "nothing"}`
  | `traffic/${"answered" | "share" | "failed" | "nothing"}`
  | `names/${"found" | "share" | "lost" | "nothing"}`

/** Whether a capability works, and what was observed. It is "unknown" if there was nothing to test it with. */
export interface Finding {
  readonly works: "yes" | "partly" | "no" | "unknown"
  readonly say: FindingKey
  readonly about: JsonObject
}

export type Findings = Readonly<Record<Capability, Finding>>

/** An action on a machine or on one of its processes. */
export type MachineAction =
  | { readonly type: "host/crash" | "host/restart"; readonly host: string }
  | {
      readonly type: "process/stop" | "process/start" | "process/hang" | "process/resume"
      readonly host: string
      readonly process: string
    }

/**
 * An input that a measurement sends to the simulated cluster: a command on the learner's laptop ("line"), user traffic,
 * or a machine action.
 */
export type Action =
  | { readonly type: "line"; readonly run: string; readonly line: string; readonly stdin?: string }
  | TrafficInput
  | MachineAction

/** Performs the actions, then runs the simulation for `micros`. */
export interface Step {
  readonly actions: readonly Action[]
  readonly micros: Micros
}

/** Reads the state of the simulated cluster after a step. */
export interface MeasurementReader {
  /** `key` has the form "pods/default/web". */
  object(key: string): JsonObject | undefined
  list(plural: string, namespace?: string): readonly JsonObject[]
  /** The exit code and output of a command on the laptop; undefined until it has finished. */
  line(run: string): { readonly exit: number; readonly text: string } | undefined
  /**
   * The request counts of a stream of user traffic. `unnamed` counts the failures in which the DNS name did not
   * resolve.
   */
  flow(id: string): { readonly answered: number; readonly failed: number; readonly unnamed: number } | undefined
}

/**
 * A measurement is a generator that yields steps. The code that owns the simulation executes each step and resumes the
 * generator with a reader, which is the measurement's only access to the cluster.
 */
export type Measurement<T> = Generator<Step, T, MeasurementReader>

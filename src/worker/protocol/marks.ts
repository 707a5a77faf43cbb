// What the cards of Pods and nodes show of the work of the kubelet and the scheduler.
import type { Micros } from "../../core/base/time.ts"

/** What a Pod that has a node, and has not been ready yet, is waiting for. */
export type StartStage = "kubelet" | "preparing" | "pulling" | "init" | "starting" | "startupProbe" | "readinessProbe"

export interface Starting {
  readonly type: "starting"
  readonly stage: StartStage
  /** The steps are pulling, starting and, if the Pod has any, passing its probes. `step` is 0 before the first. */
  readonly step: number
  readonly steps: number
  /** The init container that runs. */
  readonly container?: string
}

export interface Stopping {
  readonly type: "stopping"
  /** "grace" if only the API is known, which does not say what the kubelet is doing. */
  readonly stage: "grace" | "preStop" | "sigterm" | "stopped"
  /** When the grace period ends. Undefined once the containers have stopped. */
  readonly until?: Micros
  readonly graceSeconds: number
}

export type PodProgress = Starting | Stopping

export interface PodMarks {
  readonly progress?: PodProgress
}

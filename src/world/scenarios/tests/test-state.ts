import type { Micros } from "../../../core/base/time.ts"
import type { TestFinding } from "../findings/contract.ts"

/** The body of the fork timer. Only the copy of the cluster receives it. */
export interface BeginTest {
  readonly type: "test/begin"
  readonly goal: string
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    scenarioTests: BeginTest
  }
}

/** What the copy reports. `feedback` is for the learner, and `evidence` names the failed step for the author. */
export type TestResult = {
  readonly passed: boolean
  readonly feedback: string
  readonly evidence: string
  readonly finding?: TestFinding
  /** Set if it failed during or after a reboot, a restart or `survives`. */
  readonly failedAfterRestart?: true
  /** The simulated time that the test took. */
  readonly duration: Micros
}

/** The latest test of a goal, in the original cluster. Frozen. */
export interface TestRecord {
  readonly at: Micros
  /** Whether the goal would have passed at that time, had it no test. */
  readonly isDecisive: boolean
  /** Undefined for the microsecond between the request and its result. */
  readonly result: TestResult | undefined
  /** How many tests in a row came before it while the cluster did not change. */
  readonly repeats: number
  /** Whether the cluster has changed between the test and the etcd revision `revision`. */
  readonly hasChanged: boolean
  readonly revision: number
  /** How many `docker` commands had run. They change images and containers, which are not in etcd. */
  readonly dockerCommands: number
  /** How many processes the terminals had started; undefined if a command was still running. */
  readonly processCount: number | undefined
  /** How many tests in a row came before it while no command ran. */
  readonly unprompted: number
}

/** A Ready node, or a workload whose Pods are all ready. Frozen. */
export interface Working {
  /** Its kind and name, as feedback shows them. */
  readonly title: string
  readonly namespace: string
  readonly pods: readonly string[]
  readonly restarts: number
}

/** The progress of a test, in the copy. */
export interface TestRun {
  readonly goal: string
  readonly begunAt: Micros
  /** The index of the current operation, and when it began. */
  index: number
  since: Micros | undefined
  /** The latest command of a `run` step, with its values filled in. */
  line?: string
  /** The exit code of the operation's command, once it has ended. */
  exit: number | undefined
  /** Since when the operation's condition has held. */
  holdsSince: Micros | undefined
  /** What was working before the latest disruption. */
  working: readonly Working[]
  /** The latest Pod that the test has started. Frozen. */
  pod: { readonly name: string; readonly namespace: string } | undefined
}

import type { JsonObject } from "../../../core/base/json.ts"
import type { ClusterObjects } from "../cluster-objects.ts"
import type { Command } from "../plan-step.ts"
import type { Random } from "../random.ts"

/** A command that succeeds in a converged cluster, for behaviour that no object shows. */
export interface Probe {
  readonly command: Command
  /** What its failure means. */
  readonly problem: string
}

/** One kind of object: how the swarm creates and changes it, and what convergence means for it. */
export interface Workload {
  readonly name: string
  /** The values of the `app` label on its Pods, which faults select. */
  readonly apps: readonly string[]
  /** A desired state that the cluster can reach. It is applied before the faults, and again after any changes. */
  objects(random: Random): readonly JsonObject[]
  /** A change during the faults. It may fail, or ask for the impossible. */
  change(random: Random): Command
  /** Undoes the changes that applying `objects` does not. */
  readonly cleanup?: Command
  /** How objects of this kind differ from their desired state. */
  problems?(objects: ClusterObjects): readonly string[]
  readonly probes?: readonly Probe[]
}

import type { Inventory } from "./inventory.ts"
import type { VolumeFile } from "./volume-files.ts"

/** What `preserve` compares the cluster with. Frozen. */
export interface Baseline {
  /** Without those that controllers derive from others. Missing until etcd can be read. */
  readonly objects?: Inventory
  /** The faults of machines and the writes by hand that were there already, and so are not the learner's. */
  readonly findings: readonly string[]
  readonly files: readonly VolumeFile[]
}

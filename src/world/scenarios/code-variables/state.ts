/** A variable with this prefix stands for the code in a stand-in's image. */
export const codeVariablePrefix = "ORRERY_"

/** The code variables of one container, by name. An empty one counts as not set, as it does for a stand-in. */
export type CodeVariables = Readonly<Record<string, string>>

/** The sets of variables that the author has given, by the keys of `Use`. */
export type GivenVariables = Readonly<Record<string, readonly CodeVariables[]>>

/** A container whose variables the author did not give it. */
export interface VariableChange {
  /** As in `Use`. */
  readonly id: string
  readonly variable: string
  /** The workload or Pod, as in "Deployment default/api". */
  readonly object: string
  readonly namespace: string
  readonly isOldRevision: boolean
}

/** Frozen. */
export interface CodeVariablesState {
  /** The etcd revision and the run's `version` for which this was computed. */
  readonly revision: number
  readonly version: number
  /** What the cluster had whenever the author had changed it. */
  readonly given: GivenVariables
  readonly changes: readonly VariableChange[]
}

import { daemonSets } from "./daemon-sets.ts"
import { deployments } from "./deployments.ts"
import { disruptionBudgets } from "./disruption-budgets.ts"
import { jobs } from "./jobs.ts"
import { namespaces } from "./namespaces.ts"
import { networkPolicies } from "./network-policies.ts"
import { quotas } from "./quotas.ts"
import { resourceLimits } from "./resource-limits.ts"
import { statefulSets } from "./stateful-sets.ts"
import type { Workload } from "./workload.ts"

export const workloads: readonly Workload[] = [
  deployments,
  statefulSets,
  daemonSets,
  jobs,
  namespaces,
  networkPolicies,
  disruptionBudgets,
  quotas,
  resourceLimits,
]

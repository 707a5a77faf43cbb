import type { GraphKind } from "../contract.ts"
import { pluralOf } from "../object-index.ts"
import { configMap, secret } from "./configuration.ts"
import { daemonSet } from "./daemon-set.ts"
import { deployment } from "./deployment.ts"
import { gateway, httpRoute, referenceGrant } from "./gateway.ts"
import { horizontalPodAutoscaler } from "./horizontal-pod-autoscaler.ts"
import { ingress } from "./ingress.ts"
import { cronJob, job } from "./job.ts"
import { networkPolicy } from "./network-policy.ts"
import { persistentVolume, persistentVolumeClaim } from "./persistent-volume.ts"
import { podDisruptionBudget } from "./pod-disruption-budget.ts"
import { pod } from "./pod.ts"
import { clusterRole, clusterRoleBinding, role, roleBinding, serviceAccount } from "./rbac.ts"
import { replicaSet, replicationController } from "./replica-set.ts"
import { service } from "./service.ts"
import { statefulSet } from "./stateful-set.ts"
import { resourceQuota } from "./resource-quota.ts"

const kinds: readonly GraphKind[] = [
  clusterRole,
  clusterRoleBinding,
  configMap,
  cronJob,
  daemonSet,
  deployment,
  gateway,
  horizontalPodAutoscaler,
  httpRoute,
  ingress,
  job,
  networkPolicy,
  persistentVolume,
  persistentVolumeClaim,
  pod,
  podDisruptionBudget,
  referenceGrant,
  replicaSet,
  replicationController,
  resourceQuota,
  role,
  roleBinding,
  secret,
  service,
  serviceAccount,
  statefulSet,
]

const byPlural = new Map(kinds.map((kind) => [kind.plural, kind]))

/** The kind of the object with this key; undefined if the diagram does not draw it. */
export const graphKindOf = (key: string): GraphKind | undefined => byPlural.get(pluralOf(key))

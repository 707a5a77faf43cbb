import type { ResourceType } from "../../../core/api/resource-type.ts"
import { autoscalerDescriber } from "./autoscaler.ts"
import { claimDescriber } from "./claim.ts"
import type { Describer } from "./describer.ts"
import { genericDescriber } from "./generic.ts"
import { ingressDescribers } from "./ingress.ts"
import { jobDescribers } from "./jobs.ts"
import { networkPolicyDescriber } from "./network-policy.ts"
import { nodeDescriber } from "./node.ts"
import { plainDescribers } from "./plain.ts"
import { podDescriber } from "./pod.ts"
import { quotaDescribers } from "./quotas.ts"
import { rbacDescribers } from "./rbac.ts"
import { endpointsDescriber, endpointSliceDescriber, serviceDescriber } from "./service.ts"
import { storageDescribers } from "./storage.ts"
import {
  daemonSetDescriber,
  deploymentDescriber,
  replicaSetDescriber,
  replicationControllerDescriber,
  statefulSetDescriber,
} from "./workloads.ts"

/** The kinds that have their own describer. */
const describers: readonly Describer[] = [
  podDescriber,
  nodeDescriber,
  serviceDescriber,
  endpointsDescriber,
  endpointSliceDescriber,
  deploymentDescriber,
  replicaSetDescriber,
  daemonSetDescriber,
  statefulSetDescriber,
  replicationControllerDescriber,
  autoscalerDescriber,
  networkPolicyDescriber,
  claimDescriber,
  ...ingressDescribers,
  ...jobDescribers,
  ...plainDescribers,
  ...quotaDescribers,
  ...rbacDescribers,
  ...storageDescribers,
]

export const describerOf = ({ kind, group }: ResourceType): Describer =>
  describers.find((each) => each.kind === kind && each.group === group) ?? genericDescriber

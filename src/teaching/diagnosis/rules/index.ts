import type { Rule } from "../rule.ts"
import { bindingWithoutRole } from "./access/forbidden.ts"
import { deletion } from "./deletion.ts"
import { namespaceDeletion } from "./namespace-deletion.ts"
import { gatewayNotProgrammed, routeNotAccepted } from "./network/gateway.ts"
import { ingressNotServed } from "./network/ingress.ts"
import { pendingLoadBalancer } from "./network/load-balancer.ts"
import { serviceEndpoints } from "./network/service-endpoints.ts"
import { servicePorts } from "./network/service-ports.ts"
import { awaitedNode, cloudNode } from "./node/cloud.ts"
import { nodeHealth } from "./node/node-health.ts"
import { nodeNotReady } from "./node/node-not-ready.ts"
import { boundPod } from "./pod/bound-pod.ts"
import { blockedEviction } from "./pod/disruption.ts"
import { pendingPod } from "./pod/pending-pod.ts"
import { pendingClaim } from "./storage/claims.ts"
import { unsimulatedKind } from "./unsimulated-kind.ts"
import { autoscaler } from "./workload/autoscaler.ts"
import { replicaSetPods } from "./workload/controlled-pods.ts"
import { daemonSetPods } from "./workload/daemon-set.ts"
import { cronJobNotRunning, jobNotComplete } from "./workload/jobs.ts"
import { rollout } from "./workload/rollout.ts"

/** Every rule. An object's reasons are listed in this order. */
export const rules: readonly Rule[] = [
  unsimulatedKind,
  namespaceDeletion,
  deletion,
  nodeNotReady,
  cloudNode,
  nodeHealth,
  pendingPod,
  awaitedNode,
  boundPod,
  blockedEviction,
  pendingClaim,
  serviceEndpoints,
  servicePorts,
  pendingLoadBalancer,
  ingressNotServed,
  rollout,
  autoscaler,
  gatewayNotProgrammed,
  routeNotAccepted,
  replicaSetPods,
  daemonSetPods,
  jobNotComplete,
  cronJobNotRunning,
  bindingWithoutRole,
]

import { crdLifecycle } from "../../core/api/custom-resources/definition-lifecycle.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import type { Reason } from "../why/contract.ts"
import { autoscaler } from "./rules/workload/autoscaler.ts"
import { boundPod } from "./rules/pod/bound-pod.ts"
import { awaitedNode, cloudNode, pendingLoadBalancer } from "./rules/node/cloud.ts"
import { daemonSetPods, replicaSetPods } from "./rules/workload/controlled-pods.ts"
import { deletion } from "./rules/deletion.ts"
import { gatewayNotProgrammed, routeNotAccepted } from "./rules/network/gateway.ts"
import { namespaceDeletion } from "./rules/namespace-deletion.ts"
import { nodeNotReady } from "./rules/node/node-not-ready.ts"
import { pendingPod } from "./rules/pod/pending-pod.ts"
import { rollout } from "./rules/workload/rollout.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"
import { serviceEndpoints } from "./rules/network/service-endpoints.ts"
import type { DiagnosisContext, Diagnosis, Subject } from "./rule.ts"
import { pendingClaim } from "./rules/storage/claims.ts"
import { unsimulatedKind } from "./rules/unsimulated-kind.ts"
import { gatewayGroup } from "../../kubernetes/addons/gateway/types.ts"
import { ingressNotServed } from "./rules/network/ingress.ts"
import { cronJobNotRunning, jobNotComplete } from "./rules/workload/jobs.ts"
import { nodeHealth } from "./rules/node/node-health.ts"
import { servicePorts } from "./rules/network/service-ports.ts"

/** All diagnoses. An object's reasons are listed in this order. */
const diagnoses: readonly Diagnosis[] = [
  unsimulatedKind,
  namespaceDeletion,
  deletion,
  nodeNotReady,
  cloudNode,
  nodeHealth,
  pendingPod,
  awaitedNode,
  boundPod,
  pendingClaim,
  pendingLoadBalancer,
  serviceEndpoints,
  servicePorts,
  ingressNotServed,
  rollout,
  autoscaler,
  gatewayNotProgrammed,
  routeNotAccepted,
  replicaSetPods,
  daemonSetPods,
  jobNotComplete,
  cronJobNotRunning,
]

/**
 * Finds what keeps an object from its desired state, from the current state alone. Empty if nothing does, or if the
 * object does not exist. `subject` is an object key. Nested reasons are those of the objects that it waits for.
 */
export const blockersOf = (subject: string, snapshot: ClusterSnapshot): readonly Reason[] =>
  contextOf(snapshot).blockersOf(subject)

export function contextOf(snapshot: ClusterSnapshot): DiagnosisContext {
  // Owners and dependents can wait for each other, so guard against cycles.
  const visiting = new Set<string>()
  const ctx: DiagnosisContext = {
    ...snapshot,
    blockersOf(key) {
      if (visiting.has(key)) return []
      visiting.add(key)
      const found = subjectOf(key, snapshot)
      const reasons = found ? diagnoses.flatMap((each) => (applies(each, found) ? each.reasons(found, ctx) : [])) : []
      visiting.delete(key)
      return reasons
    },
  }
  return ctx
}

/** A custom kind may have the name of a built-in one, and then has nothing else in common with it. */
const applies = ({ kinds }: Diagnosis, { kind }: Subject): boolean =>
  kinds === "all" || (kinds.includes(kind.kind) && (!kind.defined || kind.group === gatewayGroup))

export function subjectOf(key: string, snapshot: ClusterSnapshot): Subject | undefined {
  const plural = key.slice(0, Math.max(0, key.indexOf("/")))
  const definition = snapshot.object(`customresourcedefinitions/${plural}`) as ApiObject | undefined
  const kind = (definition ? crdLifecycle.extend(builtinRegistry, [definition]) : builtinRegistry).byName(plural)
  const object = kind && snapshot.object(key)
  return kind && object
    ? { key, kind, object, name: nameOf(object), namespace: textAt(object, "metadata", "namespace") }
    : undefined
}

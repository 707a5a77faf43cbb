import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { millis, type Micros } from "../../../core/base/time.ts"
import type { ApiClient, Requester, ApiReply } from "../../client/api-client.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  objectsOf,
  stopInformer,
  type Change,
  type Informer,
} from "../../client/informer.ts"
import { setPolicyFilter } from "../../../machine/net/policy-filter.ts"
import type { Sockets } from "../../../machine/net/sockets.ts"
import type { Body, Context } from "../../../core/sim/types.ts"
import { podAddress, resolvePolicies, type NetworkPolicy } from "./resolve-policies.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    policyController: { readonly type: typeof syncTimer }
  }
}

/** The part of kindnetd that keeps its node's policy filter up to date. */
export interface PolicyController {
  readonly policies: Informer
  /** The real agent always watches these. Here they are watched only while a policy exists, to keep other clusters cheap. */
  selectable: { readonly pods: Informer; readonly namespaces: Informer } | undefined
}

interface Agent {
  readonly net: Sockets
  readonly client: ApiClient
}

const syncTimer = "kindnet/sync-policies"
/** Changes within this time share one sync. */
const syncDelay = millis(10)

export function watchPolicies(context: Context, { net, client }: Agent, requester: Requester): PolicyController {
  const plural = "networkpolicies"
  const policies = informer(plural, { group: "networking.k8s.io", version: "v1", plural, namespaced: true }, requester)
  startInformer(context, net, client, policies)
  return { policies, selectable: undefined }
}

/** Handles a watch event or a timer, and ignores those of the rest of the agent. */
export function handlePolicyEvent(
  context: Context,
  agent: Agent,
  controller: PolicyController,
  what: ApiReply | Body,
): void {
  if (what.type === syncTimer) return sync(context, agent, controller)
  const { policies, selectable } = controller
  const source = [policies, selectable?.pods, selectable?.namespaces].find((each) => each && isForInformer(each, what))
  if (!source) return
  const wasSynced = source.synced
  const changes = onInformerInput(context, agent.net, agent.client, source, what)
  const isStale =
    source === selectable?.pods ? source.synced !== wasSynced || changes.some(affectsPolicies) : changes.length > 0
  if (isStale && context.armed(syncTimer) === undefined)
    context.timer(syncTimer, (context.now + syncDelay) as Micros, { type: syncTimer })
}

function affectsPolicies({ object, before }: Change): boolean {
  if (!object || !before) return true
  const inputs = (pod: Pod): string =>
    JSON.stringify([pod.metadata.uid, pod.metadata.labels, pod.spec.nodeName, podAddress(pod)])
  return inputs(object as Pod) !== inputs(before as Pod)
}

function sync(context: Context, { net, client }: Agent, controller: PolicyController): void {
  const { policies, selectable } = controller
  if (policies.cache.size === 0) {
    for (const each of Object.values(selectable ?? {})) stopInformer(context, net, client, each)
    controller.selectable = undefined
    setPolicyFilter(context, undefined)
  } else if (!selectable) {
    const watched = (plural: string, namespaced: boolean): Informer =>
      informer(plural, { group: "", version: "v1", plural, namespaced }, policies.requester)
    controller.selectable = { pods: watched("pods", true), namespaces: watched("namespaces", false) }
    for (const each of Object.values(controller.selectable)) startInformer(context, net, client, each)
  } else if (selectable.pods.synced && selectable.namespaces.synced) {
    const cluster = { pods: objectsOf<Pod>(selectable.pods), namespaces: objectsOf(selectable.namespaces) }
    setPolicyFilter(context, resolvePolicies(objectsOf<NetworkPolicy>(policies), cluster, context.hostName))
  }
}

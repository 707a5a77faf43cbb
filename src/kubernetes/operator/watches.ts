// Starts an informer for each type in the `watch` export, and queues the keys that their changes affect.
import { controllerOf, type ApiObject } from "../../core/api/meta.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { plus, seconds } from "../../core/base/time.ts"
import { sendRequest, type ApiReply } from "../client/api-client.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  type Change,
  type Informer,
  type InformerTimer,
} from "../client/informer.ts"
import { add } from "../client/workqueue.ts"
import type { Context } from "../../core/sim/types.ts"
import { failureOf, log } from "./log.ts"
import { readOf } from "./reconcile.ts"
import { discoveryPath, noMatches, resourceIn, typeKey, type TypeMeta } from "./resources.ts"
import type { OperatorState } from "./state.ts"

export const watchDiscoveryTag = "watch-discovery"

/** controller-runtime looks for a missing kind this often. */
const discoveryRetry = seconds(10)

const typesOf = ({ watch }: OperatorState): readonly TypeMeta[] => (watch ? [watch.for, ...watch.owns] : [])

const undiscovered = (state: OperatorState): TypeMeta | undefined =>
  typesOf(state).find((type) => !state.informers[typeKey(type)])

/** The watched types whose caches have not synced yet. */
export const unsynced = (state: OperatorState): readonly TypeMeta[] =>
  typesOf(state).filter((type) => !state.informers[typeKey(type)]?.synced)

/** Looks up the next watched type that has no informer. */
export function discover(state: OperatorState, context: Context): void {
  const type = undiscovered(state)
  if (!type) return
  const request = { method: "GET", path: discoveryPath(type.apiVersion) } as const
  sendRequest(context, state.net, state.client, state.requester, request, watchDiscoveryTag)
}

export function onDiscovery(state: OperatorState, context: Context, event: ApiReply): void {
  const type = undiscovered(state)
  if (!type) return
  const resource = event.type === "answer" ? resourceIn(event.response.body, type) : undefined
  if (!resource) {
    const failure = failureOf(event)
    const reason =
      failure && failure.code !== 404
        ? failure.message
        : `${noMatches(type)}; is its CustomResourceDefinition installed?`
    log(state, context, "ERROR", `Failed to watch ${type.kind}: ${reason}`)
    return context.timer("discover", plus(context.now, discoveryRetry), { type: "operator/discover" })
  }
  const key = typeKey(type)
  const isScoped = resource.namespaced && !state.watch?.allNamespaces
  const watched = deepFreeze(isScoped ? { ...resource, namespace: state.namespace } : resource)
  const created = informer(key, watched, state.requester)
  state.resources.set(key, deepFreeze(resource))
  state.informers[key] = created
  log(state, context, "INFO", `Starting to watch ${type.kind}${isScoped ? ` in namespace ${state.namespace}` : ""}`)
  startInformer(context, state.net, state.client, created)
  discover(state, context)
}

/** Hands a response or a timer to the informer that it is for. */
export function onInformerEvent(state: OperatorState, context: Context, event: ApiReply | InformerTimer): void {
  const source = Object.values(state.informers).find((each) => isForInformer(each, event))
  if (!source) return
  const failure = "tag" in event ? failureOf(event) : undefined
  if (failure) log(state, context, "ERROR", `Failed to watch ${source.name.split("/").at(-1)}: ${failure.message}`)
  for (const change of onInformerInput(context, state.net, state.client, source, event)) enqueue(state, source, change)
  if (state.started || unsynced(state).length > 0) return
  state.started = true
  context.cancel("sync-timeout")
  log(state, context, "INFO", "Caches are synced; starting the worker")
}

function enqueue(state: OperatorState, source: Informer, { key, object, before, cause }: Change): void {
  const { watch, queue } = state
  if (!watch) return
  if (source.name === typeKey(watch.for)) add(queue, key, cause)
  if (!watch.owns.some((type) => typeKey(type) === source.name)) return
  for (const child of [before, object]) {
    const owner = child && ownerKeyOf(state, watch.for, child)
    if (!child || !owner) continue
    add(queue, owner, cause)
    // A deleted object's last revision is that of the watch event.
    const revision = object ? {} : { revision: source.revision }
    state.changedChildren.set(owner, deepFreeze({ ...readOf(child, source.watched), ...revision }))
  }
}

const groupOf = (apiVersion: string): string => apiVersion.split("/").at(-2) ?? ""

function ownerKeyOf({ resources }: OperatorState, type: TypeMeta, child: ApiObject): string | undefined {
  const owner = controllerOf(child)
  if (owner?.kind !== type.kind || groupOf(owner.apiVersion) !== groupOf(type.apiVersion)) return undefined
  return resources.get(typeKey(type))?.namespaced ? `${child.metadata.namespace}/${owner.name}` : owner.name
}

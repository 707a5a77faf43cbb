import type { JsonObject } from "../../../core/base/json.ts"
import { nextOnGrid, seconds } from "../../../core/base/time.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { sendRequest, type ApiReply } from "../../client/api-client.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { mirrorAnnotation, mirrorAt, nameOf, staticWorker } from "./annotations.ts"
import { rewriteStatus, onPodWatchEvent } from "../status/status-manager.ts"
import { scheduleStaticSync } from "../pleg/pleg.ts"

interface MirrorTag {
  readonly mirror: "create" | "delete"
  readonly key: string
}

/** The interval between retries of failed writes. */
const retryPeriod = seconds(10)

export const isMirrorTag = (tag: unknown): tag is MirrorTag =>
  typeof tag === "object" && tag !== null && "mirror" in tag

/** Syncs the mirror Pods of all static Pods, including those whose manifest is gone. */
export function syncMirrors(state: KubeletState, context: Context): void {
  const { statics, informer } = state.pods
  const mirrored = informer.cache.keys().filter((key) => mirrorAt(state.pods, key))
  for (const key of new Set([...statics.keys(), ...mirrored])) syncMirror(state, context, key)
}

/**
 * Syncs one mirror Pod: creates it if it is missing, provided that the Node exists. A mirror that is terminating or
 * belongs to an older manifest is deleted and recreated. A mirror is also deleted once its manifest is gone and its
 * static Pod has stopped.
 */
export function syncMirror(state: KubeletState, context: Context, key: string): void {
  const { pods } = state
  if (!pods.informer.synced || pods.mirrors.has(key)) return
  const desired = pods.statics.get(key)
  const mirror = mirrorAt(pods, key)
  if (!mirror) {
    if (desired) create(state, context, desired)
  } else if (desired ? isStale(mirror, desired) : !staticWorker(pods, key)) {
    const body = {
      kind: "DeleteOptions",
      apiVersion: "v1",
      gracePeriodSeconds: 0,
      preconditions: { uid: mirror.metadata.uid ?? "" },
    }
    send(
      state,
      context,
      { mirror: "delete", key },
      { method: "DELETE", path: `${collectionOf(mirror)}/${mirror.metadata.name}`, body },
    )
  }
}

const isStale = ({ metadata }: Pod, desired: Pod): boolean =>
  metadata.deletionTimestamp !== undefined || metadata.annotations?.[mirrorAnnotation] !== desired.metadata.uid

const collectionOf = ({ metadata }: Pod): string => `/api/v1/namespaces/${metadata.namespace}/pods`

function create(state: KubeletState, context: Context, pod: Pod): void {
  const node = state.nodes.cache.get(context.hostName)
  if (!node || node.metadata.deletionTimestamp !== undefined) return
  const { name, namespace, labels, annotations, uid } = pod.metadata
  const ownerReferences = [
    { apiVersion: "v1", kind: "Node", name: context.hostName, uid: node.metadata.uid ?? "", controller: true },
  ]
  const metadata = {
    name,
    namespace: namespace ?? "",
    ...(labels ? { labels } : {}),
    annotations: { ...annotations, [mirrorAnnotation]: uid ?? "" },
    ownerReferences,
  }
  const body: JsonObject = { apiVersion: "v1", kind: "Pod", metadata, spec: pod.spec }
  send(state, context, { mirror: "create", key: nameOf(pod) }, { method: "POST", path: collectionOf(pod), body })
}

function send(state: KubeletState, context: Context, tag: MirrorTag, request: Parameters<typeof sendRequest>[4]): void {
  state.pods.mirrors.set(tag.key, true)
  sendRequest(context, state.net, state.client, state.requester, request, Object.freeze(tag))
}

/**
 * Handles the response to the creation or deletion of a mirror Pod. The cache is updated by the watch event, which may
 * arrive before or after this response.
 */
export function onMirrorResponse(
  state: KubeletState,
  context: Context,
  event: ApiReply,
  { mirror, key }: MirrorTag,
): void {
  const { pods } = state
  pods.mirrors.delete(key)
  const status = event.type === "answer" ? event.response.status : 0
  // Conflict, or NotFound on a delete, counts as success.
  const isDone = (status >= 200 && status < 300) || status === 409 || (status === 404 && mirror === "delete")
  if (!isDone) return scheduleStaticSync(context, key, nextOnGrid(pods.workOrigin, retryPeriod, context.now))
  if ((mirror === "create") === (mirrorAt(pods, key) !== undefined)) syncMirror(state, context, key)
}

/** Handles a watch event for a mirror Pod. A new mirror needs the static Pod's status written to it. */
export function onMirrorEvent(state: KubeletState, context: Context, mirror: Pod, before: Pod | undefined): void {
  const worker = staticWorker(state.pods, nameOf(mirror))
  if (!worker) return
  if (before?.metadata.uid !== mirror.metadata.uid) rewriteStatus(state, context, worker.uid)
  else onPodWatchEvent(state, context, worker, mirror.metadata.resourceVersion ?? "")
}

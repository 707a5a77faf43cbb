import type { ApiObject } from "../../../core/api/meta.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { ephemeralClaimName, type Claim, type Volume } from "../../../core/api/rules/volume-matching.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { ApiReply } from "../../client/api-client.ts"
import { startInformer, onInformerInput, informer, stopInformer } from "../../client/informer.ts"
import { nothing, type Body, type Context, type EventId } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { referencesOf, type SourcePlural } from "./references.ts"

/** How long a Pod waits for the watches of its referenced objects to sync. */
const syncTimeout = seconds(1)

/**
 * The keys of the objects that the Pod references, such as "configmaps/NAMESPACE/NAME" or "persistentvolumes//NAME".
 * The PersistentVolumes bound to its claims, and their CSIDrivers, are included once they are known.
 */
function keysOf({ pods }: Pick<KubeletState, "pods">, pod: Pod): readonly string[] {
  const ephemeral = (pod.spec.volumes ?? []).filter((volume) => volume.ephemeral)
  const own = [
    ...referencesOf(pod),
    ...ephemeral.map(({ name }) => `persistentvolumeclaims/${ephemeralClaimName(pod, name)}`),
  ].map((reference) => reference.replace("/", `/${pod.metadata.namespace ?? ""}/`))
  const watched = (key: string): ApiObject | undefined => pods.objects.informers[key]?.cache.values()[0]
  const bound = own.filter(isClaim).flatMap((key) => {
    const name = (watched(key) as Claim | undefined)?.spec?.volumeName
    if (!name) return []
    const volumeKey = `persistentvolumes//${name}`
    const driver = (watched(volumeKey) as Volume | undefined)?.spec?.csi?.driver
    return driver ? [volumeKey, `csidrivers//${driver}`] : [volumeKey]
  })
  return bound.length === 0 ? own : [...own, ...bound]
}

const isClaim = (key: string): boolean => key.startsWith("persistentvolumeclaims/")

/** Starts watches for the Pod's referenced objects that are not watched yet. */
export function registerPod(state: KubeletState, context: Context, pod: Pod): void {
  const { informers } = state.pods.objects
  for (const key of keysOf(state, pod)) {
    if (informers[key]) continue
    const [plural = "", namespace = "", name = ""] = key.split("/")
    const own = informer(
      key,
      {
        group: plural === "csidrivers" ? "storage.k8s.io" : "",
        version: "v1",
        plural,
        namespaced: namespace !== "",
        ...(namespace === "" ? {} : { namespace }),
        fieldSelector: `metadata.name=${name}`,
      },
      state.requester,
    )
    informers[key] = own
    startInformer(context, state.net, state.client, own)
  }
}

/** Stops the watches of the Pod's referenced objects that no other Pod needs. */
export function unregisterPod(state: KubeletState, context: Context, pod: Pod): void {
  const { informers } = state.pods.objects
  const keys = keysOf(state, pod)
  if (keys.length === 0) return
  const needed = new Set(
    state.pods.workers
      .values()
      .flatMap((worker) =>
        worker.uid === pod.metadata.uid || worker.stage === "over" ? [] : keysOf(state, worker.pod),
      ),
  )
  for (const key of keys) {
    const own = informers[key]
    if (!own || needed.has(key)) continue
    stopInformer(context, state.net, state.client, own)
    delete informers[key]
  }
}

/** A referenced object from the kubelet's cache. The value is undefined if it does not exist. */
export function objectOf(
  { pods }: KubeletState,
  namespace: string,
  plural: SourcePlural,
  name: string,
): Result<ApiObject | undefined> {
  const scope = plural === "persistentvolumes" || plural === "csidrivers" ? "" : namespace
  const own = pods.objects.informers[`${plural}/${scope}/${name}`]
  if (own?.synced) return success(own.cache.get(scope === "" ? name : `${scope}/${name}`))
  return refusal(`failed to sync ${plural.slice(0, -1)} cache: timed out waiting for the condition`)
}

/** Whether the watches of all the Pod's referenced objects have synced. */
export const areObjectsSynced = (state: KubeletState, pod: Pod): boolean =>
  keysOf(state, pod).every((key) => state.pods.objects.informers[key]?.synced)

/**
 * Suspends a Pod sync until the watches of the Pod's objects have synced, or for one second. `flow` is the ID of the
 * sync's generator (see `core/sim/flows.ts`). Returns true if it need not wait.
 */
export function waitForObjects(state: KubeletState, context: Context, flow: number, pod: Pod): boolean {
  if (areObjectsSynced(state, pod)) return true
  context.timer(`objects/${flow}`, (context.now + syncTimeout) as Micros, { type: "flow/wake", flow })
  const { waiting } = state.pods.objects
  for (const other of waiting.keys()) if (!isWaiting(context, other)) waiting.delete(other)
  waiting.set(flow, context.cause)
  return false
}

export const isWaiting = (context: Context, flow: number): boolean => context.armed(`objects/${flow}`) !== undefined

/**
 * Ends a flow's wait, and returns the ID of the event that originally caused the sync. The watch event that ended the
 * wait is not used as the cause, since it may belong to another Pod.
 */
export function stopWaiting({ pods }: KubeletState, context: Context, flow: number): EventId {
  const cause = pods.objects.waiting.get(flow) ?? nothing
  pods.objects.waiting.delete(flow)
  context.cancel(`objects/${flow}`)
  return cause
}

/**
 * Handles an API reply or timer for the watch of a referenced object. Returns the object's key, whether the watch has
 * just synced (`first`) and whether the object changed. Returns undefined for any other event.
 */
export function onObjectWatchEvent(
  state: KubeletState,
  context: Context,
  event: ApiReply | Body,
): { readonly key: string; readonly first: boolean; readonly changed: boolean } | undefined {
  const key =
    "tag" in event
      ? ((event as ApiReply).tag as { readonly informer?: string } | undefined)?.informer
      : (event as Body & { readonly informer?: string }).informer
  const own = key === undefined ? undefined : state.pods.objects.informers[key]
  if (key === undefined || !own)
    return key !== undefined && /^(configmaps|secrets|persistentvolumes|persistentvolumeclaims|csidrivers)\//.test(key)
      ? { key, first: false, changed: false }
      : undefined
  const wasSynced = own.synced
  const changes = onInformerInput(context, state.net, state.client, own, event)
  // A claim names its PersistentVolume, which in turn names its CSIDriver, so a change to either may require another
  // watch.
  if (key.startsWith("persistentvolume") && changes.length > 0)
    for (const worker of state.pods.workers.values())
      if (keysOf(state, worker.pod).includes(key)) registerPod(state, context, worker.pod)
  return { key, first: !wasSynced && own.synced, changed: wasSynced && changes.length > 0 }
}

/**
 * The UIDs of the node's Pods that reference the object with this key, except those that are terminating or finished.
 */
export const podsWith = (state: KubeletState, key: string): readonly string[] =>
  state.pods.workers
    .values()
    .flatMap(({ uid, stage, pod }) => (stage === "sync" && keysOf(state, pod).includes(key) ? [uid] : []))

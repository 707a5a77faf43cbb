import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { keyOf } from "../../../core/api/meta.ts"
import type { PodsState, Worker } from "../pod-workers/state.ts"

/**
 * The annotations of static Pods, in order: the Pod's source ("file"), when its manifest was read, the manifest's hash,
 * and the marker of a mirror Pod, which holds the static Pod's UID.
 */
export const sourceAnnotation = "kubernetes.io/config.source"
export const seenAnnotation = "kubernetes.io/config.seen"
export const hashAnnotation = "kubernetes.io/config.hash"
export const mirrorAnnotation = "kubernetes.io/config.mirror"

/** Whether a Pod comes from a manifest on its node's disk. */
export const isStatic = (pod: Pod): boolean => pod.metadata.annotations?.[sourceAnnotation] === "file" && !isMirror(pod)

/** Whether a Pod is the mirror of a static Pod. Deleting a mirror Pod stops no containers. */
export const isMirror = ({ metadata }: Pod): boolean => metadata.annotations?.[mirrorAnnotation] !== undefined

/** "namespace/name", the key that a static Pod and its mirror Pod share. */
export const nameOf = (pod: Pod): string => keyOf(pod)

/** The worker of the static Pod with this key. During a replacement, it is the worker of the terminating Pod. */
export const staticWorker = ({ workers }: PodsState, key: string): Worker | undefined =>
  workers.values().find(({ pod }) => isStatic(pod) && nameOf(pod) === key)

/** The mirror Pod with this key in the informer's cache. */
export function mirrorAt({ informer }: PodsState, key: string): Pod | undefined {
  const object = informer.cache.get(key) as Pod | undefined
  return object && isMirror(object) ? object : undefined
}

/**
 * The API object for a worker's Pod. For a static Pod, this is the mirror Pod of its current manifest, if one exists.
 */
export function apiPodOf(pods: PodsState, { pod, uid }: Worker): Pod | undefined {
  if (!isStatic(pod)) return pod
  const mirror = mirrorAt(pods, nameOf(pod))
  return mirror?.metadata.annotations?.[mirrorAnnotation] === uid ? mirror : undefined
}

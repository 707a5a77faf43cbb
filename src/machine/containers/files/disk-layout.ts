import { memoised } from "../../../core/base/memo.ts"

// The keys under which a node's data is stored on its simulated disk, which is a key-value store. A key that starts
// with "/" is a file of the node itself, as `hostPath` volumes see it. Keys needed for every request to a container are
// memoized, because the JavaScript engine must flatten a freshly concatenated string before it can compare it.

/** A container's writable layer. */
export const layerOf = memoised(
  (container) => `/run/containerd/io.containerd.runtime.v2.task/k8s.io/${container.replace(/^.*\//, "")}/rootfs`,
)

/** The key of a container's exit code, which is stored in case the runtime is down when the process exits. */
export const exitKey = (container: string): string => `containers/${container}/exit`

/** A container's resource usage. */
export const usageKey = memoised((container) => `containers/${container}/usage`)

/** What faults change for a container, and the time that it owes for accesses to a slow volume. */
export const impairmentsKey = memoised((container) => `containers/${container}/impairments`)
export const ioWaitKey = memoised((container) => `containers/${container}/io-wait`)

/** A container's log. */
export const logKey = memoised((container) => `containers/${container}/log`)

/**
 * A key with this prefix exists while a container's log is being followed, so that the container sends a notification
 * when the log grows.
 */
export const followersRoot = "followers/"
export const followersKey = memoised((container) => followersRoot + container)

/** The clients attached to a container, which receive its output as it is written. */
export const attachedKey = memoised((container) => `containers/${container}/attached`)

/** The volumes of a Pod. */
export const volumesOf = (uid: string): string => `/var/lib/kubelet/pods/${uid}/volumes`

export const volumeDirectory = (uid: string, plugin: string, name: string): string =>
  `${volumesOf(uid)}/kubernetes.io~${plugin}/${name}`

/** The key of a Pod's host name. It exists only if a container has changed that name. */
export const hostNameKey = (uid: string): string => `uts/${uid}`

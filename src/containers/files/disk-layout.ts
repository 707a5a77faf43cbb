import { memoised } from "../../base/memo.ts"

// The keys of a node's data on its disk. A path that starts with "/" is a file of the node itself, as `hostPath`
// volumes see it.
// Keys needed for every request to a container are memoized, because a freshly concatenated string must be flattened
// before it can be compared.

/** A container's writable layer. */
export const layerOf = memoised(
  (container) => `/run/containerd/io.containerd.runtime.v2.task/k8s.io/${container.replace(/^.*\//, "")}/rootfs`,
)

/** Stores an exit code in case the runtime was down when the process exited. */
export const exitKey = (container: string): string => `containers/${container}/exit`

/** A container's resource usage. */
export const usageKey = memoised((container) => `containers/${container}/usage`)

/** A container's log. */
export const logKey = memoised((container) => `containers/${container}/log`)

/** Set while a container's log is being followed, so that the container sends a notification when the log grows. */
export const followersRoot = "followers/"
export const followersKey = memoised((container) => followersRoot + container)

/** The clients attached to a container, which receive its output as it is written. */
export const attachedKey = memoised((container) => `containers/${container}/attached`)

/** The volumes of a Pod. */
export const volumesOf = (uid: string): string => `/var/lib/kubelet/pods/${uid}/volumes`

export const volumeDirectory = (uid: string, plugin: string, name: string): string =>
  `${volumesOf(uid)}/kubernetes.io~${plugin}/${name}`

/** Set if a container has changed its Pod's host name. */
export const hostNameKey = (uid: string): string => `uts/${uid}`

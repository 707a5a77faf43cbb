export const runtimeNames = ["containerd", "cri-o", "docker"] as const

/** The name that a container runtime reports through the CRI. It is also the prefix of its container IDs. */
export type RuntimeName = (typeof runtimeNames)[number]

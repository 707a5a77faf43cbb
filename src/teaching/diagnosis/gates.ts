/** The gates of each subject, in order. A track has only those that apply to it. */
export const gatesBySubject = {
  request: ["name", "balancer", "route", "service", "pods", "policy", "network", "port", "response"],
  relay: ["localProxy", "apiServer", "service", "pod", "apiCall"],
  api: [
    "connection",
    "authentication",
    "authorization",
    "mutation",
    "validation",
    "admission",
    "budget",
    "etcd",
    "response",
  ],
  pod: [
    "created",
    "scheduled",
    "kubelet",
    "volumes",
    "network",
    "init",
    "image",
    "environment",
    "running",
    "ready",
    "completed",
  ],
  node: ["machine", "runtime", "kubelet", "apiServer", "credentials", "registered", "networkPlugin", "ready"],
  autoscaler: ["target", "metrics"],
  /** Any other object. It has a path only while a cause stops it. */
  object: ["created", "effect"],
} as const

/** A lesson names its own gates. */
export type PathSubject = keyof typeof gatesBySubject | "lesson"
export type GateName = (typeof gatesBySubject)[keyof typeof gatesBySubject][number] | `lesson:${string}`

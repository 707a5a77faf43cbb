// The scenario runner cannot read a node's memory, because the node may run in another worker. It sends tasks to an
// agent on the machine instead (world/cluster/scenario-agent.ts). These messages bypass the simulated network.
import type { Json } from "../../core/base/json.ts"
import type { ActorId } from "../../core/sim/types.ts"

/** A container, by the UID that the runtime knows its Pod under. */
export interface ContainerRef {
  readonly uid: string
  readonly name: string
}

/** A task without side effects. Without `container`, the file is the machine's own. */
export type ReadTask =
  | { readonly type: "file"; readonly container?: ContainerRef; readonly path: string }
  | { readonly type: "logs" | "env"; readonly container: ContainerRef }

/** An HTTP GET from a container or the machine. With an empty `path` it only opens a TCP connection. */
export interface ProbeTask {
  readonly type: "probe"
  readonly container?: ContainerRef
  readonly host: string
  readonly port: number
  readonly path: string
  readonly hostHeader: string
}

export type AgentTask =
  | ReadTask
  | ProbeTask
  | { readonly type: "ping" | "delete-routes" | "fill-etcd" | "lose-etcd-disk" }

export type AgentResult = { readonly value: Json } | { readonly error: string }

export interface AgentRequest {
  readonly type: "agent/request"
  readonly id: string
  readonly by: ActorId
  readonly task: AgentTask
}

export interface AgentReply {
  readonly type: "agent/reply"
  readonly id: string
  readonly result: AgentResult
}

/** How long a probe waits, DNS lookups included. */
export const probeTimeoutMicros = 2_000_000

/** As `kubeadm certs check-expiration` names them. */
export const certificateNames = [
  "admin.conf",
  "apiserver",
  "apiserver-etcd-client",
  "apiserver-kubelet-client",
  "controller-manager.conf",
  "etcd-healthcheck-client",
  "etcd-peer",
  "etcd-server",
  "front-proxy-client",
  "scheduler.conf",
  "super-admin.conf",
] as const

/** Makes certificates on the agent's machine expired, or valid again. It gets no reply. */
export interface CertificateChange {
  readonly type: "agent/certificates"
  /** Marks it as an input, which init hands on to the agent. */
  readonly by: "fault"
  readonly names: readonly (typeof certificateNames)[number][]
  readonly expired: boolean
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    scenarioAgent: AgentRequest | AgentReply | CertificateChange | { readonly type: "agent/synced" }
  }
}

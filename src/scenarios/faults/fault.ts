import type { JsonObject } from "../../base/json.ts"
import type { Effect } from "../../net/places.ts"
import type { Shape } from "../../base/shape/shape.ts"
import type { Micros } from "../../base/time.ts"
import type { ActorId, Body, HostId, HostSpec } from "../../sim/types.ts"
import type { AgentTask } from "../agent-protocol.ts"

/** An input that the scenario runner sends to an actor. */
export interface FaultInput {
  readonly to: ActorId
  readonly body: Body
}

/** A machine that a fault targets. */
export interface Machine {
  readonly id: HostId
  readonly spec: HostSpec
}

/** The process of a running container. */
export interface Process {
  readonly host: HostId
  readonly name: string
}

/** The resolved targets of an active fault, and its ID. */
export interface FaultScope {
  /** Unique among active faults. The IDs of its network rules begin with it. */
  readonly id: string
  readonly machines: readonly Machine[]
  /** The names in its target that are not machines. */
  readonly names: readonly string[]
}

/** A kind of fault: how it is injected and how it is undone. */
export type Fault<W = unknown> = MachineFault<W> | PodFault<W>

interface Common<W> {
  /** The schema of the fault's `with` field. */
  readonly settings: Shape<W>
  /** Without a target, it applies to all eligible machines or Pods. */
  readonly everywhere?: true
  /** It acts only in clusters that enforce resource limits. */
  readonly needsLimits?: true
  /** It acts only in clusters whose components depend on their files. */
  readonly needsFiles?: true
  /** It acts only in clusters that run on the simulated cloud. */
  readonly needsCloud?: true
  /** It acts once, and has no duration. */
  readonly once?: true
}

/** A fault on machines, their init or the links between them. It acts once when it begins and once when it ends. */
export interface MachineFault<W = unknown> extends Common<W> {
  readonly hits: "machines"
  /**
   * The roles of the machines that it can target. Machines with any role but the first must be named explicitly or by
   * zone.
   */
  readonly roles: readonly string[]
  /** Its target names images instead of machines. */
  readonly images?: true
  /** Its machines appear unresponsive while it lasts. */
  readonly silences?: true
  /** Only machines with this systemd unit or static Pod can be hit. */
  readonly unit?: string
  /** The container in kube-system that it acts on. */
  readonly addon?: string
  /** A reboot undoes it. If another fault caused the reboot, it is injected again this long after power-on. */
  readonly reinjectAfter?: Micros
  /** A task for each machine's agent to run when the fault begins. */
  readonly task?: AgentTask
  /** The fewest machines that it must hit out of `total`. Without a target it hits that many, the etcd leader first. */
  needs?(total: number): number
  begin(scope: FaultScope, settings: W): readonly FaultInput[]
  end(scope: FaultScope, settings: W): readonly FaultInput[]
}

/** A fault whose target selects Pods. */
export type PodFault<W = unknown> = ContainerFault<W> | PodNetworkFault<W> | PodCommandFault<W>

interface OnPods<W> extends Common<W> {
  readonly hits: "pods"
  /** Why it cannot act on a Pod, as the rest of a sentence that starts with the Pod's name. */
  cannot?(pod: JsonObject, settings: W): string | undefined
  /** Likewise, why it acts without the effect that its name promises. */
  caveat?(pod: JsonObject): string | undefined
  /** Restricts the fault to the Pods of a system component. The target then only selects their machines. */
  readonly component?: { readonly namespace: string; readonly selector: string }
}

/** Changes the packets between the target Pods and their peers, following both as they are replaced. */
export interface PodNetworkFault<W = unknown> extends OnPods<W> {
  effect(settings: W): Effect
}

/** Acts through the API server, with a command on the laptop. */
export interface PodCommandFault<W = unknown> extends OnPods<W> {
  command(namespace: string, pods: readonly string[], settings: W): string
}

/** Acts on the processes of containers, including those that start while it lasts: deleting the Pod does not fix it. */
export interface ContainerFault<W = unknown> extends OnPods<W> {
  /** Which containers of the Pod's spec it hits; all by default. */
  selects?(container: JsonObject, settings: W): boolean
  /** The delay after a container starts before the fault is injected into it. */
  readonly afterMicros: Micros
  inject(process: Process, settings: W): FaultInput
  /** Undoes the fault for a process that still exists. */
  release?(process: Process, settings: W): FaultInput
}

import type { JsonObject } from "../../../core/base/json.ts"
import type { Effect } from "../../../machine/net/places.ts"
import type { Shape } from "../../../core/base/shape/shape.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { ActorId, Body, DiskReader, HostId, HostSpec } from "../../../core/sim/types.ts"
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
export type Process = {
  readonly host: HostId
  readonly name: string
  readonly namespace: string
}

/** A container of a Pod that has a machine. It may not have started yet. */
export type TargetedContainer = Process & { readonly image: string }

/** The resolved targets of an active fault, and its ID. */
export interface FaultScope {
  /** Unique among active faults. The IDs of its network rules begin with it. */
  readonly id: string
  readonly machines: readonly Machine[]
  /** The names in the fault's target that are not machines, such as images. */
  readonly names: readonly string[]
}

/** A kind of fault: how it is injected and how it is undone. */
export type Fault<W = unknown> = MachineFault<W> | PodFault<W>

interface Common<W> {
  /** The schema of the fault's `with` field. */
  readonly settings: Shape<W>
  /** Why settings that are valid one by one do not go together. */
  problem?(settings: W): string | undefined
  /** Why the fault cannot act on the cluster as it is now. */
  whyImpossible?(cluster: { gitServer(): DiskReader | undefined }, settings: W): string | undefined
  /** If the scenario gives no target, the fault applies to all eligible machines or Pods. */
  readonly everywhere?: true
  /** The fault works only in clusters that run on the simulated cloud. */
  readonly needsCloud?: true
  /** The fault acts once, and has no duration. */
  readonly once?: true
}

/**
 * A fault on machines, the services that they run or the network links between them. It acts when it begins and when it
 * ends, and in between only as `reinjectAfter` describes.
 */
export interface MachineFault<W = unknown> extends Common<W> {
  readonly hits: "machines"
  /**
   * The roles of the machines that the fault can target. A target with `selector`, `count` or `percent` matches only
   * the first role, unless `unit` is "etcd".
   */
  readonly roles: readonly string[]
  /** The fault's `target.names` are images instead of machines. */
  readonly images?: true
  /** The machines appear unresponsive while the fault lasts. */
  readonly silences?: true
  /** Only machines with this systemd unit or static Pod can be hit. */
  readonly unit?: string
  /** The name of the container in kube-system that the fault acts on. */
  readonly addon?: string
  /**
   * Set for a fault that a reboot undoes. If another fault caused the reboot, this one is injected again this long
   * after power-on.
   */
  readonly reinjectAfter?: Micros
  /**
   * A task to run on each target machine when the fault begins. The machine's scenario agent, a hidden process, runs
   * it.
   */
  readonly task?: AgentTask
  /**
   * The fewest machines that the fault must hit, out of `total` eligible ones. Without a target it hits that many, the
   * etcd leader first.
   */
  needs?(total: number): number
  begin(scope: FaultScope, settings: W): readonly FaultInput[]
  end(scope: FaultScope, settings: W): readonly FaultInput[]
}

/** A fault whose target selects Pods. */
export type PodFault<W = unknown> = ContainerFault<W> | PodNetworkFault<W> | PodCommandFault<W>

interface OnPods<W> extends Common<W> {
  readonly hits: "pods"
  /**
   * Why the fault cannot act on a Pod, as the rest of a sentence that starts with the Pod's name. Undefined if it can.
   */
  cannot?(pod: JsonObject, settings: W): string | undefined
  /**
   * A warning that the fault acts on a Pod but may not have the effect that its name promises. It has the same form as
   * the result of `cannot`.
   */
  caveat?(pod: JsonObject): string | undefined
  /**
   * Restricts the fault to the Pods of a system component. The target's `names` then refer to the machines that those
   * Pods run on.
   */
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

/**
 * A fault on the processes of containers, including those that start while it lasts, so deleting the Pod does not fix
 * it.
 */
export interface ContainerFault<W = unknown> extends OnPods<W> {
  /** Which containers of the Pod's spec it hits; all by default. */
  selects?(container: JsonObject, settings: W): boolean
  /** The delay after a container starts before the fault is injected into it. */
  readonly afterMicros: Micros
  inject(process: Process, settings: W): FaultInput
  /**
   * Tells a machine which containers to hit as they start. `inject` follows only once the Pod's status shows a new
   * container, which is after its first probe.
   */
  announce?(host: HostId, id: string, containers: readonly TargetedContainer[]): FaultInput
  /** Undoes the fault for a process that still exists. */
  release?(process: Process, settings: W): FaultInput
}

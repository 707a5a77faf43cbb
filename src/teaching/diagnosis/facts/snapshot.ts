import type { Directory } from "../../../core/api/calls/directory.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { AuditEntry } from "../../../kubernetes/apiserver/audit.ts"
import { collectionKey, registryRoot } from "../../../kubernetes/apiserver/resources.ts"
import type { DecisionRecord, Decisions } from "../../../kubernetes/scheduler/decisions.ts"
import type { FabricState } from "../../../machine/net/places.ts"
import { isCustom, resources, storedKey } from "../../../world/cluster/etcd-keys.ts"
import { servedAt, servedUnder } from "../../../world/cluster/observe.ts"
import { auditedRequests, isRefused, isRefusedEviction, type AuditedRequest } from "./audit.ts"
import { runtimeFacts, type RuntimeFacts } from "./runtime-facts.ts"

/** A read-only view of the cluster at one time, used to find the reasons why an object is not in its desired state. */
export interface ClusterSnapshot {
  readonly now: Micros
  readonly epochMicros: number
  /** The object with a key such as "pods/default/web-5d7f-x2k". */
  object(key: string): JsonObject | undefined
  /** Objects of a kind by its plural, in one namespace or in all. */
  list(plural: string, namespace?: string): readonly JsonObject[]
  /** The names that the cluster has had. Absent before profile 7. */
  readonly directory?: Directory | undefined
  readonly machines: readonly MachineState[]
  /** Absent while the machines' real state is hidden. */
  readonly runtime?: RuntimeFacts | undefined
  /** Whether the machine of that name has been removed. */
  isTerminated?(machine: string): boolean
  /** The scheduler's last decision for a Pod, by the Pod's UID. */
  decision(uid: string): DecisionRecord | undefined
  /** Whether a scheduler with a profile of that name is active. */
  hasScheduler?(name: string): boolean
  /**
   * The latest request that matches `test` and that an API server refused before it reached etcd, such as at
   * authorization or admission, or because of a disruption budget.
   */
  refusal(test: (entry: AuditEntry) => boolean): AuditedRequest | undefined
}

/** A machine's real state, which may differ from what the cluster reports. */
export interface MachineState {
  readonly name: string
  readonly condition: "up" | "down" | "hung"
  readonly cut: boolean
  /** It was re-imaged, and kubeadm join has not configured its kubelet yet. */
  readonly joining?: true
  readonly processes: readonly ProcessState[]
  /** Set on the control plane's load balancer while HAProxy runs. */
  readonly haproxy?: {
    readonly ports: readonly number[]
    readonly httpPorts: readonly number[]
    readonly servers: readonly { readonly state: string; readonly lastCheck: string }[]
  }
}

export interface ProcessState {
  readonly name: string
  readonly condition: "starting" | "running" | "hung" | "ended" | "stopped"
  readonly leads?: boolean
  /** An etcd member that knows no leader. */
  readonly leaderless?: true
  /** The error from the process's log: why it has exited, or why it cannot use the API server or etcd. */
  readonly error?: string
}

/** Creates a read-only snapshot of the cluster. `kernel` must be the event loop that simulates the control plane. */
export function clusterSnapshot(kernel: Kernel, machines: readonly MachineState[]): ClusterSnapshot {
  let refused: readonly AuditedRequest[] | undefined
  return {
    now: kernel.now,
    epochMicros: kernel.setup.epochMicros,
    object: (key) => servedAt(kernel, storedKey(key)),
    list(plural, namespace = "") {
      if (isCustom(`${plural}/`)) {
        const prefix = registryRoot + storedKey(`${plural}/${namespace && `${namespace}/`}`)
        return servedUnder(kernel, prefix)
      }
      const kind = builtinRegistry.byName(plural)
      const resource = kind && resources.of({ apiGroup: kind.group, apiVersion: kind.version, resource: kind.plural })
      return resource ? servedUnder(kernel, collectionKey(resource, namespace)) : []
    },
    directory: (kernel.fabric as FabricState).directory,
    machines,
    ...(machines.length > 0 && { runtime: runtimeFacts(kernel) }),
    isTerminated: (machine) => kernel.hosts.some(({ spec, removed }) => removed && spec.name === machine),
    refusal(test) {
      refused ??= auditedRequests(kernel, (entry) => isRefused(entry) || isRefusedEviction(entry))
      return refused.findLast(({ entry }) => test(entry))
    },
    decision: (uid) => schedulersIn(kernel).flatMap(({ decisions }) => decisions.byPod.get(uid) ?? [])[0],
    hasScheduler: (name) => schedulersIn(kernel).some(({ config }) => config.schedulerNames?.includes(name)),
  }
}

/** A snapshot with only what the API reports: nothing of machines, nor of what components hold in memory. */
export function apiSnapshot(kernel: Kernel): ClusterSnapshot {
  return {
    ...clusterSnapshot(kernel, []),
    isTerminated: () => false,
    decision: () => undefined,
    refusal: () => undefined,
  }
}

/**
 * What cards show: the API's objects and what happens inside Pods. A Pod on a machine that is off looks healthy until
 * the control plane notices, as it does to kubectl.
 */
export const cardSnapshot = (kernel: Kernel): ClusterSnapshot => ({
  ...clusterSnapshot(kernel, []),
  runtime: runtimeFacts(kernel),
  // A card sums up the nodes' rejections, as the Pod's condition does.
  decision: () => undefined,
})

/** A cluster of which only these objects are known, by their keys. */
export const snapshotOfObjects = (objects: ReadonlyMap<string, JsonObject>): ClusterSnapshot => ({
  now: seconds(0),
  epochMicros: 0,
  machines: [],
  object: (key) => objects.get(key),
  list: (plural, namespace = "") =>
    [...objects].flatMap(([key, object]) =>
      key.startsWith(`${plural}/${namespace && `${namespace}/`}`) ? [object] : [],
    ),
  decision: () => undefined,
  refusal: () => undefined,
})

interface SchedulerState {
  readonly decisions: Decisions
  readonly config: { readonly schedulerNames?: readonly string[] }
}

/** The states of the schedulers that are leaders. A standby is recognized by having no `decisions` in its state. */
const schedulersIn = (kernel: Kernel): readonly SchedulerState[] =>
  kernel.hosts.flatMap(({ actors }) =>
    actors.flatMap((actor) =>
      actor?.program === "kube-scheduler" && actor.condition !== "ended" && "decisions" in actor.state
        ? (actor.state as SchedulerState)
        : [],
    ),
  )

/** The recent decisions of the first active scheduler that has made any. */
export const decisionsIn = (kernel: Kernel): Decisions | undefined =>
  schedulersIn(kernel).find(({ decisions }) => decisions.order.size > 0)?.decisions

import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { accountUser } from "../../core/api/rbac/policy.ts"
import { minutes, nextOnGrid, plus, seconds, type Micros } from "../../core/base/time.ts"
import { involving, type EventDraft } from "../client/event-correlation.ts"
import { cloudPath } from "../cloud/api.ts"
import { nodeGroupCollection, type NodeGroup } from "../cloud/node-groups.ts"
import { callCloud, forgetCalls, replyFor, replyKey } from "../controllers/cloud/cloud-calls.ts"
import { nodeEvent, patchNode, taintsOf, taintsWithout, toBeDeletedKey, type Node } from "../controllers/cloud/nodes.ts"
import {
  listNames,
  readMax,
  readOf,
  settled,
  type Controller,
  type Plan,
  type ControllerEvent,
  type View,
  type Write,
} from "../controllers/runtime/contract.ts"
import { managerOf } from "../controllers/runtime/manager.ts"
import { isUnneeded, podsToMove } from "./scale-down.ts"
import { isUnschedulable, isUpcoming, planScaleUp, type ScaleUp } from "./scale-up.ts"
import { watched } from "./simulation.ts"

const name = "cluster-autoscaler"
const key = "scan"
const memory = { due: "due", unneeded: "unneeded", scaledUp: "scaled-up", notBefore: "not-before" }

/** --scan-interval */
const scanInterval = seconds(10)
/** --max-pod-eviction-time */
const evictionMax = minutes(2)
/** --scale-down-delay-after-failure */
const delayAfterFailure = minutes(3)

/** The settings that the image reads from its flags. */
interface Settings {
  readonly unneededMicros: Micros
  readonly delayAfterAddMicros: Micros
}

/**
 * Adds nodes for unschedulable Pods, and removes nodes that have been unneeded for long enough.
 * It has one key. A change schedules the next scan on the 10-second grid, so an idle cluster has no scans.
 */
export const scan: Controller = {
  name,
  account: name,
  qps: 5,
  burst: 10,
  workers: 1,
  watches: watched,
  wakes: () => [key],
  reconcile(_, view) {
    const reply = replyFor(key, view)
    if (reply?.status === 200) {
      const plan = decide((reply.body as { readonly items: NodeGroup[] }).items, view)
      return { ...plan, remember: { ...plan.remember, ...forgetCalls(key), [memory.due]: null } }
    }
    const nextScan = nextOnGrid(view.beganAt, scanInterval, view.now)
    if (reply) {
      const remember = { [replyKey(key)]: null, [memory.due]: nextScan }
      return {
        type: "wait",
        until: nextScan,
        why: "cloud-call/retry",
        about: { error: reply.error ?? "" },
        read: [],
        remember,
      }
    }
    const due = view.memory<Micros>(memory.due) ?? nextScan
    if (due > view.now) return { ...waitUntil(due), remember: { [memory.due]: due } }
    const writes = [callCloud(key, "GET", cloudPath(nodeGroupCollection))]
    return { type: "write", writes, because: { say: "cluster-autoscaler/scan", read: [] } }
  },
}

export const clusterAutoscaler = managerOf(name, accountUser("kube-system", name), [scan])

const waitUntil = (until: Micros): Plan => ({ type: "wait", until, why: "cluster-autoscaler/wait", read: [] })

const reported = (draft: EventDraft): ControllerEvent => ({ component: name, draft })
const podEvent = (pod: Pod, reason: string, message: string): ControllerEvent =>
  reported({ involved: involving({ apiVersion: "v1", kind: "Pod" }, pod.metadata), type: "Normal", reason, message })

const instancePath = (group: NodeGroup, instance: string): string =>
  `${cloudPath(nodeGroupCollection, group.name)}/${instance}`

/** The next scan sees the result. */
const changeInstance = (method: "PUT" | "DELETE", group: NodeGroup, instance: string): Write => {
  const { keep: _, ...write } = callCloud(key, method, instancePath(group, instance))
  return write
}

function decide(groups: readonly NodeGroup[], view: View): Plan {
  const pending = view.list<Pod>("pods").filter(isUnschedulable)
  const up = pending.length > 0 ? planScaleUp(pending, groups, view) : undefined
  if (up && up.launches.length > 0) return scaleUp(up, view)
  const events = (up?.unhelped ?? []).map(({ pod, reasons }) =>
    podEvent(pod, "NotTriggerScaleUp", `pod didn't trigger scale-up: ${reasons}`),
  )
  const plan = scaleDown(groups, view)
  return { ...plan, events: [...events, ...(plan.events ?? [])] }
}

function scaleUp({ launches, helped }: ScaleUp, view: View): Plan {
  const changes = [...new Set(launches.map(({ group }) => group))].map((group) => {
    const size = group.instances.length
    const added = launches.filter((launch) => launch.group === group).length
    return `{${group.name} ${size}->${size + added} (max: ${size + group.unused.length})}`
  })
  const about = { instances: launches.map(({ instance }) => instance).join(", "), pods: listNames(helped) }
  return {
    type: "write",
    writes: launches.map(({ group, instance }) => changeInstance("PUT", group, instance)),
    events: helped.map((pod) => podEvent(pod, "TriggeredScaleUp", `pod triggered scale-up: [${changes.join(" ")}]`)),
    because: { say: "cluster-autoscaler/scale-up", about, read: helped.slice(0, readMax).map(readOf) },
    remember: { [memory.scaledUp]: view.now },
  }
}

/** Removes one node at a time. */
function scaleDown(groups: readonly NodeGroup[], view: View): Plan {
  const members = groups.flatMap((group) =>
    group.instances.flatMap((instance) => {
      const node = view.get<Node>("nodes", instance)
      return node && !isUpcoming(instance, view) ? [{ group, node }] : []
    }),
  )
  const leaving = members.find(({ node }) => taintedAt(node) !== undefined)
  if (leaving) return drain(leaving.group, leaving.node, view)

  const before = view.memory<Readonly<Record<string, Micros>>>(memory.unneeded) ?? {}
  const unneeded = members
    .filter(({ node }) => isUnneeded(node, view))
    .map(({ node }) => ({ node, uid: node.metadata.uid ?? "" }))
    .map((each) => ({ ...each, since: before[each.uid] ?? view.now }))
  const remember = { [memory.unneeded]: Object.fromEntries(unneeded.map(({ uid, since }) => [uid, since])) }
  const [first] = unneeded.toSorted((a, b) => a.since - b.since)
  if (!first) return { ...settled, remember }

  const { unneededMicros, delayAfterAddMicros } = view.config as unknown as Settings
  const due = Math.max(
    first.since + unneededMicros,
    (view.memory<Micros>(memory.scaledUp) ?? view.beganAt) + delayAfterAddMicros,
    view.memory<Micros>(memory.notBefore) ?? 0,
  ) as Micros
  return { ...(due > view.now ? waitUntil(due) : markForRemoval(first.node, view)), remember }
}

const microsPerSecond = seconds(1)

/** The taint's value is the Unix time when the removal began, so a restarted autoscaler can carry on. */
function taintedAt(node: Node): number | undefined {
  const taint = taintsOf(node).find((each) => each.key === toBeDeletedKey)
  return taint && Number(taint.value) * microsPerSecond
}

const evidence = (say: string, node: Node) => ({ say, about: { name: node.metadata.name }, read: [readOf(node)] })

function markForRemoval(node: Node, view: View): Plan {
  const taint = { key: toBeDeletedKey, value: String(Math.floor(view.instant / microsPerSecond)), effect: "NoSchedule" }
  return {
    type: "write",
    writes: [patchNode(node, { taints: [...taintsOf(node), taint] })],
    events: [reported(nodeEvent(node, "Normal", "ScaleDown", "marked the node as toBeDeleted/unschedulable"))],
    because: evidence("cluster-autoscaler/unneeded", node),
  }
}

function drain(group: NodeGroup, node: Node, view: View): Plan {
  const pods = podsToMove(node.metadata.name, view)
  if (pods.length === 0) {
    const writes = [changeInstance("DELETE", group, node.metadata.name)]
    return { type: "write", writes, because: evidence("cluster-autoscaler/terminate", node) }
  }
  const running = pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  if (running.length === 0) return settled
  if (view.instant - (taintedAt(node) ?? 0) > evictionMax)
    return {
      type: "write",
      writes: [patchNode(node, { taints: taintsWithout(node, toBeDeletedKey) })],
      events: [reported(nodeEvent(node, "Warning", "ScaleDownFailed", "failed to drain the node, aborting ScaleDown"))],
      because: evidence("cluster-autoscaler/abort", node),
      remember: { [memory.notBefore]: plus(view.now, delayAfterFailure) },
    }
  return {
    type: "write",
    writes: running.map(evict),
    events: running.map((pod) => podEvent(pod, "ScaleDown", "deleting pod for node scale down")),
    because: evidence("cluster-autoscaler/drain", node),
  }
}

/** A PodDisruptionBudget may refuse it; the next scan tries again. */
const evict = ({ metadata: { name: pod, namespace = "" } }: Pod): Write => ({
  method: "POST",
  path: `/api/v1/namespaces/${namespace}/pods/${pod}/eviction`,
  body: { apiVersion: "policy/v1", kind: "Eviction", metadata: { name: pod, namespace } },
  anyReply: true,
})

import { nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { cloudPath } from "../../cloud/api.ts"
import { instanceNameOf, type Instance } from "../../cloud/instances.ts"
import { readOf, settled, type Controller, type Plan, type Reply, type View } from "../runtime/contract.ts"
import { callCloud, replyFor, replyKey } from "./cloud-calls.ts"
import {
  conditionStatus,
  hasTaint,
  nodeEvent,
  patchNode,
  shutdownTaint,
  taintsOf,
  taintsWithout,
  uninitializedTaint,
  type Node,
} from "./nodes.ts"

/** --node-monitor-period */
const monitorPeriod = seconds(5)

const isReady = (node: Node): boolean => conditionStatus(node, "Ready") === "True"
const needsAttention = (node: Node): boolean => !isReady(node) || hasTaint(node, shutdownTaint.key)

/** Undefined for a Node that is not this cloud's, such as one created by hand. Like Azure and OpenStack, we leave those alone. */
const instanceOf = (node: Node): string | undefined =>
  hasTaint(node, uninitializedTaint.key) ? node.metadata.name : instanceNameOf(node.spec?.providerID ?? "")

/**
 * The cloud node lifecycle controller: asks the cloud about every Node that is not Ready. It deletes the Node if the instance is gone,
 * and taints it while the instance is stopped. Woken by such Nodes; the memory under a Node's key is the time of its next check.
 */
export const cloudNodeLifecycle: Controller = {
  name: "cloud-node-lifecycle",
  account: "node-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["nodes"],
  wakes: ({ key, object, before }) =>
    [object, before].some((node) => node && needsAttention(node as Node)) ? [key] : [],
  reconcile(key, view) {
    const node = view.get<Node>("nodes", key)
    const instance = node && instanceOf(node)
    const remember = { [key]: null, [replyKey(key)]: null }
    if (!node || instance === undefined || !needsAttention(node)) return { ...settled, remember }
    if (isReady(node)) {
      const writes = [patchNode(node, { taints: taintsWithout(node, shutdownTaint.key) })]
      return { type: "write", writes, because: evidence("cloud-node-lifecycle/running", node), remember }
    }
    const reply = replyFor(key, view)
    if (reply) return { ...(react(node, reply) ?? { ...settled, wake: [key] }), remember }
    return checkWhenDue(node, instance, view)
  },
}

const evidence = (say: string, node: Node) => ({
  say,
  about: { name: node.metadata.name },
  read: [readOf(node)],
})

function checkWhenDue(node: Node, instance: string, view: View): Plan {
  const key = node.metadata.name
  const due = view.memory<Micros>(key) ?? nextOnGrid(view.beganAt, monitorPeriod, view.now)
  if (due > view.now)
    return {
      type: "wait",
      until: due,
      why: "cloud-node-lifecycle/wait",
      read: [readOf(node)],
      remember: { [key]: due },
    }
  const writes = [callCloud(key, "GET", cloudPath("instances", instance))]
  return { type: "write", writes, because: evidence("cloud-node-lifecycle/check", node) }
}

/** An error says nothing about the instance, so it changes nothing. */
function react(node: Node, { status, body }: Reply): Plan | undefined {
  const { name } = node.metadata
  if (status === 404) {
    const message = `Deleting node ${name} because it does not exist in the cloud provider`
    return {
      type: "write",
      writes: [{ method: "DELETE", path: `/api/v1/nodes/${name}`, sees: { source: "nodes", key: name } }],
      events: [
        { component: "cloud-node-lifecycle-controller", draft: nodeEvent(node, "Normal", "DeletingNode", message) },
      ],
      because: evidence("cloud-node-lifecycle/gone", node),
    }
  }
  const isStopped = status === 200 && (body as Instance).state === "stopped"
  if (!isStopped || hasTaint(node, shutdownTaint.key)) return undefined
  const writes = [patchNode(node, { taints: [...taintsOf(node), shutdownTaint] })]
  return { type: "write", writes, because: evidence("cloud-node-lifecycle/stopped", node) }
}

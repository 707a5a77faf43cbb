import { millis, seconds } from "../../../core/base/time.ts"
import { cloudPath } from "../../cloud/api.ts"
import type { Instance } from "../../cloud/instances.ts"
import { readOf, settled, type Controller, type Plan } from "../runtime/contract.ts"
import { backingOff, callCloud, forgetCalls, replyFor, retryLater, type Backoff } from "./cloud-calls.ts"
import { hasTaint, nodeEvent, patchNode, taintsWithout, uninitializedTaint, type Node } from "./nodes.ts"

/** client-go's default back-off for a work queue. */
const backoff: Backoff = { first: millis(5), max: seconds(1_000) }

/**
 * The cloud node controller: gives a new Node its provider ID and the labels of its instance, and removes the uninitialized taint.
 * Woken by Nodes with that taint. Unlike the real one, it leaves the Node's addresses to the kubelet.
 */
export const cloudNode: Controller = {
  name: "cloud-node",
  account: "node-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["nodes"],
  wakes: ({ key, object, before }) =>
    [object, before].some((node) => node && hasTaint(node as Node, uninitializedTaint.key)) ? [key] : [],
  reconcile(key, view) {
    const node = view.get<Node>("nodes", key)
    if (!node || !hasTaint(node, uninitializedTaint.key)) return { ...settled, remember: forgetCalls(key) }
    const reply = replyFor(key, view)
    if (reply?.status === 200) return initialize(node, reply.body as Instance)
    if (reply) return retryLater(key, view, backoff, [node])
    return (
      backingOff(key, view, [node]) ?? {
        type: "write",
        writes: [callCloud(key, "GET", cloudPath("instances", key))],
        because: { say: "cloud-node/look-up", about: { name: key }, read: [readOf(node)] },
      }
    )
  },
}

function initialize(node: Node, { name, providerID, type, region, zone }: Instance): Plan {
  const labels = {
    "beta.kubernetes.io/instance-type": type,
    "node.kubernetes.io/instance-type": type,
    "topology.kubernetes.io/region": region,
    "topology.kubernetes.io/zone": zone,
  }
  const spec = { providerID: node.spec?.providerID || providerID, taints: taintsWithout(node, uninitializedTaint.key) }
  return {
    type: "write",
    writes: [patchNode(node, spec, labels)],
    events: [
      { component: "cloud-node-controller", draft: nodeEvent(node, "Normal", "Synced", "Node synced successfully") },
    ],
    because: { say: "cloud-node/initialize", about: { name, zone, type }, read: [readOf(node)] },
  }
}

import { plugin, reject } from "../framework.ts"
import { hostPorts, podInfo, portsConflict, type HostPort } from "../node-info.ts"

const name = "NodePorts"
const rejection = reject(name, "Unschedulable", "node(s) didn't have free ports for the requested pod ports")

/**
 * Prevents host port conflicts on a node. A rejected Pod is requeued when a node is added, or a bound Pod with a
 * conflicting port is deleted.
 */
export const nodePorts = plugin<readonly HostPort[]>({
  name,
  preFilter(pod) {
    const { ports } = podInfo(pod)
    return ports.length > 0 ? { type: "go", state: ports } : { type: "skip" }
  },
  filter: (_pod, node, requested) => (collide(requested, node.ports) ? rejection : undefined),
  wokenBy: [
    {
      on: "pods",
      actions: ["delete"],
      helps: (pod, before) =>
        Boolean(before?.spec.nodeName) && collide(hostPorts(pod), before ? hostPorts(before) : []),
    },
    { on: "nodes", actions: ["add"] },
  ],
})

const collide = (requested: readonly HostPort[], taken: readonly HostPort[]): boolean =>
  taken.length > 0 && requested.some((port) => taken.some((other) => portsConflict(port, other)))

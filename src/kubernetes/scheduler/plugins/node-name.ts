import { plugin, reject } from "../framework.ts"

const name = "NodeName"
const rejection = reject(name, "UnschedulableAndUnresolvable", "node(s) didn't match the requested node name")

/** Restricts a Pod with `nodeName` to that node. A rejected Pod is requeued when a node is added. */
export const nodeName = plugin({
  name,
  filter: ({ spec }, node) => (spec.nodeName && spec.nodeName !== node.name ? rejection : undefined),
  wokenBy: [{ on: "nodes", actions: ["add"] }],
})

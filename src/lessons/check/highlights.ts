import type { HeadlessCluster } from "../../cluster/headless-cluster.ts"

/** Whether a name in `focus` or `spotlight` currently matches something in the cluster. */
export function isInCluster(cluster: HeadlessCluster, key: string): boolean {
  const [first = "", ...rest] = key.split("/")
  if (key === "nodes" || key === "services" || (rest.length <= 1 && cluster.has(first, rest[0]))) return true
  const [name = "", namespace = ""] = rest.toReversed()
  const found = cluster.evaluate(`exists(${[first, name, namespace].map((each) => JSON.stringify(each)).join(", ")})`)
  return "value" in found && found.value === true
}

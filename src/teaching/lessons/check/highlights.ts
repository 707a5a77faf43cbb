import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"

/** Whether a name in `focus`, a spotlight or a callout currently matches something in the cluster. */
export function isInCluster(cluster: HeadlessCluster, key: string): boolean {
  const [first = "", ...rest] = key.split("/")
  if (key === "nodes" || key === "services" || (rest.length <= 1 && cluster.has(first, rest[0]))) return true
  const [name = "", namespace = ""] = rest.toReversed()
  const quoted = [first, name, namespace].map((each) => JSON.stringify(each))
  // A plural alone stands for all objects of its kind.
  const found = cluster.evaluate(
    rest.length === 0 ? `objects(${quoted[0]}, '', '*').size() > 0` : `exists(${quoted.join(", ")})`,
  )
  return "value" in found && found.value === true
}

import type { HeadlessCluster } from "../../cluster/headless-cluster.ts"

/** Whether a name in `focus` or `spotlight` currently matches something in the cluster. */
export function isInCluster(stage: HeadlessCluster, key: string): boolean {
  const [first = "", ...rest] = key.split("/")
  if (key === "nodes" || key === "services" || (rest.length <= 1 && stage.has(first, rest[0]))) return true
  const [name = "", namespace = ""] = rest.toReversed()
  const found = stage.evaluate(`exists(${[first, name, namespace].map((each) => JSON.stringify(each)).join(", ")})`)
  return "value" in found && found.value === true
}

import { numberAt, textAt } from "../../core/base/json-path.ts"
import type { ObjectTracker } from "./object-changes.ts"

const podOwners = /^(replicasets|statefulsets|replicationcontrollers)\//

/** How many Pods the replicated workloads of the visible namespaces ask for. */
export function desiredPods({ all }: ObjectTracker, hiddenNamespaces: readonly string[]): number {
  let total = 0
  for (const [key, object] of all) {
    if (!podOwners.test(key) || hiddenNamespaces.includes(textAt(object, "metadata", "namespace"))) continue
    total += numberAt(object, "spec", "replicas")
  }
  return total
}

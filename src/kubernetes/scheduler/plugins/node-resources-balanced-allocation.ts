import { plugin, scoreMax, type Plugin } from "../framework.ts"
import { podInfo } from "../node-info.ts"
import { allocationOf, balance, defaultStrategy, requestsFor, type WeightedResource } from "../resource-scores.ts"

/**
 * Prefers nodes on which the Pod would even out the requested shares of the resources (CPU and memory by default). The
 * score, from 50 to 100, reflects the change in balance. Pods that request none of these resources are skipped.
 */
export function balancedAllocation({
  resources = defaultStrategy.resources,
}: { readonly resources?: readonly WeightedResource[] } = {}): Plugin {
  return plugin<undefined, readonly number[]>({
    name: "NodeResourcesBalancedAllocation",
    preScore(pod) {
      const requests = requestsFor(podInfo(pod).requests, resources)
      return requests.every((amount) => amount === 0) ? "skip" : { state: requests }
    },
    score(_pod, node, requests) {
      const allocations = allocationOf(node, requests, resources, node.requested)
      return (
        scoreMax / 2 +
        Math.trunc((scoreMax / 2 + balance(allocations, "withPod") - balance(allocations, "without")) / 2)
      )
    },
  }) as Plugin
}

import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { amountsOf, podRequests } from "../../../core/api/rules/pod-requests.ts"
import { cached } from "../server-calls.ts"
import { registryRoot } from "../resources.ts"
import { isPodWrite, refuse, type AdmissionPlugin } from "./plugin.ts"

/** Rejects a resize that requests more than the Pod's node has. */
export const podResizeValidator: AdmissionPlugin = {
  name: "PodResizeValidator",
  handles: (attributes) => attributes.operation === "UPDATE" && isPodWrite(attributes, "resize"),
  *validate(attributes) {
    const pod = attributes.object as Pod
    const { nodeName } = pod.spec
    if (!nodeName || pod.metadata.generation === attributes.old?.metadata.generation) return undefined
    const node = (yield* cached(`${registryRoot}nodes/${nodeName}`)) as Node | undefined
    if (!node) return refuse(attributes, `node "${nodeName}" not found`)
    const [requests, allocatable] = [podRequests(pod), amountsOf(node.status?.allocatable)]
    const shortages = ["cpu", "memory"]
      .filter((name) => (requests[name] ?? 0) > (allocatable[name] ?? 0))
      .map((name) => `${name}, requested: ${requests[name]}, allocatable: ${allocatable[name] ?? 0}`)
    if (shortages.length === 0) return undefined
    return refuse(attributes, `node didn't have enough allocatable resources: ${shortages.join("; ")}`)
  },
}

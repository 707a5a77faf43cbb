import { mirrorAnnotation } from "../../../core/api/kinds/core/pod/annotations.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { duration } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { seconds } from "../../../core/base/time.ts"
import type { PodCommandFault } from "./fault.ts"

const settings = record({ gracePeriod: optional(described("The grace period of the deletion. Default: 0s", duration)) })

/** Deletes Pods, by default without a grace period. Their controller, if they have one, creates new ones. */
export const podKill: PodCommandFault<Shaped<typeof settings>> = {
  hits: "pods",
  once: true,
  settings,
  cannot: (pod) =>
    textAt(pod, "metadata", "annotations", mirrorAnnotation) === ""
      ? undefined
      : "is a static Pod, which the API cannot stop: use ContainerKill",
  command(namespace, pods, { gracePeriod = 0 }) {
    const grace = `--grace-period=${Math.ceil(gracePeriod / seconds(1))}${gracePeriod === 0 ? " --force" : ""}`
    return `kubectl delete pod ${pods.join(" ")} -n ${namespace} ${grace} --wait=false`
  },
}

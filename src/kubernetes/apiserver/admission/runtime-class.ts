import type { IRuntimeClass } from "kubernetes-models/node.k8s.io/v1"
import { draftOf } from "../../../core/api/draft.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Served, Status } from "../../../core/api/meta.ts"
import { isFailure } from "../../../core/api/status.ts"
import { equalJson } from "../../../core/base/json.ts"
import type { RequestFlow } from "../server-calls.ts"
import { lookUp } from "../lookup.ts"
import { registryRoot } from "../resources.ts"
import { isPodWrite, refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

type RuntimeClass = Served<IRuntimeClass>

const overheadMismatch = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"

/**
 * Gives a Pod the overhead, node selector and tolerations of its RuntimeClass, which must exist.
 * https://kubernetes.io/docs/concepts/containers/runtime-class/
 */
export const runtimeClass: AdmissionPlugin = {
  name: "RuntimeClass",
  handles(attributes) {
    if (attributes.operation !== "CREATE" || !isPodWrite(attributes)) return false
    const { runtimeClassName, overhead } = (attributes.object as Pod).spec
    return runtimeClassName !== undefined || overhead !== undefined
  },
  *mutate(attributes) {
    const found = yield* classOf(attributes)
    if (!found || isFailure(found)) return found
    const { spec } = attributes.object as Pod
    const { overhead, scheduling: { nodeSelector = {}, tolerations = [] } = {} } = draftOf(found)
    if (overhead?.podFixed) spec.overhead ??= overhead.podFixed
    for (const [key, value] of Object.entries(nodeSelector)) {
      const own = spec.nodeSelector?.[key] ?? value
      if (own !== value)
        return refuse(
          attributes,
          `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${own}`,
        )
      spec.nodeSelector = { ...spec.nodeSelector, [key]: value }
    }
    for (const toleration of tolerations)
      if (!spec.tolerations?.some((own) => equalJson(own, toleration)))
        spec.tolerations = [...(spec.tolerations ?? []), toleration]
    return undefined
  },
  *validate(attributes) {
    const found = yield* classOf(attributes)
    if (isFailure(found)) return found
    const { overhead } = (attributes.object as Pod).spec
    if (found?.overhead)
      return equalJson(overhead ?? {}, found.overhead.podFixed ?? {}) ? undefined : refuse(attributes, overheadMismatch)
    return (
      overhead &&
      refuse(attributes, "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead")
    )
  },
}

function* classOf(attributes: Attributes): RequestFlow<RuntimeClass | Status | undefined> {
  const name = (attributes.object as Pod).spec.runtimeClassName
  if (name === undefined) return undefined
  const found = yield* lookUp(`${registryRoot}runtimeclasses/${name}`)
  return (
    (found as RuntimeClass | Status | undefined) ??
    refuse(attributes, `pod rejected: RuntimeClass ${goQuote(name)} not found`)
  )
}

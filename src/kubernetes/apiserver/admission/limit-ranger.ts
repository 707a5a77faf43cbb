import { limitRangeRules } from "../../../core/api/rules/limit-ranges.ts"
import { limitRangerAnnotation } from "../../../core/api/kinds/core/pod/annotations.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { cachedList, type RequestFlow } from "../server-calls.ts"
import { registryRoot } from "../resources.ts"
import { isPodWrite, refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

/**
 * Enforces a namespace's LimitRanges on Pods and claims, and applies their defaults to containers.
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#limitranger
 */
export const limitRanger: AdmissionPlugin = {
  name: "LimitRanger",
  changed: ({ object }) => object.metadata.annotations?.[limitRangerAnnotation] !== undefined,
  handles(attributes) {
    const { operation, resource, subresource, old } = attributes
    if (operation === "DELETE" || old?.metadata.deletionTimestamp) return false
    // A Pod's resources can change only through the resize subresource.
    return (
      isPodWrite(attributes, operation === "CREATE" ? "" : "resize") ||
      (resource.prefix === `${registryRoot}persistentvolumeclaims/` && subresource === "")
    )
  },
  *mutate(attributes) {
    if (attributes.resource.kind.kind === "Pod")
      for (const range of yield* rangesFor(attributes)) limitRangeRules.applyDefaults(range, attributes.object as Pod)
    return undefined
  },
  *validate(attributes) {
    for (const range of yield* rangesFor(attributes)) {
      const why = limitRangeRules.violation(range, attributes.object)
      if (why !== undefined) return refuse(attributes, why)
    }
    return undefined
  },
}

function* rangesFor({ namespace }: Attributes): RequestFlow<readonly ApiObject[]> {
  return (yield* cachedList(`${registryRoot}limitranges/${namespace}/`)).objects
}

import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { cached } from "../server-calls.ts"
import { registryRoot } from "../resources.ts"
import { isPodWrite, type AdmissionPlugin } from "./plugin.ts"

interface Binding extends ApiObject {
  readonly target?: { readonly name?: string }
}

const copied = ["topology.kubernetes.io/zone", "topology.kubernetes.io/region"]

/**
 * Copies a node's topology labels to a Pod, overwriting existing values. This happens on binding, or on creation if
 * nodeName is set.
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#podtopologylabels
 */
export const podTopologyLabels: AdmissionPlugin = {
  name: "PodTopologyLabels",
  handles: (attributes) =>
    attributes.operation === "CREATE" &&
    (isPodWrite(attributes, "binding") ||
      (isPodWrite(attributes) && Boolean((attributes.object as Pod).spec.nodeName))),
  *mutate({ object, subresource }) {
    const node = subresource === "binding" ? (object as Binding).target?.name : (object as Pod).spec.nodeName
    const labels = (yield* cached(`${registryRoot}nodes/${node ?? ""}`))?.metadata.labels ?? {}
    const own = Object.fromEntries(copied.flatMap((key) => (labels[key] === undefined ? [] : [[key, labels[key]]])))
    if (Object.keys(own).length > 0) object.metadata.labels = { ...object.metadata.labels, ...own }
    return undefined
  },
}

import { requestedSize, type Claim, type StorageClass } from "../../../core/api/rules/volume-matching.ts"
import { compareQuantity } from "../../../core/base/quantity.ts"
import { cached } from "../server-calls.ts"
import { registryRoot } from "../resources.ts"
import { refuse, type AdmissionPlugin } from "./plugin.ts"
import { storageClassOf } from "../../../core/api/kinds/core/volume-columns.ts"

/** A claim may grow only if its class allows volume expansion. */
export const claimResize: AdmissionPlugin = {
  name: "PersistentVolumeClaimResize",
  handles: ({ operation, resource, subresource }) =>
    operation === "UPDATE" && resource.prefix === `${registryRoot}persistentvolumeclaims/` && subresource === "",
  *validate(attributes) {
    const claim: Claim = attributes.object
    const old: Claim | undefined = attributes.old
    if (!old || compareQuantity(requestedSize(claim), requestedSize(old)) <= 0) return undefined
    if (old.status?.phase !== "Bound") return refuse(attributes, "Only bound persistent volume claims can be expanded")
    const key = `${registryRoot}storageclasses/${storageClassOf(claim)}`
    if (((yield* cached(key)) as StorageClass | undefined)?.allowVolumeExpansion) return undefined
    return refuse(
      attributes,
      "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize",
    )
  },
}

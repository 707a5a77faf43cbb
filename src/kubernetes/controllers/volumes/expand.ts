import { requestedSize, type Claim, type Volume } from "../../../core/api/rules/volume-matching.ts"
import { compareQuantity } from "../../../core/base/quantity.ts"
import { settled, type Controller } from "../runtime/contract.ts"
import { eventsOf } from "./writes.ts"

const event = eventsOf("volume_expand")

/** Expands nothing itself. It only reports that a claim is waiting for its driver's resizer. */
export const volumeExpander: Controller = {
  name: "persistentvolume-expander",
  account: "expand-controller",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["persistentVolumeClaims", "persistentVolumes"],
  wakes({ source, key, object, before }) {
    const isUpdate = source === "persistentVolumeClaims" && object && before
    return isUpdate && compareQuantity(requestedSize(object), requestedSize(before)) > 0 ? [key] : []
  },
  reconcile(key, view) {
    const claim = view.get<Claim>("persistentVolumeClaims", key)
    if (!claim || !view.get<Volume>("persistentVolumes", claim.spec?.volumeName ?? "")) return settled
    const message = "waiting for an external controller to expand this PVC"
    return { type: "settled", events: [event(claim, "Normal", "ExternalExpanding", message)] }
  },
}

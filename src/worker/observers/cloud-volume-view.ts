import { formatQuantity, quantityOf } from "../../core/base/quantity.ts"
import { listVolumes } from "../../kubernetes/cloud/volumes.ts"
import type { Host } from "../../core/sim/host.ts"
import type { CloudVolumeView } from "../protocol/protocol.ts"

/** The disks and file shares of the cloud's host. */
export const viewCloudVolumes = ({ disk: { view } }: Host): readonly CloudVolumeView[] =>
  listVolumes({ entries: (from, below) => view.entries(from, below) }).map((volume) => ({
    id: volume.id,
    size: formatQuantity(quantityOf(volume.sizeBytes, "BinarySI")),
    zone: volume.zone ?? "",
    attachedTo: volume.attachedTo ?? "",
  }))

import type { VolumeNotice } from "../../net/storage-network.ts"
import type { Program } from "../../../core/sim/types.ts"
import { applyEntry, isLive, recordMount, remoteMounts } from "./remote-volumes.ts"

/**
 * Simulates the disk and NFS drivers in a node's kernel, so mounted volumes keep working without the CSI driver's Pod.
 */
export const volumeIo: Program = {
  name: "volume-io",
  start: () => ({}),
  handle(_state, body, context) {
    const { disk } = context
    const notice = body as VolumeNotice
    for (const [directory, mount] of remoteMounts(disk)) {
      if (mount.volume !== notice.volume || mount.session !== notice.session || !isLive(context, mount)) continue
      if (notice.type === "volume-io/changed") applyEntry(disk, directory, notice.key, notice.value)
      else if (notice.type === "volume-io/resized")
        recordMount(disk, directory, { ...mount, sizeBytes: notice.sizeBytes })
      else recordMount(disk, directory, { ...mount, revoked: true })
    }
  },
}

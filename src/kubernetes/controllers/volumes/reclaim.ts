// Reclaims a released volume. Upstream: reclaimVolume.
import { goQuote } from "../../../core/api/go-text.ts"
import { provisionedByAnnotation } from "../../../core/api/rules/csi.ts"
import type { Volume } from "../../../core/api/rules/volume-matching.ts"
import { readOf, settled, type Plan } from "../runtime/contract.ts"
import { deletion, eventsOf, pathOf } from "./writes.ts"
import type { Json } from "../../../core/base/json.ts"

const event = eventsOf("persistentvolume-controller")

/** Retain needs nothing, and an external provisioner deletes its own volumes. Kubernetes itself can delete only a hostPath in /tmp. */
export function reclaim(volume: Volume): Plan {
  const { name, annotations } = volume.metadata
  const { persistentVolumeReclaimPolicy, csi, hostPath } = volume.spec ?? {}
  const isExternal = csi !== undefined || annotations?.[provisionedByAnnotation]?.startsWith("kubernetes.io/") === false
  if (persistentVolumeReclaimPolicy !== "Delete" || isExternal || volume.metadata.deletionTimestamp) return settled
  const read = [readOf(volume)]
  // The real controller removes the directory inside its own container, so the files stay on the node there too.
  if (hostPath && /\/tmp\/.+/.test(hostPath.path))
    return {
      type: "write",
      writes: [deletion("persistentVolumes", volume)],
      because: { say: "storage/reclaimed", about: { volume: name }, read },
    }
  if (volume.status?.phase === "Failed") return settled
  const message = hostPath
    ? `host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`
    : `error getting deleter volume plugin for volume ${goQuote(name)}: no deletable volume plugin matched`
  const body = { ...volume, status: { phase: "Failed", message } } as unknown as Json
  const path = pathOf("persistentVolumes", volume, "status")
  return {
    type: "write",
    writes: [{ method: "PUT", path, body, sees: { source: "persistentVolumes", key: name } }],
    because: { say: "storage/reclaim-failed", about: { volume: name }, read },
    events: [event(volume, "Warning", "VolumeFailedDelete", message)],
  }
}

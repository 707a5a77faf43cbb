// Expands the volume of a claim whose request exceeds its capacity. Upstream: external-resizer.
import { goQuote } from "../../../core/api/go-text.ts"
import { diskDriver, isCloudDriver } from "../../../core/api/rules/csi.ts"
import { requestedSize, type Claim, type Volume } from "../../../core/api/rules/volume-matching.ts"
import { formatTime } from "../../../core/base/instant.ts"
import { compareQuantity, wholeValue } from "../../../core/base/quantity.ts"
import { readOf, type Controller, type Plan, type View, type Write } from "../runtime/contract.ts"
import { eventsOf, mergePatch } from "../volumes/writes.ts"
import { advance, finished, sidecar, sizeText, volumeRequest } from "./calls.ts"

const inProgress = "ControllerResizeInProgress"
const pendingMessage = "Waiting for user to (re-)start a pod to finish file system resize of volume on node."

export const csiResizer: Controller = {
  ...sidecar,
  name: "csi-resizer",
  watches: ["persistentVolumeClaims", "persistentVolumes"],
  wakes: ({ source, key }) => (source === "persistentVolumeClaims" ? [key] : []),
  reconcile: resize,
}

function resize(key: string, view: View): Plan {
  const claim = view.get<Claim>("persistentVolumeClaims", key)
  const volume = view.get<Volume>("persistentVolumes", claim?.spec?.volumeName ?? "")
  const csi = volume?.spec?.csi
  if (claim?.status?.phase !== "Bound" || !volume || !csi || !isCloudDriver(csi.driver)) return finished(key)
  const desired = requestedSize(claim)
  const { capacity, allocatedResources, allocatedResourceStatuses } = claim.status
  const step = allocatedResourceStatuses?.storage
  const isLargeEnough = (size = "0"): boolean => compareQuantity(size, desired) >= 0
  const waitsForNode = step === "NodeResizePending" && isLargeEnough(volume.spec?.capacity?.storage)
  if ((isLargeEnough(capacity?.storage) && step !== inProgress) || waitsForNode) return finished(key)
  const { name } = volume.metadata
  const event = eventsOf(`external-resizer ${csi.driver}`)
  const evidence = { about: { claim: claim.metadata.name, volume: name, size: desired }, read: [readOf(claim)] }
  const setStatus = (status: object): Write => mergePatch("persistentVolumeClaims", claim, { status }, "status")
  const condition = { status: "True", lastTransitionTime: formatTime(view.instant) }
  if (step !== inProgress || allocatedResources?.storage !== desired) {
    const resizing = setStatus({
      allocatedResources: { storage: desired },
      allocatedResourceStatuses: { storage: inProgress },
      conditions: [{ type: "Resizing", ...condition }],
    })
    const events = [event(claim, "Normal", "Resizing", `External resizer is resizing volume ${name}`)]
    return { type: "write", writes: [resizing], events, because: { say: "storage/resize", ...evidence } }
  }
  const succeeded = (storage: string): Plan => {
    // The kubelet finishes the expansion of a disk by growing its file system.
    const isDisk = csi.driver === diskDriver
    const status = isDisk
      ? {
          allocatedResourceStatuses: { storage: "NodeResizePending" },
          conditions: [{ type: "FileSystemResizePending", message: pendingMessage, ...condition }],
        }
      : { allocatedResourceStatuses: null, conditions: null, capacity: { storage } }
    return {
      type: "write",
      writes: [mergePatch("persistentVolumes", volume, { spec: { capacity: { storage } } })],
      afterwards: setStatus(status),
      because: { say: "storage/resized", ...evidence },
      events: [
        isDisk
          ? event(claim, "Normal", "FileSystemResizeRequired", "Require file system resize of volume on node")
          : event(claim, "Normal", "VolumeResizeSuccessful", "Resize volume succeeded"),
      ],
    }
  }
  return advance(
    key,
    {
      id: `${name} ${desired}`,
      request: volumeRequest("POST", `${encodeURIComponent(csi.volumeHandle)}/resize`, {
        sizeBytes: wholeValue(desired),
      }),
      because: { say: "storage/resize", ...evidence },
      succeeded: ({ sizeBytes }) => succeeded(sizeText(sizeBytes)),
      failed(error) {
        const message = `resize volume ${goQuote(name)} by resizer ${goQuote(csi.driver)} failed: ${error}`
        return { events: [event(claim, "Warning", "VolumeResizeFailed", message)] }
      },
    },
    view,
  )
}

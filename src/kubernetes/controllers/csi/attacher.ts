// Attaches and detaches disks according to VolumeAttachments. Upstream: external-attacher.
import { goQuote } from "../../../core/api/go-text.ts"
import { diskDriver, driverOn, type CsiNode, type VolumeAttachment } from "../../../core/api/rules/csi.ts"
import type { Volume } from "../../../core/api/rules/volume-matching.ts"
import { formatTime } from "../../../core/base/instant.ts"
import { readOf, settled, type Controller, type Plan, type View, type Write } from "../runtime/contract.ts"
import { hasFinalizer, mergePatch, setFinalizer } from "../volumes/writes.ts"
import { advance, finished, sidecar, volumeRequest } from "./calls.ts"

const volumePrefix = "volume/"
/** Keeps a VolumeAttachment and its PersistentVolume until the disk is detached. */
const finalizer = `external-attacher/${diskDriver.replaceAll(".", "-")}`

export const csiAttacher: Controller = {
  ...sidecar,
  name: "csi-attacher",
  watches: ["volumeAttachments", "persistentVolumes", "csiNodes"],
  wakes({ source, key, object, before }) {
    if (source === "csiNodes") return []
    if (source === "persistentVolumes") return object?.metadata.deletionTimestamp ? [volumePrefix + key] : []
    return object ? [key] : [key, volumePrefix + (before as VolumeAttachment).spec.source.persistentVolumeName]
  },
  reconcile: (key, view) =>
    key.startsWith(volumePrefix) ? releaseVolume(key.slice(volumePrefix.length), view) : syncAttachment(key, view),
}

function syncAttachment(key: string, view: View): Plan {
  const attachment = view.get<VolumeAttachment>("volumeAttachments", key)
  if (attachment?.spec.attacher !== diskDriver) return finished(key)
  const { metadata, spec, status } = attachment
  const isDetaching = metadata.deletionTimestamp !== undefined
  if (isDetaching ? !hasFinalizer(attachment, finalizer) : status?.attached) return finished(key)
  const volumeName = spec.source.persistentVolumeName ?? ""
  const volume = view.get<Volume>("persistentVolumes", volumeName)
  const evidence = { about: { volume: volumeName, node: spec.nodeName }, read: [readOf(attachment)] }
  const protections = isDetaching ? [] : missingFinalizers(attachment, volume)
  if (protections.length > 0)
    return { type: "write", writes: protections, because: { say: "storage/attach-finalizer", ...evidence } }
  const action = isDetaching ? "detach" : "attach"
  const setStatus = (fields: object): Write => mergePatch("volumeAttachments", attachment, { status: fields }, "status")
  return advance(
    key,
    {
      id: `${action} ${metadata.uid}`,
      request: requestFor(action, attachment, volume, view),
      because: { say: isDetaching ? "storage/detach-disk" : "storage/attach-disk", ...evidence },
      succeeded: () => ({
        type: "write",
        writes: [
          isDetaching
            ? setFinalizer("volumeAttachments", attachment, finalizer, false)
            : setStatus({ attached: true, attachError: null }),
        ],
        because: { say: isDetaching ? "storage/detached" : "storage/attached", ...evidence },
      }),
      failed: (message) => ({ write: setStatus({ [`${action}Error`]: { time: formatTime(view.instant), message } }) }),
    },
    view,
  )
}

function missingFinalizers(attachment: VolumeAttachment, volume: Volume | undefined): readonly Write[] {
  const needsVolume = volume && !volume.metadata.deletionTimestamp && !hasFinalizer(volume, finalizer)
  return [
    ...(needsVolume ? [setFinalizer("persistentVolumes", volume, finalizer, true)] : []),
    ...(hasFinalizer(attachment, finalizer) ? [] : [setFinalizer("volumeAttachments", attachment, finalizer, true)]),
  ]
}

function requestFor(
  action: string,
  { spec }: VolumeAttachment,
  volume: Volume | undefined,
  view: View,
): Write | string {
  const name = goQuote(spec.source.persistentVolumeName ?? "")
  const handle = volume?.spec?.csi?.volumeHandle
  if (!volume) return `persistentvolume ${name} not found`
  if (handle === undefined) return "pv contained non-csi source that was not migrated"
  if (action === "attach" && volume.metadata.deletionTimestamp) return `PersistentVolume ${name} is marked for deletion`
  if (action === "attach" && !driverOn(view.get<CsiNode>("csiNodes", spec.nodeName), diskDriver))
    return `CSINode ${spec.nodeName} does not contain driver ${diskDriver}`
  return volumeRequest("POST", `${encodeURIComponent(handle)}/${action}`, { instance: spec.nodeName })
}

function releaseVolume(name: string, view: View): Plan {
  const volume = view.get<Volume>("persistentVolumes", name)
  const attachments = view.list<VolumeAttachment>("volumeAttachments")
  if (!volume?.metadata.deletionTimestamp || !hasFinalizer(volume, finalizer)) return settled
  if (attachments.some(({ spec }) => spec.source.persistentVolumeName === name)) return settled
  return {
    type: "write",
    writes: [setFinalizer("persistentVolumes", volume, finalizer, false)],
    because: { say: "storage/unused", about: { name }, read: [readOf(volume)] },
  }
}

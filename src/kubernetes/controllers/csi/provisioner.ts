// Creates a volume for each claim of the driver's classes, and deletes released ones. Upstream: external-provisioner.
import { goQuote } from "../../../core/api/go-text.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import { storageClassOf } from "../../../core/api/kinds/core/volume-columns.ts"
import { collectionPath } from "../../../core/api/path.ts"
import {
  allowsManyNodes,
  diskDriver,
  driverOn,
  isCloudDriver,
  provisionedByAnnotation,
  provisionerAnnotation,
  selectedNodeAnnotation,
  selectedNodeOf,
  zoneLabel,
  type CsiNode,
  type VolumeAttachment,
} from "../../../core/api/rules/csi.ts"
import {
  allowsTopology,
  requestedSize,
  waitsForConsumer,
  type Claim,
  type StorageClass,
  type Volume,
} from "../../../core/api/rules/volume-matching.ts"
import { fingerprint, hashString } from "../../../core/base/hash.ts"
import type { Json } from "../../../core/base/json.ts"
import { wholeValue } from "../../../core/base/quantity.ts"
import type { CloudVolume } from "../../cloud/volumes.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { readOf, sources, type Controller, type Plan, type View, type Write } from "../runtime/contract.ts"
import { deletion, eventsOf, hasFinalizer, mergePatch, setFinalizer } from "../volumes/writes.ts"
import { advance, finished, rpcError, sidecar, sizeText, volumeRequest } from "./calls.ts"

const claimPrefix = "claim/"
const volumePrefix = "volume/"
/** Keeps a PersistentVolume until its storage is deleted, whichever of volume and claim is deleted first. */
const finalizer = "external-provisioner.volume.kubernetes.io/finalizer"

export const csiProvisioner: Controller = {
  ...sidecar,
  name: "csi-provisioner",
  watches: ["persistentVolumeClaims", "persistentVolumes", "storageClasses", "nodes", "csiNodes", "volumeAttachments"],
  wakes({ source, key, object, before }, view) {
    if (source === "persistentVolumeClaims") return [claimPrefix + key]
    if (source === "persistentVolumes") return [volumePrefix + key]
    if (source === "storageClasses")
      return view
        .list("persistentVolumeClaims")
        .map(({ metadata }) => `${claimPrefix}${metadata.namespace}/${metadata.name}`)
    const isDetached = source === "volumeAttachments" && !object
    return isDetached ? [volumePrefix + (before as VolumeAttachment).spec.source.persistentVolumeName] : []
  },
  reconcile: (key, view) => (key.startsWith(claimPrefix) ? provision(key, view) : reclaim(key, view)),
}

function provision(key: string, view: View): Plan {
  const path = key.slice(claimPrefix.length)
  const claim = view.get<Claim>("persistentVolumeClaims", path)
  const driver = claim?.metadata.annotations?.[provisionerAnnotation] ?? ""
  const storageClass = claim && view.get<StorageClass>("storageClasses", storageClassOf(claim))
  const name = `pvc-${claim?.metadata.uid}`
  if (!claim || !storageClass || !isCloudDriver(driver) || claim.spec?.volumeName) return finished(key)
  const selected = selectedNodeOf(claim)
  if (view.get("persistentVolumes", name) || (waitsForConsumer(storageClass) && !selected)) return finished(key)
  const event = eventsOf(driver)
  const request = createRequest(name, driver, claim, storageClass, view)
  const about = { claim: claim.metadata.name, volume: name, class: storageClass.metadata.name }
  const read = [readOf(claim), readOf(storageClass)]
  // The scheduler chooses again when the annotation is removed.
  const reschedule = mergePatch("persistentVolumeClaims", claim, {
    metadata: { annotations: { [selectedNodeAnnotation]: null } },
  })
  return advance(
    key,
    {
      id: name,
      request: request.ok ? request.value : request.error,
      because: { say: "storage/create-volume", about, read },
      started: [
        event(
          claim,
          "Normal",
          "Provisioning",
          `External provisioner is provisioning volume for claim ${goQuote(path)}`,
        ),
      ],
      succeeded: (created) => ({
        type: "write",
        writes: [
          {
            method: "POST",
            path: collectionPath(sources.persistentVolumes),
            body: persistentVolumeOf(name, driver, created, claim, storageClass) as Json,
            sees: { source: "persistentVolumes", key: name },
          },
        ],
        because: { say: "storage/provisioned", about, read },
        events: [event(claim, "Normal", "ProvisioningSucceeded", `Successfully provisioned volume ${name}`)],
      }),
      failed(error) {
        const message = `failed to provision volume with StorageClass ${goQuote(about.class)}: ${error}`
        const events = [event(claim, "Warning", "ProvisioningFailed", message)]
        return selected && !view.get("nodes", selected) ? { events, write: reschedule } : { events }
      },
    },
    view,
  )
}

function createRequest(name: string, driver: string, claim: Claim, own: StorageClass, view: View): Result<Write> {
  const isDisk = driver === diskDriver
  if (claim.spec?.selector) return refusal("claim Selector is not supported")
  if (claim.spec?.dataSource ?? claim.spec?.dataSourceRef)
    return refusal("Orrery: clones and snapshots are not simulated")
  if (isDisk && allowsManyNodes(claim))
    return refusal(rpcError(400, "a disk attaches to one node: only ReadWriteOnce and ReadWriteOncePod are supported"))
  if (!isDisk && claim.spec?.volumeMode === "Block")
    return refusal(rpcError(400, "a file share cannot be used as a block device"))
  const sizeBytes = wholeValue(requestedSize(claim))
  const id = `${isDisk ? "disk" : "share"}-${fingerprint(name, 1).slice(0, 10)}`
  if (!isDisk) return success(volumeRequest("POST", id, { type: "share", sizeBytes }))
  const zone = zoneFor(claim, own, view)
  return zone.ok
    ? success(volumeRequest("POST", id, { type: "disk", sizeBytes, zone: zone.value }))
    : refusal(`error generating accessibility requirements: ${zone.error}`)
}

/** The zone of the node that the scheduler chose. Without one, any zone where the driver runs and that the class allows. */
function zoneFor(claim: Claim, storageClass: StorageClass, view: View): Result<string> {
  const zoneOf = ({ metadata }: Node): string | undefined =>
    driverOn(view.get<CsiNode>("csiNodes", metadata.name), diskDriver) && metadata.labels?.[zoneLabel]
  const selected = selectedNodeOf(claim)
  if (selected) {
    const node = view.get<Node>("nodes", selected)
    const zone = node && zoneOf(node)
    return zone ? success(zone) : refusal(`no topology key found for node ${selected}`)
  }
  const allowed = view.list<Node>("nodes").filter((node) => allowsTopology(storageClass, node))
  const zones = [...new Set(allowed.flatMap((node) => zoneOf(node) ?? []))].toSorted((a, b) => (a < b ? -1 : 1))
  // The claims of a StatefulSet go to the zones in turn.
  const [, stem = claim.metadata.name, ordinal = "0"] = /^(.*)-(\d{1,9})$/.exec(claim.metadata.name) ?? []
  const zone = zones[((hashString(stem) >>> 0) + Number(ordinal)) % zones.length]
  return zone ? success(zone) : refusal("no available topology found")
}

function persistentVolumeOf(
  name: string,
  driver: string,
  volume: CloudVolume,
  claim: Claim,
  own: StorageClass,
): object {
  const { namespace, uid, resourceVersion } = claim.metadata
  const { reclaimPolicy = "Delete", mountOptions } = own
  const inZone = { matchExpressions: [{ key: zoneLabel, operator: "In", values: [volume.zone] }] }
  return {
    apiVersion: "v1",
    kind: "PersistentVolume",
    metadata: {
      name,
      annotations: { [provisionedByAnnotation]: driver },
      ...(reclaimPolicy === "Delete" ? { finalizers: [finalizer] } : {}),
    },
    spec: {
      accessModes: claim.spec?.accessModes ?? [],
      capacity: { storage: sizeText(volume.sizeBytes) },
      claimRef: { apiVersion: "v1", kind: claim.kind, namespace, name: claim.metadata.name, uid, resourceVersion },
      csi: { driver, volumeHandle: volume.id, ...(volume.zone ? { fsType: "ext4" } : {}) },
      persistentVolumeReclaimPolicy: reclaimPolicy,
      storageClassName: own.metadata.name,
      volumeMode: claim.spec?.volumeMode ?? "Filesystem",
      ...(mountOptions ? { mountOptions } : {}),
      ...(volume.zone ? { nodeAffinity: { required: { nodeSelectorTerms: [inZone] } } } : {}),
    },
  }
}

function reclaim(key: string, view: View): Plan {
  const volume = view.get<Volume>("persistentVolumes", key.slice(volumePrefix.length))
  const csi = volume?.spec?.csi
  if (!volume || !csi || !isCloudDriver(csi.driver)) return finished(key)
  const { name, deletionTimestamp } = volume.metadata
  const evidence = { about: { volume: name }, read: [readOf(volume)] }
  const phase = volume.status?.phase
  const deletes = volume.spec?.persistentVolumeReclaimPolicy === "Delete"
  const isHeld = hasFinalizer(volume, finalizer)
  const protects = deletes && !(deletionTimestamp && phase === "Available")
  if (isHeld ? !protects : protects && phase === "Bound" && !deletionTimestamp) {
    const writes = [setFinalizer("persistentVolumes", volume, finalizer, protects)]
    return { type: "write", writes, because: { say: "storage/reclaim-finalizer", ...evidence } }
  }
  if (!deletes || phase !== "Released" || (deletionTimestamp && !isHeld)) return finished(key)
  const event = eventsOf(csi.driver)
  const attachment = view
    .list<VolumeAttachment>("volumeAttachments")
    .find(({ spec }) => spec.source.persistentVolumeName === name)
  if (attachment) {
    const message = `persistentvolume ${name} is still attached to node ${attachment.spec.nodeName}`
    return { type: "settled", events: [event(volume, "Warning", "VolumeFailedDelete", message)] }
  }
  return advance(
    key,
    {
      id: volume.metadata.uid ?? "",
      request: volumeRequest("DELETE", encodeURIComponent(csi.volumeHandle)),
      because: { say: "storage/delete-volume", ...evidence },
      succeeded: () => ({
        type: "write",
        writes: [
          ...(isHeld ? [setFinalizer("persistentVolumes", volume, finalizer, false)] : []),
          ...(deletionTimestamp ? [] : [deletion("persistentVolumes", volume)]),
        ],
        inTurn: true,
        because: { say: "storage/reclaimed", ...evidence },
      }),
      failed: (error) => ({ events: [event(volume, "Warning", "VolumeFailedDelete", error)] }),
    },
    view,
  )
}

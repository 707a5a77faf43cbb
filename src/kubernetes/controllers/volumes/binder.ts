import type { ApiObject } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import { defaultClass, namesStorageClass } from "../../../core/api/rules/default-class.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { storageClassOf } from "../../../core/api/kinds/core/volume-columns.ts"
import { provisionedByAnnotation, provisionerAnnotation, selectedNodeOf } from "../../../core/api/rules/csi.ts"
import {
  allClaimsOf,
  isAvailableTo,
  noProvisioner,
  withClaimRef,
  volumeFor,
  waitsForConsumer,
  volumeMismatch,
  type Claim,
  type StorageClass,
  type Volume,
} from "../../../core/api/rules/volume-matching.ts"
import { nextOnGrid, seconds } from "../../../core/base/time.ts"
import { involving } from "../../client/event-correlation.ts"
import {
  readOf,
  settled,
  sources,
  type Controller,
  type Plan,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { reclaim } from "./reclaim.ts"

/** The resync period for unbound claims. */
const period = seconds(15)
const claimPrefix = "claim/"
const volumePrefix = "volume/"
const boundMark = "pv.kubernetes.io/bind-completed"
const byController = { "pv.kubernetes.io/bound-by-controller": "yes" }

/**
 * The PersistentVolume controller: permanently binds each claim to the smallest suitable volume. It retries unbound
 * claims every 15 s, with an Event that says why they are not bound. It creates no volumes, but annotates a claim so
 * that its StorageClass's provisioner creates one. Upstream: kube-controller-manager's
 * persistentvolume-binder-controller.
 */
export const volumeBinder: Controller = {
  name: "persistentvolume-binder",
  account: "persistent-volume-binder",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["persistentVolumeClaims", "persistentVolumes", "storageClasses", "pods"],
  wakes({ source, key, object, before }, view) {
    if (source === "storageClasses" || source === "pods") return []
    // When a claim is deleted, also queue the volumes that are reserved for it, since one may have been provisioned but
    // not yet bound.
    if (source === "persistentVolumeClaims" && !object)
      return [claimPrefix + key, ...reservedFor(before as Claim, view)]
    if (source === "persistentVolumeClaims")
      return [claimPrefix + key, ...volumeKeys((object ?? before) as Claim | undefined)]
    const claimRefs = [object, before].flatMap((volume) => (volume as Volume | undefined)?.spec?.claimRef ?? [])
    return [
      volumePrefix + key,
      ...new Set(claimRefs.map(({ namespace, name }) => `${claimPrefix}${namespace}/${name}`)),
    ]
  },
  reconcile: (key, view) =>
    key.startsWith(claimPrefix)
      ? syncClaim(key.slice(claimPrefix.length), view)
      : syncVolume(key.slice(volumePrefix.length), view),
}

const volumeKeys = (claim: Claim | undefined): readonly string[] =>
  claim?.spec?.volumeName ? [volumePrefix + claim.spec.volumeName] : []

const reservedFor = ({ metadata }: Claim, view: View): readonly string[] =>
  view
    .list<Volume>("persistentVolumes")
    .flatMap((volume) => (volume.spec?.claimRef?.uid === metadata.uid ? [volumePrefix + volume.metadata.name] : []))

/** The provisioner that has to create a volume for the claim now, if any. */
function provisionerOf(claim: Claim, own: StorageClass | undefined): string | undefined {
  const isDue = !claim.spec?.volumeName && (!waitsForConsumer(own) || selectedNodeOf(claim))
  return isDue && own?.provisioner !== noProvisioner ? own?.provisioner : undefined
}

function handToProvisioner(claim: Claim, provisioner: string): Plan {
  const { namespace = "", name } = claim.metadata
  const annotations = {
    ...claim.metadata.annotations,
    "volume.beta.kubernetes.io/storage-provisioner": provisioner,
    [provisionerAnnotation]: provisioner,
  }
  const annotated = { ...claim, metadata: { ...claim.metadata, annotations } }
  const path = objectPath(sources.persistentVolumeClaims, namespace, name)
  return {
    type: "write",
    writes: [{ ...put(path, annotated), sees: { source: "persistentVolumeClaims" } }],
    because: { say: "storage/needs-provisioner", about: { claim: name, provisioner }, read: [readOf(claim)] },
  }
}

function syncClaim(key: string, view: View): Plan {
  const claim = view.get<Claim>("persistentVolumeClaims", key)
  if (!claim) return settled
  if (claim.spec?.volumeName && claim.metadata.annotations?.[boundMark]) return syncBoundClaim(claim, view)
  if (claim.metadata.deletionTimestamp) return settled
  const own = view.get<StorageClass>("storageClasses", storageClassOf(claim))
  const volume = volumeFor(claim, view.list<Volume>("persistentVolumes"))
  // A WaitForFirstConsumer claim is bound only to a volume that is reserved for it, for example by the scheduler, or
  // that the claim names in `volumeName`.
  if (volume && (!waitsForConsumer(own) || volume.spec?.claimRef || claim.spec?.volumeName)) return bind(claim, volume)
  const defaultStorageClass = namesStorageClass(claim) ? undefined : defaultClass(view.list("storageClasses"))
  if (defaultStorageClass) return assignDefaultClass(claim, defaultStorageClass)
  const provisioner = provisionerOf(claim, own)
  if (provisioner && claim.metadata.annotations?.[provisionerAnnotation] !== provisioner)
    return handToProvisioner(claim, provisioner)
  return { ...waitForResync(claim, view), events: unboundEvents(claim, own, view) }
}

function waitForResync(claim: Claim, view: View): Plan {
  return {
    type: "wait",
    until: nextOnGrid(view.beganAt, period, view.now),
    why: "storage/next-look",
    about: { claim: claim.metadata.name },
    read: [readOf(claim)],
  }
}

/** Assigns the default StorageClass to a claim that was created before there was one. */
function assignDefaultClass(claim: Claim, defaultStorageClass: ApiObject): Plan {
  const { namespace = "", name } = claim.metadata
  const classed = { ...claim, spec: { ...claim.spec, storageClassName: defaultStorageClass.metadata.name } }
  return {
    type: "write",
    writes: [
      {
        ...put(objectPath(sources.persistentVolumeClaims, namespace, name), classed),
        sees: { source: "persistentVolumeClaims", key: `${namespace}/${name}` },
      },
    ],
    because: {
      say: "storage/default-class",
      about: { claim: name, class: defaultStorageClass.metadata.name },
      read: [readOf(claim), readOf(defaultStorageClass)],
    },
  }
}

/**
 * Binds a claim to a volume. It updates the volume's `claimRef` before the claim's `volumeName`, so that an interrupted
 * binding can be finished later.
 */
function bind(claim: Claim, volume: Volume): Plan {
  const { namespace = "", name, annotations } = claim.metadata
  const { accessModes = [], capacity = {}, claimRef } = volume.spec ?? {}
  const volumePath = objectPath(sources.persistentVolumes, "", volume.metadata.name)
  const claimPath = objectPath(sources.persistentVolumeClaims, namespace, name)
  const isReserved = claimRef?.uid && claimRef.name === name
  const reserved = isReserved ? volume : withClaimRef(volume, claim)
  const bound = {
    ...claim,
    metadata: {
      ...claim.metadata,
      annotations: { ...annotations, [boundMark]: "yes", ...(claim.spec?.volumeName ? {} : byController) },
    },
    spec: { ...claim.spec, volumeName: volume.metadata.name },
  }
  return {
    type: "write",
    inTurn: true,
    writes: [
      ...(isReserved ? [] : [put(volumePath, reserved)]),
      ...(volume.status?.phase === "Bound"
        ? []
        : [put(`${volumePath}/status`, withStatus(reserved, { phase: "Bound" }))]),
      put(claimPath, bound),
      {
        ...put(
          `${claimPath}/status`,
          withStatus(bound, {
            phase: "Bound",
            capacity: { ...capacity },
            ...(claim.status?.phase === "Bound" && claim.status),
            accessModes: [...accessModes],
          }),
        ),
        sees: { source: "persistentVolumeClaims", key: `${namespace}/${name}` },
      },
    ],
    because: {
      say: "storage/bound",
      about: { claim: name, volume: volume.metadata.name },
      read: [readOf(claim), readOf(volume)],
    },
  }
}

const put = (path: string, object: ApiObject): Write => ({ method: "PUT", path, body: object })

/**
 * The body of an unconditional status update, without a `resourceVersion`. It includes the other metadata, so `object`
 * must be the version that was just written.
 */
function withStatus(object: ApiObject, status: object): ApiObject {
  const { resourceVersion: _before, ...metadata } = object.metadata
  return { ...object, metadata, status } as ApiObject
}

/** Upstream's Events for a claim that cannot be bound yet. */
function unboundEvents(claim: Claim, own: StorageClass | undefined, view: View): readonly ControllerEvent[] {
  const storageClassName = storageClassOf(claim)
  const { volumeName } = claim.spec ?? {}
  const { provisioner = "" } = own ?? {}
  if (volumeName) return whyNotNamed(claim, view.get<Volume>("persistentVolumes", volumeName))
  if (storageClassName === "")
    return [
      claimEvent(
        claim,
        "Normal",
        "FailedBinding",
        "no persistent volumes available for this claim and no storage class is set",
      ),
    ]
  if (!own)
    return [
      claimEvent(claim, "Warning", "ProvisioningFailed", `storageclass.storage.k8s.io "${storageClassName}" not found`),
    ]
  if (waitsForConsumer(own) && !provisionerOf(claim, own)) return [whyDelayed(claim, view)]
  if (provisioner === noProvisioner)
    return [claimEvent(claim, "Warning", "ProvisioningFailed", `no volume plugin matched name: ${noProvisioner}`)]
  return [
    claimEvent(
      claim,
      "Normal",
      "ExternalProvisioning",
      `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
    ),
  ]
}

function whyDelayed(claim: Claim, view: View): ControllerEvent {
  const { namespace = "", name } = claim.metadata
  const pods = view
    .inNamespace<Pod>("pods", namespace)
    .filter((pod) => !pod.spec.nodeName && pod.status.phase === "Pending" && allClaimsOf(pod).includes(name))
    .map(({ metadata }) => metadata.name)
  if (pods.length === 0)
    return claimEvent(
      claim,
      "Normal",
      "WaitForFirstConsumer",
      "waiting for first consumer to be created before binding",
    )
  const noun = pods.length === 1 ? "pod" : "pods"
  return claimEvent(claim, "Normal", "WaitForPodScheduled", `waiting for ${noun} ${pods.join(",")} to be scheduled`)
}

/**
 * The Events that say why a claim cannot be bound to the volume in its `volumeName`. There are none if that volume does
 * not exist yet.
 */
function whyNotNamed(claim: Claim, volume: Volume | undefined): readonly ControllerEvent[] {
  if (!volume) return []
  if (volume.spec?.claimRef)
    return [
      claimEvent(
        claim,
        "Warning",
        "FailedBinding",
        `volume "${volume.metadata.name}" already bound to a different claim.`,
      ),
    ]
  const why = volumeMismatch(claim, volume)
  return why
    ? [
        claimEvent(
          claim,
          "Warning",
          "VolumeMismatch",
          `Cannot bind to requested volume "${volume.metadata.name}": ${why}`,
        ),
      ]
    : []
}

const claimEvent = (claim: Claim, type: "Normal" | "Warning", reason: string, message: string): ControllerEvent => ({
  component: "persistentvolume-controller",
  draft: { involved: involving(claim, claim.metadata), type, reason, message },
})

/**
 * Reconciles a claim that is marked as bound. If its volume is gone, it becomes Lost. If its phase is not Bound, the
 * binding was interrupted or the claim was restored from a backup, so the binding is completed.
 */
function syncBoundClaim(claim: Claim, view: View): Plan {
  const { namespace = "", name } = claim.metadata
  const volume = view.get<Volume>("persistentVolumes", claim.spec?.volumeName ?? "")
  const { accessModes = [], claimRef } = volume?.spec ?? {}
  // A volume whose claimRef was removed or renamed while it was in use is bound again.
  if (volume && (!claimRef || (claimRef.uid === claim.metadata.uid && claimRef.name !== name)))
    return volume.status?.phase === "Bound" ? waitForResync(claim, view) : bind(claim, volume)
  // The claim shows its volume's current access modes, but keeps the capacity that it was bound with.
  if (
    volume &&
    claim.status?.phase === "Bound" &&
    claimRef?.uid === claim.metadata.uid &&
    accessModes.join() !== claim.status.accessModes?.join()
  )
    return bind(claim, volume)
  if (volume) return claim.status?.phase !== "Bound" && isAvailableTo(claim, volume) ? bind(claim, volume) : settled
  if (claim.status?.phase === "Lost") return settled
  return {
    type: "write",
    writes: [
      {
        ...put(
          `${objectPath(sources.persistentVolumeClaims, namespace, name)}/status`,
          withStatus(claim, { phase: "Lost" }),
        ),
        sees: { source: "persistentVolumeClaims", key: `${namespace}/${name}` },
      },
    ],
    because: {
      say: "storage/lost",
      about: { claim: name, volume: claim.spec?.volumeName ?? "" },
      read: [readOf(claim)],
    },
    events: [
      claimEvent(
        claim,
        "Warning",
        "ClaimLost",
        "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
      ),
    ],
  }
}

/**
 * Sets a volume's phase: Available without a claim, or Released once its claim is gone. Then applies the reclaim policy
 * to a released volume.
 */
function syncVolume(name: string, view: View): Plan {
  const volume = view.get<Volume>("persistentVolumes", name)
  if (!volume) return settled
  const { claimRef } = volume.spec ?? {}
  const claim = claimRef && view.get<Claim>("persistentVolumeClaims", `${claimRef.namespace}/${claimRef.name}`)
  // A provisioned volume is surplus if its claim was bound to another volume in the meantime.
  const isSurplus = volume.metadata.annotations?.[provisionedByAnnotation] && (claim?.spec?.volumeName || name) !== name
  const isGone = claimRef?.uid !== undefined && (claim?.metadata.uid !== claimRef.uid || Boolean(isSurplus))
  if (isGone && ["Released", "Failed"].includes(volume.status?.phase ?? "")) return reclaim(volume)
  const phase = isGone ? "Released" : claimRef?.uid ? "Bound" : "Available"
  if (phase === "Bound" || volume.status?.phase === phase) return settled
  return {
    type: "write",
    writes: [
      {
        ...put(`${objectPath(sources.persistentVolumes, "", name)}/status`, withStatus(volume, { phase })),
        sees: { source: "persistentVolumes", key: name },
      },
    ],
    because: {
      say: isGone ? "storage/released" : "storage/available",
      about: { volume: name, claim: claimRef?.name ?? "" },
      read: [readOf(volume)],
    },
  }
}

// Why a claim is Pending, and why a Pod waits for a volume.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import {
  allowsManyNodes,
  isCloudDriver,
  needsAttach,
  outOfServiceTaint,
  selectedNodeOf,
  type CsiDriver,
  type VolumeAttachment,
} from "../../../../core/api/rules/csi.ts"
import {
  allClaimsOf,
  isAvailableTo,
  noProvisioner,
  waitsForConsumer,
  volumeMismatch,
  type Claim,
  type StorageClass,
  type Volume,
} from "../../../../core/api/rules/volume-matching.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { conditionOf, listAt, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import { componentOutage } from "../node/components.ts"
import {
  bounded,
  eventsOf,
  isDeleting,
  reason,
  sinceOf,
  type DiagnosisContext,
  type Diagnosis,
  type Subject,
} from "../../rule.ts"
import { podKey } from "../../facts/pods.ts"
import { storageClassOf } from "../../../../core/api/kinds/core/volume-columns.ts"

const read = <T>(ctx: DiagnosisContext, key: string): T | undefined => ctx.object(key) as T | undefined
const listOf = <T>(ctx: DiagnosisContext, plural: string, namespace?: string): readonly T[] =>
  ctx.list(plural, namespace) as readonly T[]

export const podsUsing = (ctx: DiagnosisContext, namespace: string, claim: string): readonly Pod[] =>
  listOf<Pod>(ctx, "pods", namespace).filter((pod) => allClaimsOf(pod).includes(claim))

const runs = ({ machines }: DiagnosisContext, process: string, machine?: string): boolean =>
  machines.some(
    (each) =>
      (machine ?? each.name) === each.name &&
      each.condition === "up" &&
      each.processes.some(({ name, condition }) => name === process && condition === "running"),
  )

/** Why a driver cannot create or attach a volume; none if it can. */
function driverObstacles(ctx: DiagnosisContext, driver: string): readonly Reason[] {
  // Nothing is known about the driver while the machines' real state is hidden.
  if (ctx.machines.length === 0 && isCloudDriver(driver)) return []
  const cloud = ctx.machines.find(({ name }) => name === "cloud")
  if (!cloud || !isCloudDriver(driver)) return [reason("not/no-driver", { driver }, "")]
  const outage = componentOutage(ctx, "kube-controller-manager")
  return [
    ...(outage ? [outage] : []),
    ...(runs(ctx, "csi-controller")
      ? []
      : [reason("not/csi-controller", {}, "deployments/kube-system/csi-controller")]),
    ...(runs(ctx, "cloud-api") && !cloud.cut ? [] : [reason("not/cloud-api", {}, "hosts/cloud")]),
  ]
}

export const pendingClaim: Diagnosis = {
  kinds: ["PersistentVolumeClaim"],
  reasons(subject, ctx) {
    const { object, key, name, namespace } = subject
    const claim = object as unknown as Claim
    const [className, volume] = [storageClassOf(claim), claim.spec?.volumeName]
    const since = sinceOf(ctx, textAt(object, "metadata", "creationTimestamp"))
    const because = (
      say: string,
      about: Record<string, string>,
      reasons: readonly Reason[] = [],
    ): readonly Reason[] => [reason(say, { name, ...about }, key, { since, reasons })]
    if (claim.status?.phase === "Lost") return because("not/claim-lost", { volume: volume ?? "" })
    if (claim.status?.phase === "Bound" || isDeleting(subject)) return []
    if (volume) return because("not/claim-named", { volume }, unfitVolumes(ctx, claim))
    if (className === "") return because("not/claim-classless", {}, unfitVolumes(ctx, claim))
    const storageClass = read<StorageClass>(ctx, `storageclasses/${className}`)
    if (!storageClass) return because("not/claim-no-class", { className }, unfitVolumes(ctx, claim))
    const { provisioner: driver = "" } = storageClass
    const users = podsUsing(ctx, namespace, name)
    if (waitsForConsumer(storageClass) && users.length === 0) return because("not/claim-no-consumer", { className })
    if (driver === noProvisioner) return because("not/claim-static", { className }, unfitVolumes(ctx, claim))
    if (waitsForConsumer(storageClass) && !selectedNodeOf(claim))
      return because(
        "not/claim-unscheduled",
        { className },
        bounded(users, (pod) => ctx.blockersOf(podKey(pod))),
      )
    const failure = eventsOf(ctx, subject).findLast((event) => event.reason === "ProvisioningFailed")
    const errors = failure ? [reason("not/driver-error", { message: failure.message }, key)] : []
    return because("not/claim-provisioning", { driver }, [...driverObstacles(ctx, driver), ...errors])
  },
}

/** What is wrong with each volume that the claim might have been meant for. */
function unfitVolumes(ctx: DiagnosisContext, claim: Claim): readonly Reason[] {
  const named = claim.spec?.volumeName
  const candidates = listOf<Volume>(ctx, "persistentvolumes").filter(({ metadata, status }) =>
    named ? metadata.name === named : status?.phase !== "Bound",
  )
  return bounded(candidates, (volume) => {
    const { name } = volume.metadata
    const key = `persistentvolumes/${name}`
    const { namespace = "", name: owner = "" } = volume.spec?.claimRef ?? {}
    if (!isAvailableTo(claim, volume))
      return [reason("not/volume-reserved", { name, claim: `${namespace}/${owner}` }, key)]
    const why = volumeMismatch(claim, volume)
    return why ? [reason("not/volume-unfit", { name, why }, key)] : []
  })
}

/** The reasons of a Pod's claims that are not bound. */
export const claimWaits = ({ object, namespace }: Subject, ctx: DiagnosisContext): readonly Reason[] =>
  allClaimsOf(object as Pod).flatMap((name) => ctx.blockersOf(`persistentvolumeclaims/${namespace}/${name}`))

/** Why the CSI volumes of a Pod that has a node are not mounted yet. */
export function volumeWaits(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const pod = subject.object as Pod
  if (textAt(conditionOf(subject.object, "PodReadyToStartContainers"), "status") === "True") return []
  return allClaimsOf(pod).flatMap((claim) => {
    const volumeName = read<Claim>(ctx, `persistentvolumeclaims/${subject.namespace}/${claim}`)?.spec?.volumeName
    const volume = read<Volume>(ctx, `persistentvolumes/${volumeName}`)
    return volume?.spec?.csi ? csiWaits(subject, claim, volume, volume.spec.csi.driver, ctx) : []
  })
}

function csiWaits(
  subject: Subject,
  claim: string,
  volume: Volume,
  driver: string,
  ctx: DiagnosisContext,
): readonly Reason[] {
  const { object, key, name, namespace } = subject
  const node = textAt(object, "spec", "nodeName")
  const since = sinceOf(ctx, textAt(conditionOf(object, "PodScheduled"), "lastTransitionTime"))
  const attachments = listOf<VolumeAttachment>(ctx, "volumeattachments").filter(
    ({ spec }) => spec.source.persistentVolumeName === volume.metadata.name,
  )
  const own = attachments.find(({ spec }) => spec.nodeName === node)
  const [other] = own || allowsManyNodes(volume) ? [] : attachments
  if (other) {
    const reasons = whyStillAttached(other, podsUsing(ctx, namespace, claim), ctx)
    return [reason("not/multi-attach", { name, claim, node, holder: other.spec.nodeName }, key, { since, reasons })]
  }
  if (needsAttach(read<CsiDriver>(ctx, `csidrivers/${driver}`)) && !own?.status?.attached) {
    const message = own?.status?.attachError?.message
    const reasons = [
      ...driverObstacles(ctx, driver),
      ...(message ? [reason("not/driver-error", { message }, key)] : []),
    ]
    return [reason("not/attaching", { name, claim, node }, key, { since, reasons })]
  }
  if (!isCloudDriver(driver) || ctx.machines.length === 0 || runs(ctx, "csi-node", node)) return []
  return [reason("not/csi-node", { name, claim, node }, "daemonsets/kube-system/csi-node", { since })]
}

function whyStillAttached(
  attachment: VolumeAttachment,
  users: readonly Pod[],
  ctx: DiagnosisContext,
): readonly Reason[] {
  const { nodeName: node, attacher } = attachment.spec
  const key = `volumeattachments/${attachment.metadata.name}`
  if (attachment.metadata.deletionTimestamp)
    return [reason("not/detaching", { node }, key, { reasons: driverObstacles(ctx, attacher) })]
  const holders = users.filter(
    ({ spec, status }) => spec.nodeName === node && status.phase !== "Succeeded" && status.phase !== "Failed",
  )
  const holderReason = (pod: Pod): readonly Reason[] => [
    reason("not/disk-user", { name: pod.metadata.name, node }, podKey(pod), { reasons: ctx.blockersOf(podKey(pod)) }),
  ]
  if (holders.length > 0) return bounded(holders, holderReason)
  const outage = componentOutage(ctx, "kube-controller-manager")
  const nodeObject: JsonObject | undefined = ctx.object(`nodes/${node}`)
  const isReady = textAt(conditionOf(nodeObject, "Ready"), "status") === "True"
  const isOutOfService = listAt(nodeObject, "spec", "taints").some((taint) => taint["key"] === outOfServiceTaint)
  if (outage || isOutOfService) return outage ? [outage] : []
  return [reason(isReady ? "not/unmounting" : "not/force-detach", { node }, `nodes/${node}`)]
}

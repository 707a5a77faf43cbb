// Why a Pod that has a node waits for a disk.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import {
  allowsManyNodes,
  isCloudDriver,
  needsAttach,
  outOfServiceTaint,
  type CsiDriver,
  type VolumeAttachment,
} from "../../../../core/api/rules/csi.ts"
import { allClaimsOf, claimNameOf, type Volume } from "../../../../core/api/rules/volume-matching.ts"
import { conditionOf, listAt, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { cardOf, describe, fact, pair, type Evidence } from "../../evidence.ts"
import { errorEvidence, podCaseOf, specField } from "../../facts/pod-case.ts"
import { podKey, podsUsing } from "../../facts/pods.ts"
import { cardText, words } from "../../phrases.ts"
import { bounded, sinceOf, type DiagnosisContext, type Subject } from "../../rule.ts"
import { componentOutage } from "../node/components.ts"
import { driverError, driverObstacles, runsProcess } from "./driver.ts"

const attachedElsewhere = defineCause("not/multi-attach", {
  text: "{{name}} cannot start on {{node}}: the disk of {{claim}} attaches to one node at a time, and {{holder}} still has it.",
  gate: "volumes",
  role: "final",
})
const attaching = defineCause("not/attaching", {
  text: "{{name}} waits for the volume of {{claim}} to be attached to {{node}}.",
  gate: "volumes",
  isWaiting: true,
})
export const csiNodeDown = defineCause("not/csi-node", {
  text: "{{name}} cannot mount {{claim}}: the CSI node plugin on {{node}} is not working.",
  gate: "volumes",
})
const detaching = defineCause("not/detaching", {
  text: "The CSI driver has been asked to detach the disk from {{node}}.",
})
const diskInUse = defineCause("not/disk-user", {
  text: "The disk stays attached while Pod {{name}} exists on {{node}}.",
})
const unmounting = defineCause("not/unmounting", {
  text: "The disk is detached once the kubelet on {{node}} reports that it has unmounted it.",
})
const awaitsForcedDetach = defineCause("not/force-detach", {
  text: "{{node}} cannot report an unmount, so the detach is forced 6 minutes after the disk's last Pod there was removed. If the machine is off, the out-of-service taint skips that wait.",
})

const multiAttachCard = cardText("multiAttach", "Multi-Attach: {{claim}} is attached to {{node}}")
/** Why the CSI volumes of a Pod that has a node are not mounted yet. */
export function volumeWaits(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const pod = subject.object as Pod
  if (textAt(conditionOf(subject.object, "PodReadyToStartContainers"), "status") === "True") return []
  return allClaimsOf(pod).flatMap((claim) => {
    const volumeName = textAt(ctx.object(`persistentvolumeclaims/${subject.namespace}/${claim}`), "spec", "volumeName")
    const volume = ctx.object(`persistentvolumes/${volumeName}`) as Volume | undefined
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
  const attachments = (ctx.list("volumeattachments") as unknown as readonly VolumeAttachment[]).filter(
    ({ spec }) => spec.source.persistentVolumeName === volume.metadata.name,
  )
  const own = attachments.find(({ spec }) => spec.nodeName === node)
  const [other] = own || allowsManyNodes(volume) ? [] : attachments
  if (other) {
    const reasons = whyStillAttached(other, podsUsing(ctx, namespace, claim), ctx)
    const holder = other.spec.nodeName
    const evidence = (): Evidence => holderEvidence(object as Pod, claim, holder, ctx)
    const card = multiAttachCard({ claim, node: holder })
    return [attachedElsewhere({ name, claim, node, holder }, key, { since, reasons, card, evidence })]
  }
  if (needsAttach(ctx.object(`csidrivers/${driver}`) as CsiDriver | undefined) && !own?.status?.attached) {
    const it = podCaseOf(object as Pod, ctx)
    const message = own?.status?.attachError?.message
    const reasons = [
      ...driverObstacles(ctx, driver),
      ...(message
        ? [driverError({ message }, key, { card: message, evidence: () => errorEvidence(it, message) })]
        : []),
    ]
    return [attaching({ name, claim, node }, key, { since, reasons })]
  }
  if (!isCloudDriver(driver) || ctx.machines.length === 0 || runsProcess(ctx, "csi-node", node)) return []
  return [csiNodeDown({ name, claim, node }, "daemonsets/kube-system/csi-node", { since })]
}

function holderEvidence(pod: Pod, claim: string, holder: string, ctx: DiagnosisContext): Evidence {
  const volume = pod.spec.volumes?.find((each) => claimNameOf(pod, each) === claim)
  return {
    cards: [cardOf(pod), { kind: "PersistentVolumeClaim", name: claim }],
    rows: [
      pair(fact("nodeName", pod.spec.nodeName), fact(words("attached-to"), holder), false),
      { right: fact("accessModes", "ReadWriteOnce"), isWrong: false },
    ],
    field: specField(pod, `volumes[${volume?.name}]`, ctx),
    command: describe(pod),
  }
}

function whyStillAttached(
  attachment: VolumeAttachment,
  users: readonly Pod[],
  ctx: DiagnosisContext,
): readonly Reason[] {
  const { nodeName: node, attacher } = attachment.spec
  const key = `volumeattachments/${attachment.metadata.name}`
  if (attachment.metadata.deletionTimestamp)
    return [detaching({ node }, key, { reasons: driverObstacles(ctx, attacher) })]
  const holders = users.filter(
    ({ spec, status }) => spec.nodeName === node && status.phase !== "Succeeded" && status.phase !== "Failed",
  )
  const holderReason = (pod: Pod): readonly Reason[] => [
    diskInUse({ name: pod.metadata.name, node }, podKey(pod), { reasons: ctx.blockersOf(podKey(pod)) }),
  ]
  if (holders.length > 0) return bounded(holders, holderReason)
  const outage = componentOutage(ctx, "kube-controller-manager")
  const nodeObject: JsonObject | undefined = ctx.object(`nodes/${node}`)
  const isReady = textAt(conditionOf(nodeObject, "Ready"), "status") === "True"
  const isOutOfService = listAt(nodeObject, "spec", "taints").some((taint) => taint["key"] === outOfServiceTaint)
  if (outage || isOutOfService) return outage ? [outage] : []
  return [(isReady ? unmounting : awaitsForcedDetach)({ node }, `nodes/${node}`)]
}

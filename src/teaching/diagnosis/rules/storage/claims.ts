// Why a claim is Pending.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { storageClassOf } from "../../../../core/api/kinds/core/volume-columns.ts"
import { selectedNodeOf } from "../../../../core/api/rules/csi.ts"
import {
  allClaimsOf,
  isAvailableTo,
  noProvisioner,
  volumeMismatch,
  waitsForConsumer,
  type Claim,
  type StorageClass,
  type Volume,
} from "../../../../core/api/rules/volume-matching.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { defineCause, type Cause, type Reason } from "../../cause.ts"
import type { Evidence } from "../../evidence.ts"
import { podKey, podsUsing } from "../../facts/pods.ts"
import { words, type Values } from "../../phrases.ts"
import { bounded, eventsOf, isDeleting, sinceOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { driverEvidence, unboundClaimEvidence } from "./claim-evidence.ts"
import { driverError, driverObstacles } from "./driver.ts"

const claimLost = defineCause("not/claim-lost", {
  text: "{{name}} is Lost: its volume {{volume}} no longer exists.",
})
const namesVolume = defineCause("not/claim-named", {
  text: "{{name}} is Pending: it names the volume {{volume}}, which does not exist or cannot be bound to it.",
  role: "final",
})
const hasNoClass = defineCause("not/claim-classless", {
  text: "{{name}} is Pending: it has no storage class, so nothing provisions a volume, and no volume without a class matches.",
  role: "final",
})
const classMissing = defineCause("not/claim-no-class", {
  text: "{{name}} is Pending: no free volume of the class {{className}} has its size and access mode. None is created, because the StorageClass {{className}} does not exist.",
  role: "final",
})
const awaitsConsumer = defineCause("not/claim-no-consumer", {
  text: "{{name}} is Pending until a Pod uses it, because {{className}} has the binding mode WaitForFirstConsumer. This is normal.",
})
const noProvisioning = defineCause("not/claim-static", {
  text: "{{name}} is Pending: {{className}} has no provisioner, so it needs a matching existing volume.",
  role: "final",
})
const awaitsScheduler = defineCause("not/claim-unscheduled", {
  text: "{{name}} is Pending until the scheduler has chosen a node for its Pod, because {{className}} has the binding mode WaitForFirstConsumer.",
  isWaiting: true,
})
const provisioning = defineCause("not/claim-provisioning", {
  text: "{{name}} is Pending until the provisioner {{driver}} has created its volume.",
  isWaiting: true,
})
const volumeReserved = defineCause("not/volume-reserved", {
  text: "Volume {{name}} is reserved for the claim {{claim}}, or for an earlier claim of that name.",
})
const volumeUnfit = defineCause("not/volume-unfit", {
  text: "Volume {{name}} does not match: {{why}}.",
})

export const pendingClaim: Rule = {
  kinds: ["PersistentVolumeClaim"],
  reasons(subject, ctx) {
    const { object, key, name, namespace } = subject
    const claim = object as Claim & JsonObject
    const [className, volume] = [storageClassOf(claim), claim.spec?.volumeName]
    const since = sinceOf(ctx, textAt(object, "metadata", "creationTimestamp"))
    const because = (cause: Cause, about: Values, reasons: readonly Reason[] = []): readonly Reason[] => {
      // If something else is in the way, such as the driver, the claim itself is right.
      const isOwnFault = cause !== provisioning || reasons.length === 0
      const evidence = (): Evidence | undefined => (isOwnFault ? unboundClaimEvidence(claim, reasons, ctx) : undefined)
      return [cause({ name, ...about }, key, { since, reasons, evidence })]
    }
    if (claim.status?.phase === "Lost") return because(claimLost, { volume: volume ?? "" })
    if (claim.status?.phase === "Bound" || isDeleting(subject)) return []
    if (volume) return because(namesVolume, { volume }, unfitVolumes(ctx, claim))
    if (className === "") return because(hasNoClass, {}, unfitVolumes(ctx, claim))
    const storageClass = ctx.object(`storageclasses/${className}`) as StorageClass | undefined
    if (!storageClass) return because(classMissing, { className }, unfitVolumes(ctx, claim))
    const { provisioner: driver = "" } = storageClass
    const users = podsUsing(ctx, namespace, name)
    if (waitsForConsumer(storageClass) && users.length === 0) return because(awaitsConsumer, { className })
    if (driver === noProvisioner) return because(noProvisioning, { className }, unfitVolumes(ctx, claim))
    if (waitsForConsumer(storageClass) && !selectedNodeOf(claim))
      return because(
        awaitsScheduler,
        { className },
        bounded(users, (pod) => ctx.blockersOf(podKey(pod))),
      )
    const failure = eventsOf(ctx, subject).findLast((event) => event.reason === "ProvisioningFailed")
    const errors = (failure ? [failure.message] : []).map((message) =>
      driverError({ message }, key, {
        // Without this, the cause would seem to be about the Pod.
        intro: words("no-volume"),
        evidence: () => driverEvidence(claim, message, ctx),
      }),
    )
    return because(provisioning, { driver }, [...driverObstacles(ctx, driver), ...errors])
  },
}

/** What is wrong with each volume that the claim might have been meant for. */
function unfitVolumes(ctx: DiagnosisContext, claim: Claim): readonly Reason[] {
  const named = claim.spec?.volumeName
  const candidates = (ctx.list("persistentvolumes") as unknown as readonly Volume[]).filter(({ metadata, status }) =>
    named ? metadata.name === named : status?.phase !== "Bound",
  )
  return bounded(candidates, (volume) => {
    const { name } = volume.metadata
    const key = `persistentvolumes/${name}`
    const { namespace = "", name: owner = "" } = volume.spec?.claimRef ?? {}
    if (!isAvailableTo(claim, volume)) return [volumeReserved({ name, claim: `${namespace}/${owner}` }, key)]
    const why = volumeMismatch(claim, volume)
    return why ? [volumeUnfit({ name, why }, key)] : []
  })
}

/** The reasons of a Pod's claims that are not bound. */
export const claimWaits = ({ object, namespace }: Subject, ctx: DiagnosisContext): readonly Reason[] =>
  allClaimsOf(object as Pod).flatMap((name) => ctx.blockersOf(`persistentvolumeclaims/${namespace}/${name}`))

// A PersistentVolumeClaim that keeps its Pod waiting, beside what the cluster offers.
import { storageClassOf } from "../../../../core/api/kinds/core/volume-columns.ts"
import {
  requestedSize,
  type Claim as TypedClaim,
  type Volume as TypedVolume,
} from "../../../../core/api/rules/volume-matching.ts"
import { compareQuantity } from "../../../../core/base/quantity.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { listAt, nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { Evidence, Field } from "../../../path/contract.ts"
import { cardOf, describe, fact, fieldOf, kubectl, listed, pair, scopeCard, words } from "../../evidence.ts"
import { allReasons, causeValue, specField, topOwnerOf, type PodCase } from "../../facts/pod-case.ts"

type Claim = TypedClaim & JsonObject
type Volume = TypedVolume & JsonObject

/** Undefined unless the cause is about a claim. */
export function claimEvidence(it: PodCase): Evidence | undefined {
  const { pod, ctx, cause, blockers } = it
  const { namespace = "" } = pod.metadata
  if (cause?.say === "cause/no-claim") {
    const requested = causeValue(it, "claim")
    const volume = pod.spec.volumes?.find((each) => each.persistentVolumeClaim?.claimName === requested)
    const existing = listed(ctx.list("persistentvolumeclaims", namespace).map(nameOf), requested)
    return {
      cards: [cardOf(pod), scopeCard(namespace)],
      rows: [
        pair(fact("claimName", requested), fact(words("all-of", { kind: "PersistentVolumeClaim" }), existing), false),
      ],
      field: specField(pod, `volumes[${volume?.name}].persistentVolumeClaim.claimName`, ctx),
      command: kubectl("get pvc", namespace),
    }
  }
  if (cause?.say === "not/driver-error") return refusedByDriver(it)
  const claim = cause?.say.startsWith("not/claim-") ? (ctx.object(cause.subject) as Claim | undefined) : undefined
  if (!claim) return undefined
  const candidate = allReasons(blockers).find(({ say }) => say === "not/volume-unfit" || say === "not/volume-reserved")
  const volume = candidate && (ctx.object(candidate.subject) as Volume | undefined)
  const isMeant = volume && (cause?.say !== "not/claim-no-class" || storageClassOf(volume) === storageClassOf(claim))
  if (isMeant) return againstVolume(it, claim, volume, candidate.say === "not/volume-reserved")
  const [path, requested, plural, kind] = claim.spec?.volumeName
    ? ["volumeName", claim.spec.volumeName, "persistentvolumes", "PersistentVolume"]
    : ["storageClassName", storageClassOf(claim), "storageclasses", "StorageClass"]
  const existing = ctx.list(plural).map(nameOf)
  return {
    cards: [cardOf(claim), scopeCard()],
    rows: [
      pair(
        fact(path, requested),
        fact(words("all-of", { kind }), listed(existing, requested)),
        existing.includes(requested),
      ),
    ],
    field: claimField(it, claim, path),
    command: describe(claim),
  }
}

function refusedByDriver(it: PodCase): Evidence | undefined {
  const key = allReasons(it.blockers).find(({ subject }) => subject.startsWith("persistentvolumeclaims/"))?.subject
  const claim = it.ctx.object(key ?? "") as Claim | undefined
  if (!claim) return undefined
  const error = causeValue(it, "message").replace(/.*desc = /, "")
  const isAboutModes = /ReadWrite|ReadOnly|access mode/i.test(error)
  const asked = isAboutModes
    ? fact("accessModes", listed(claim.spec?.accessModes ?? []))
    : fact("requests.storage", requestedSize(claim))
  return {
    cards: [cardOf(claim), { kind: "StorageClass", name: storageClassOf(claim) }],
    rows: [pair(asked, fact(words("answers"), error), false)],
    field: claimField(it, claim, isAboutModes ? "accessModes" : ""),
    command: describe(claim),
  }
}

function againstVolume(it: PodCase, claim: Claim, volume: Volume, isReserved: boolean): Evidence {
  const [modes, offered] = [claim.spec?.accessModes ?? [], volume.spec?.accessModes ?? []]
  const capacity = textAt(volume, "spec", "capacity", "storage")
  const compared = {
    storageClassName: pair(
      fact("storageClassName", storageClassOf(claim)),
      fact("storageClassName", storageClassOf(volume)),
      storageClassOf(claim) === storageClassOf(volume),
    ),
    "resources.requests.storage": pair(
      fact("requests.storage", requestedSize(claim)),
      fact("capacity.storage", capacity),
      compareQuantity(requestedSize(claim), capacity) <= 0,
    ),
    accessModes: pair(
      fact("accessModes", listed(modes)),
      fact("accessModes", listed(offered)),
      modes.every((mode) => offered.includes(mode)),
    ),
  }
  const [wrong] = Object.entries(compared).find(([, { isWrong }]) => isWrong) ?? []
  const reserved = pair(fact("uid", claim.metadata.uid), fact("claimRef.uid", volume.spec?.claimRef?.uid), false)
  return {
    cards: [cardOf(claim), cardOf(volume)],
    rows: [...Object.values(compared), ...(isReserved ? [reserved] : [])],
    field: isReserved ? fieldOf(volume, "spec.claimRef") : claimField(it, claim, wrong ?? ""),
    command: kubectl("get pv,pvc", claim.metadata.namespace),
  }
}

/** A StatefulSet's claims come from its templates. */
function claimField({ pod, ctx }: PodCase, claim: Claim, path: string): Field {
  const owner = topOwnerOf(pod, ctx)
  const index = listAt(owner, "spec", "volumeClaimTemplates").findIndex(
    (each) => claim.metadata.name === `${nameOf(each)}-${pod.metadata.name}`,
  )
  const spec = ["spec", path].filter(Boolean).join(".")
  return index < 0 ? fieldOf(claim, spec) : fieldOf(owner, `spec.volumeClaimTemplates[${index}].${spec}`)
}

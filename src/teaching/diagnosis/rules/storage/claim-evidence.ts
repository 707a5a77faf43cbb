// A PersistentVolumeClaim that keeps its Pod waiting, beside what the cluster offers.
import { storageClassOf } from "../../../../core/api/kinds/core/volume-columns.ts"
import {
  isAvailableTo,
  requestedSize,
  type Claim as TypedClaim,
  type Volume as TypedVolume,
} from "../../../../core/api/rules/volume-matching.ts"
import { listAt, nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { compareQuantity } from "../../../../core/base/quantity.ts"
import type { Reason } from "../../cause.ts"
import {
  cardOf,
  describe,
  fact,
  fieldOf,
  kubectl,
  listed,
  pair,
  scopeCard,
  type Evidence,
  type Field,
} from "../../evidence.ts"
import { specField, topOwnerOf, type PodCase } from "../../facts/pod-case.ts"
import { podsUsing } from "../../facts/pods.ts"
import { words } from "../../phrases.ts"
import type { DiagnosisContext } from "../../rule.ts"

type Claim = TypedClaim & JsonObject
type Volume = TypedVolume & JsonObject

export function missingClaimEvidence({ pod, ctx }: PodCase, requested: string): Evidence {
  const { namespace = "" } = pod.metadata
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

/** `reasons` are about the volumes that the claim might have been meant for. */
export function unboundClaimEvidence(claim: Claim, reasons: readonly Reason[], ctx: DiagnosisContext): Evidence {
  const candidate = reasons.find(({ subject }) => subject.startsWith("persistentvolumes/"))
  const volume = candidate && (ctx.object(candidate.subject) as Volume | undefined)
  const [path, requested, plural, kind] = claim.spec?.volumeName
    ? ["volumeName", claim.spec.volumeName, "persistentvolumes", "PersistentVolume"]
    : ["storageClassName", storageClassOf(claim), "storageclasses", "StorageClass"]
  const existing = ctx.list(plural).map(nameOf)
  const isMeant = volume && (requested === "" || existing.includes(requested) || storageClassOf(volume) === requested)
  if (isMeant) return againstVolume(claim, volume, ctx)
  return {
    cards: [cardOf(claim), scopeCard()],
    rows: [
      pair(
        fact(path, requested),
        fact(words("all-of", { kind }), listed(existing, requested)),
        existing.includes(requested),
      ),
    ],
    field: claimField(claim, path, ctx),
    command: describe(claim),
  }
}

export function driverEvidence(claim: Claim, message: string, ctx: DiagnosisContext): Evidence {
  const error = message.replace(/.*desc = /, "")
  const isAboutModes = /ReadWrite|ReadOnly|access mode/i.test(error)
  const asked = isAboutModes
    ? fact("accessModes", listed(claim.spec?.accessModes ?? []))
    : fact("requests.storage", requestedSize(claim))
  return {
    cards: [cardOf(claim), { kind: "StorageClass", name: storageClassOf(claim) }],
    rows: [pair(asked, fact(words("answers"), error), false)],
    field: claimField(claim, isAboutModes ? "accessModes" : "", ctx),
    command: describe(claim),
  }
}

function againstVolume(claim: Claim, volume: Volume, ctx: DiagnosisContext): Evidence {
  const isReserved = !isAvailableTo(claim, volume)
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
    field: isReserved ? fieldOf(volume, "spec.claimRef") : claimField(claim, wrong ?? "", ctx),
    command: kubectl("get pv,pvc", claim.metadata.namespace),
  }
}

/** A StatefulSet's claims come from its templates. */
function claimField(claim: Claim, path: string, ctx: DiagnosisContext): Field {
  const { name, namespace = "" } = claim.metadata
  const [pod] = podsUsing(ctx, namespace, name)
  const owner = pod && topOwnerOf(pod, ctx)
  const index = listAt(owner, "spec", "volumeClaimTemplates").findIndex(
    (each) => name === `${nameOf(each)}-${nameOf(pod)}`,
  )
  const spec = ["spec", path].filter(Boolean).join(".")
  return owner && index >= 0 ? fieldOf(owner, `spec.volumeClaimTemplates[${index}].${spec}`) : fieldOf(claim, spec)
}

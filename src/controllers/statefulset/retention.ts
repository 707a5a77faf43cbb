import type { Pod } from "../../api/kinds/core/pod/types.ts"
import type { StatefulSet } from "../../api/kinds/apps/stateful-set.ts"
import type { ApiObject, OwnerReference } from "../../api/meta.ts"
import type { Claim } from "../../api/rules/claims.ts"
import type { Managing } from "../ownership.ts"
import { kind } from "./members.ts"
import { isWanted } from "./rollout.ts"

const pods: Managing = { apiVersion: "v1", kind: "Pod" }

type Policy = NonNullable<NonNullable<StatefulSet["spec"]>["persistentVolumeClaimRetentionPolicy"]>

const policyOf = ({ spec }: StatefulSet): Policy => spec?.persistentVolumeClaimRetentionPolicy ?? {}
const keepsAll = ({ whenDeleted, whenScaled }: Policy): boolean => whenDeleted !== "Delete" && whenScaled !== "Delete"
const referencesOf = ({ metadata }: Claim): readonly OwnerReference[] => metadata.ownerReferences ?? []

/** Whether a reference has this object's kind and name, regardless of uid. */
const names = (reference: OwnerReference, { metadata }: ApiObject, of: Managing): boolean =>
  reference.kind === of.kind && reference.apiVersion === of.apiVersion && reference.name === metadata.name

/**
 * Whether another controller owns the claim, in which case the retention policy is ignored. Upstream:
 * hasUnexpectedController.
 */
export function isOthers(claim: Claim, set: StatefulSet, pod: Pod): boolean {
  if (keepsAll(policyOf(set))) return false
  return referencesOf(claim).some((reference) => {
    if (names(reference, set, kind)) return reference.uid !== set.metadata.uid
    if (names(reference, pod, pods)) return reference.uid !== pod.metadata.uid
    return reference.controller === true
  })
}

/**
 * The owner with which a claim should be garbage-collected: its Pod after a scale-down, or else its StatefulSet,
 * according to the policy.
 */
function keeperOf(set: StatefulSet, pod: Pod): OwnerReference | undefined {
  const { whenDeleted, whenScaled } = policyOf(set)
  const [owner, of] =
    whenScaled === "Delete" && !isWanted(set, pod) ? [pod, pods] : whenDeleted === "Delete" ? [set, kind] : []
  return (
    owner &&
    of && {
      apiVersion: of.apiVersion,
      kind: of.kind,
      name: owner.metadata.name,
      uid: owner.metadata.uid ?? "",
      controller: true,
    }
  )
}

/**
 * The owner references that a claim should have under persistentVolumeClaimRetentionPolicy. Undefined if they are
 * already correct, or if it belongs to an earlier set or Pod with the same name. Upstream: isClaimOwnerUpToDate,
 * updateClaimOwnerRefForSetAndPod.
 */
export function ownersFor(claim: Claim, set: StatefulSet, pod: Pod): readonly OwnerReference[] | undefined {
  const references = referencesOf(claim)
  const isStale = references.some(
    (reference) =>
      (names(reference, set, kind) && reference.uid !== set.metadata.uid) ||
      (names(reference, pod, pods) && reference.uid !== pod.metadata.uid),
  )
  if (isStale) return undefined
  const isOurs = ({ uid }: OwnerReference): boolean => uid === set.metadata.uid || uid === pod.metadata.uid
  const [ours, others] = [references.filter(isOurs), references.filter((reference) => !isOurs(reference))]
  const keeper = isOthers(claim, set, pod) ? undefined : keeperOf(set, pod)
  const isRight = keeper
    ? ours.length === 1 && ours[0]?.uid === keeper.uid && ours[0].controller === true
    : ours.length === 0
  return isRight ? undefined : [...others, ...(keeper ? [keeper] : [])]
}

/**
 * Whether a claim is still owned by an earlier Pod and about to be deleted. The new Pod must wait for a new claim.
 * Upstream: PodClaimIsStale.
 */
export const isLeaving = (claim: Claim, set: StatefulSet, podName: string): boolean =>
  policyOf(set).whenScaled === "Delete" &&
  referencesOf(claim).some((reference) => names(reference, { metadata: { name: podName } } as Pod, pods))

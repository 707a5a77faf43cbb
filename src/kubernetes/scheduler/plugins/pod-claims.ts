// Look-ups that the volume plugins share.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { storageClassOf } from "../../../core/api/kinds/core/volume-columns.ts"
import { allClaimsOf, type Claim, type StorageClass, type Volume } from "../../../core/api/rules/volume-matching.ts"
import type { Snapshot } from "../framework.ts"

export const claimNamed = (snapshot: Snapshot, { metadata }: Pod, name: string): Claim | undefined =>
  snapshot
    .list("persistentvolumeclaims")
    .find((claim) => claim.metadata.name === name && claim.metadata.namespace === metadata.namespace)

/** The Pod's existing claims. */
export const existingClaims = (snapshot: Snapshot, pod: Pod): readonly Claim[] =>
  allClaimsOf(pod).flatMap((name) => claimNamed(snapshot, pod, name) ?? [])

export const volumeOf = (snapshot: Snapshot, { spec }: Claim): Volume | undefined =>
  snapshot.list("persistentvolumes").find(({ metadata }) => metadata.name === spec?.volumeName)

export const classOf = (snapshot: Snapshot, claim: Claim): StorageClass | undefined =>
  snapshot.list("storageclasses").find(({ metadata }) => metadata.name === storageClassOf(claim))

import type { IResourceClaim } from "kubernetes-models/resource.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { ageColumn, nameColumn } from "../columns.ts"

export const resourceClaim = defineKind<Served<IResourceClaim>>({
  kind: "ResourceClaim",
  group: "resource.k8s.io",
  version: "v1",
  plural: "resourceclaims",
  subresources: ["status"],
  simulated: false,
  columns: [
    nameColumn,
    {
      name: "State",
      description: "A summary of the current state (allocated, pending, reserved, etc.).",
      of: claimState,
    },
    ageColumn,
  ],
})

function claimState({ metadata, status }: Served<IResourceClaim>): string {
  const isGoing = metadata.deletionTimestamp !== undefined
  if (!status?.allocation) return isGoing ? "deleted" : "pending"
  return [
    ...(isGoing ? ["deleted"] : []),
    "allocated",
    ...((status.reservedFor ?? []).length > 0 ? ["reserved"] : []),
  ].join(",")
}

import type { IReplicaSet } from "kubernetes-models/apps/v1"
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Served } from "../../../../core/api/meta.ts"
import { revisionAnnotation } from "../../../../kubernetes/controllers/deployment/revisions.ts"
import type { Revision } from "../../../protocol/diagram.ts"
import type { GraphKind } from "../contract.ts"
import type { ObjectIndex } from "../object-index.ts"
import { readyReplicas, shortImage } from "../replicas.ts"

const numberOf = ({ metadata }: ApiObject): number => Number(metadata.annotations?.[revisionAnnotation]) || 0

/** A failed Pod stays until it is garbage collected, but does not hold up a rollout. */
const isUnfinishedPod = (object: ApiObject): boolean =>
  object.kind === "Pod" && !["Succeeded", "Failed"].includes((object as Pod).status.phase ?? "")

/** Where a ReplicaSet stands among those of its Deployment. */
export function revisionOf(object: ApiObject, index: ObjectIndex): Revision | undefined {
  const owner = index.owner(object)
  if (owner?.kind !== "Deployment") return undefined
  const number = numberOf(object)
  const others = index.ownedBy(owner).filter((each) => each !== object)
  const hasPods = (each: ApiObject): boolean => index.ownedBy(each).some(isUnfinishedPod)
  if (others.some((each) => numberOf(each) > number)) return { number, stage: hasPods(object) ? "old" : "retired" }
  return { number, stage: others.some(hasPods) ? "new" : "current" }
}

export const replicaSet: GraphKind<Served<IReplicaSet>> = {
  kind: "ReplicaSet",
  plural: "replicasets",
  role: "revision",
  describe: (object, index) => ({
    ...readyReplicas(object.status?.readyReplicas, object.spec?.replicas),
    detail: shortImage(object.spec?.template?.spec?.containers[0]?.image),
    revision: revisionOf(object, index),
  }),
}

export const replicationController: typeof replicaSet = {
  ...replicaSet,
  kind: "ReplicationController",
  plural: "replicationcontrollers",
}

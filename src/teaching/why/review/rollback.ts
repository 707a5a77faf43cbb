import type { ApiObject } from "../../../core/api/meta.ts"
import { listAt, numberAt, textAt } from "../../../core/base/json-path.ts"
import { defineCause } from "../../diagnosis/cause.ts"
import { remark, type ObjectRule } from "./work.ts"

const brokenRevision = defineCause("review/broken-revision", {
  text: "The revision that you rolled {{name}} back to is broken too. Revision {{revision}} worked, and --to-revision={{revision}} selects it.",
  blames: true,
  names: { command: "kubectl rollout undo" },
})

const annotationOf = (object: ApiObject, name: string): string =>
  textAt(object, "metadata", "annotations", `deployment.kubernetes.io/${name}`)

const isReady = (replicaSet: ApiObject): boolean => numberAt(replicaSet, "status", "readyReplicas") > 0

const isFailing = (pod: ApiObject): boolean =>
  listAt(pod, "status", "containerStatuses").some(
    (status) =>
      numberAt(status, "restartCount") > 0 || /Err|BackOff/.test(textAt(status, "state", "waiting", "reason")),
  )

/** `kubectl rollout undo` goes back by one revision, whether or not that one worked. */
export const rollbackToBrokenRevision: ObjectRule = (object, ctx) => {
  const ownedBy = ({ metadata }: ApiObject, plural: string): readonly ApiObject[] =>
    (ctx.list(plural, metadata.namespace) as readonly ApiObject[]).filter((each) =>
      each.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid),
    )
  const [current, ...earlier] = ownedBy(object, "replicasets").toSorted(
    (a, b) => Number(annotationOf(b, "revision")) - Number(annotationOf(a, "revision")),
  )
  const working = earlier.find(isReady)
  if (!current || !working || annotationOf(current, "revision-history") === "") return []
  return !isReady(current) && ownedBy(current, "pods").some(isFailing)
    ? [remark(brokenRevision, object, { revision: annotationOf(working, "revision") })]
    : []
}

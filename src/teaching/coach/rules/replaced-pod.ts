import type { ApiObject } from "../../../core/api/meta.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { containerStatusesOf, namespaceOfCall, objectsNamed, podKey } from "../objects.ts"
import { advice, type Rule } from "../situation.ts"

const isFailing = (pod: ApiObject): boolean =>
  containerStatusesOf(pod).some((status) =>
    ["waiting", "terminated"].some((state) => /Err|BackOff|Invalid/.test(textAt(status, "state", state, "reason"))),
  )

/** The learner deleted a Pod to repair it, and its ReplicaSet has created another that fails. */
export const replacedPod: Rule = (situation) => {
  const { output, calls, cluster } = situation
  // The task's own feedback may already say this.
  if (/template|delet/i.test(cluster.feedback ?? "")) return undefined
  const pods = objectsNamed(situation, "pods", namespaceOfCall(situation, calls[0]))
  for (const [, owner] of output.matchAll(/^pod "(\S+)-\w{5}" (?:force )?deleted/gm)) {
    const replicas = pods.filter(({ metadata }) =>
      metadata.ownerReferences?.some(({ kind, name }) => kind === "ReplicaSet" && name === owner),
    )
    if (replicas[0] && replicas.every(isFailing))
      return advice(
        "Deleting the Pod did not help. Its ReplicaSet creates each replacement from the same Pod template.",
        { type: "why", key: podKey(replicas[0]) },
      )
  }
  return undefined
}

import type { INode } from "kubernetes-models/v1"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Served } from "../../../core/api/meta.ts"
import { tolerates } from "../../../core/api/rules/tolerations.ts"
import { formatTime, instant, parseInstant } from "../../../core/base/instant.ts"
import type { Fact } from "../../protocol/diagram.ts"
import type { ObjectIndex } from "./object-index.ts"

/** A time of day cannot express a later deadline. */
const secondsPerDay = 86_400

/** The problem of a Pod on an unreachable node, with the time (UTC) when its NoExecute toleration runs out. */
export function unreachableProblem({ metadata, spec }: Pod, index: ObjectIndex): Fact {
  const node = index.all.get(`nodes/${spec.nodeName}`) as Served<INode> | undefined
  const deadlines = (node?.spec?.taints ?? []).flatMap((taint) => {
    const seconds = spec.tolerations?.find((each) => tolerates(each, taint))?.tolerationSeconds
    const addedAt = parseInstant(taint.timeAdded ?? "")
    if (taint.effect !== "NoExecute" || addedAt === undefined || seconds === undefined || seconds >= secondsPerDay)
      return []
    return Math.max(addedAt, parseInstant(metadata.creationTimestamp ?? "") ?? 0) + seconds * 1e6
  })
  if (metadata.deletionTimestamp || deadlines.length === 0) return { say: "nodeUnreachable" }
  return { say: "evictionDue", about: { time: formatTime(instant(Math.min(...deadlines))).slice(11, 19) } }
}

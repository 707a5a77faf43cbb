// The scheduler's rejections of a Pod, grouped by their rule.
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import { groupBy } from "../../../../core/base/group.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import { isTerminalPhase } from "../../../../kubernetes/kubelet/status/pod-status.ts"
import type { Reason } from "../../../why/contract.ts"
import { rootCauses } from "../../root-causes.ts"
import { podsIn } from "../../facts/pods.ts"
import type { Field, Row, Words } from "../../../path/contract.ts"
import { fact, words } from "../../evidence.ts"
import { allReasons, type PodCase } from "../../facts/pod-case.ts"

/** The nodes that one rule has rejected. */
export interface Rejection {
  readonly cause: Reason
  readonly nodes: readonly Node[]
}

export interface Comparison {
  readonly row: Row
  readonly field?: Field | undefined
}

export type Compare = (it: PodCase, rejection: Rejection) => Comparison

export const namesOf = (nodes: readonly Node[]): string =>
  nodes
    .slice(0, 3)
    .map(({ metadata }) => metadata.name)
    .join(", ") + (nodes.length > 3 ? ", …" : "")
export const on = (key: string, { nodes }: Pick<Rejection, "nodes">): Words => words(key, { nodes: namesOf(nodes) })
export const podsOn = ({ ctx }: PodCase, nodes: readonly Node[]): ReturnType<typeof podsIn> =>
  podsIn(ctx).filter(
    ({ spec, status }) =>
      !isTerminalPhase(status.phase) && nodes.some(({ metadata }) => metadata.name === spec.nodeName),
  )

/** The scheduler's own words. */
export const quoted: Compare = (_, { cause, nodes }) => ({
  row: { right: fact(namesOf(nodes), textAt(cause.about, "reason")), isWrong: true },
})

/**
 * The rule that has rejected the most nodes comes first. If the Pod asks for certain nodes, only those count: that the
 * others do not match is what its author intends.
 */
export function rejectionsOf({ blockers, ctx }: Pick<PodCase, "blockers" | "ctx">): readonly Rejection[] {
  const refusals = allReasons(blockers).filter(({ say }) => say === "not/node-refuses")
  const askedFor = refusals.filter(({ about }) => about["isAskedFor"])
  const causes = (askedFor.length > 0 ? askedFor : refusals).flatMap((each) => rootCauses([each], [], ctx))
  return [...groupBy(causes, ({ say, about }) => `${say} ${about["reason"]}`).values()]
    .flatMap(([cause, ...others]) =>
      cause
        ? { cause, nodes: [cause, ...others].flatMap(({ subject }) => (ctx.object(subject) as Node | undefined) ?? []) }
        : [],
    )
    .toSorted((a, b) => b.nodes.length - a.nodes.length)
}

// The pieces with which a Pod is compared with the nodes that one of the scheduler's filters has rejected.
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import { isTerminalPhase } from "../../../../kubernetes/kubelet/status/pod-status.ts"
import type { Reason } from "../../cause.ts"
import { fact, type Field, type Row } from "../../evidence.ts"
import type { PodCase } from "../../facts/pod-case.ts"
import { podsIn } from "../../facts/pods.ts"
import { words, type Words } from "../../phrases.ts"

/** The nodes that one filter has rejected. */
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

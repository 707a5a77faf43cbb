import type { Rejection } from "./framework.ts"

/** Why a Pod fits on no node. */
export interface Diagnosis {
  readonly nodes: number
  readonly rejections: ReadonlyMap<string, Rejection>
  /** The rejection that applies to the nodes that were not evaluated, if any. */
  readonly others?: Rejection
  /** The PreFilter message, if PreFilter rejected the Pod for all nodes. */
  readonly preFilterMessage?: string
  /** The PostFilter message. */
  readonly postFilterMessage?: string
}

/**
 * Builds the FailedScheduling message, such as "0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were
 * unschedulable. …". Upstream: framework.FitError.
 */
export function fitMessage({ nodes, rejections, others, preFilterMessage, postFilterMessage }: Diagnosis): string {
  const head = `0/${nodes} nodes are available:`
  const after = postFilterMessage ? ` ${postFilterMessage}` : ""
  if (preFilterMessage) return `${head} ${preFilterMessage}.${after}`
  const counts = new Map<string, number>()
  const count = (reason: string, times: number): unknown => counts.set(reason, (counts.get(reason) ?? 0) + times)
  for (const { reasons } of rejections.values()) for (const reason of reasons) count(reason, 1)
  const absent = nodes - rejections.size
  if (absent > 0) for (const reason of others?.reasons ?? []) count(reason, absent)
  const reasons = [...counts].map(([reason, times]) => `${times} ${reason}`).sort()
  return `${head}${reasons.length > 0 ? ` ${reasons.join(", ")}.` : ""}${after}`
}

/** The nodes in `names` whose rejection has this code. A node without its own rejection uses `others`. */
export function nodesOfCode(
  names: readonly string[],
  { rejections, others }: Pick<Diagnosis, "rejections" | "others">,
  code: Rejection["code"],
): readonly string[] {
  return names.filter((name) => (rejections.get(name) ?? others)?.code === code)
}

const noteBytesMax = 1_024

/** Truncates the `note` (message) of an Event to the API's size limit. */
export function truncated(note: string): string {
  return note.length <= noteBytesMax ? note : `${note.slice(0, noteBytesMax - 4)} ...`
}

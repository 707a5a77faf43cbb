import { parseInstant } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { DisruptionBudget } from "../../../core/api/rules/disruption-budgets.ts"
import { priorityOf } from "../attempt.ts"
import { plugin, reject, type FailedAttempt, type Plugin, type PostFilterResult, type Rejection } from "../framework.ts"
import { fitMessage } from "../messages.ts"
import type { NodeInfo, PodInfo } from "../node-info.ts"
import { podsViolatingPdbs } from "./pdb-violations.ts"

const name = "DefaultPreemption"
const noVictims = reject(name, "UnschedulableAndUnresolvable", "No preemption victims found for incoming pod")
const unhelpful = reject(name, "UnschedulableAndUnresolvable", "Preemption is not helpful for scheduling")

/** A node on which the Pod would fit after preemption, with the victims sorted by importance. */
export interface Candidate {
  readonly node: string
  readonly victims: readonly Pod[]
  /** The number of victims whose eviction would violate a PodDisruptionBudget. */
  readonly violations: number
}

export interface PreemptionArgs {
  readonly minCandidateNodesPercentage?: number
  readonly minCandidateNodesAbsolute?: number
}

/**
 * Preempts lower-priority Pods for a Pod that fits nowhere, on the node where that costs least. Disruption budgets are
 * respected if possible, and violated otherwise.
 */
export function defaultPreemption(args: PreemptionArgs = {}): Plugin {
  return plugin({ name, postFilter: (failed) => preempt(failed, args) })
}

function preempt(failed: FailedAttempt, args: PreemptionArgs): PostFilterResult {
  const why = whyNotEligible(failed)
  if (why !== undefined) return { type: "no", why: `preemption: ${why}`, giveUp: false }
  const { candidates, rejections } = findCandidates(failed, args)
  const best = candidates.length > 0 ? cheapest(candidates) : undefined
  if (best) return { type: "nominate", node: best.node, victims: best.victims }
  const { nodes } = failed.snapshot
  return {
    type: "no",
    why: `preemption: ${fitMessage({ nodes: nodes.length, rejections, others: unhelpful })}`,
    giveUp: true,
  }
}

/** Why the Pod may not preempt: its policy is Never, or its earlier victims are still terminating. */
export function whyNotEligible({
  pod,
  snapshot,
  rejectionOf,
}: Pick<FailedAttempt, "pod" | "snapshot" | "rejectionOf">): string | undefined {
  if (pod.spec.preemptionPolicy === "Never") return "not eligible due to preemptionPolicy=Never."
  const nominated = pod.status?.nominatedNodeName
  if (!nominated || rejectionOf(nominated).code === "UnschedulableAndUnresolvable") return undefined
  const isVictimTerminating = snapshot
    .node(nominated)
    ?.pods.some((other) => priorityOf(other.pod) < priorityOf(pod) && isPreempted(other.pod))
  return isVictimTerminating ? "not eligible due to a terminating pod on the nominated node." : undefined
}

const isPreempted = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp !== undefined &&
  (status?.conditions ?? []).some(
    ({ type, status: is, reason }) =>
      type === "DisruptionTarget" && is === "True" && reason === "PreemptionByScheduler",
  )

/**
 * Finds the nodes on which preemption would make the Pod fit, searching from a random offset until there are enough.
 * Also returns why it would not help on the other nodes that were tried.
 */
export function findCandidates(
  failed: FailedAttempt,
  { minCandidateNodesPercentage = 10, minCandidateNodesAbsolute = 100 }: PreemptionArgs,
): { readonly candidates: readonly Candidate[]; readonly rejections: ReadonlyMap<string, Rejection> } {
  const possible = failed.snapshot.nodes.filter((node) => failed.rejectionOf(node.name).code === "Unschedulable")
  const rejections = new Map<string, Rejection>()
  const candidates: Candidate[] = []
  if (possible.length === 0) return { candidates, rejections }
  const enough = Math.min(
    possible.length,
    Math.max(minCandidateNodesAbsolute, Math.trunc((possible.length * minCandidateNodesPercentage) / 100)),
  )
  const budgets = failed.snapshot.list("poddisruptionbudgets") as readonly DisruptionBudget[]
  const offset = failed.draw(possible.length)
  // Stop once there are enough candidates and at least one violates no budget.
  for (
    let i = 0;
    i < possible.length && !(candidates.length >= enough && candidates.some(({ violations }) => violations === 0));
    i++
  ) {
    const node = possible[(offset + i) % possible.length] as NodeInfo
    const found = victimsOn(failed, node, budgets)
    if ("code" in found) rejections.set(node.name, found)
    else candidates.push({ node: node.name, ...found })
  }
  return { candidates, rejections }
}

/**
 * The victims on a node, or why preemption does not help there. Removes all lower-priority Pods in a dry run, then adds
 * back ("reprieves") each one that still lets the pending Pod fit. Those protected by a disruption budget are tried
 * first, and within each group the most important first.
 */
function victimsOn(
  failed: FailedAttempt,
  node: NodeInfo,
  budgets: readonly DisruptionBudget[],
): Omit<Candidate, "node"> | Rejection {
  const possible = node.pods.filter(({ pod }) => priorityOf(pod) < priorityOf(failed.pod))
  if (possible.length === 0) return noVictims
  const dryRun = failed.dryRun(node)
  for (const pod of possible) dryRun.remove(pod)
  const rejection = dryRun.rejection()
  if (rejection) return rejection
  const inOrder = possible.toSorted((a, b) => byImportance(a.pod, b.pod))
  const protectedPods = podsViolatingPdbs(
    inOrder.map(({ pod }) => pod),
    budgets,
  )
  const victimsAmong = (isProtected: boolean): readonly Pod[] =>
    inOrder
      .filter((info) => protectedPods.has(info.pod) === isProtected && !reprieve(dryRun, info))
      .map(({ pod }) => pod)
  const violating = victimsAmong(true)
  return { victims: [...violating, ...victimsAmong(false)].toSorted(byImportance), violations: violating.length }
}

function reprieve(dryRun: ReturnType<FailedAttempt["dryRun"]>, pod: PodInfo): boolean {
  dryRun.add(pod)
  if (!dryRun.rejection()) return true
  dryRun.remove(pod)
  return false
}

/** Sorts by descending priority, then by earliest start time. A Pod that has not started counts as starting now. */
export const byImportance = (a: Pod, b: Pod): number => priorityOf(b) - priorityOf(a) || compare(startOf(a), startOf(b))

const startOf = ({ status }: Pod): number =>
  status?.startTime ? (parseInstant(status.startTime) ?? Infinity) : Infinity
const compare = (a: number, b: number): number => (a < b ? -1 : a > b ? 1 : 0)

/** The earliest start time among the highest-priority Pods; undefined for an empty list. */
export function earliestStart(pods: readonly Pod[]): number | undefined {
  const most = Math.max(...pods.map(priorityOf))
  return pods.length === 0 ? undefined : Math.min(...pods.filter((pod) => priorityOf(pod) === most).map(startOf))
}

/** The criteria for comparing candidates, most significant first. Lower is better. */
const costs: readonly ((candidate: Candidate) => number)[] = [
  ({ violations }) => violations,
  ({ victims }) => priorityOf(victims[0] as Pod),
  // Priorities can be negative, so they are shifted to ensure that more victims never cost less.
  ({ victims }) => victims.reduce((sum, victim) => sum + priorityOf(victim) + 2 ** 31, 0),
  ({ victims }) => victims.length,
  ({ victims }) => -(earliestStart(victims) ?? 0),
]

/**
 * The candidate with the lowest cost, or the first of several equal ones. Upstream: preemption's
 * pickOneNodeForPreemption.
 */
export function cheapest(candidates: readonly Candidate[]): Candidate | undefined {
  let left = candidates
  for (const cost of costs) {
    if (left.length <= 1) break
    const all = left.map((candidate) => (candidate.victims.length === 0 ? -Infinity : cost(candidate)))
    const least = Math.min(...all)
    left = left.filter((_, i) => all[i] === least)
  }
  return left[0]
}

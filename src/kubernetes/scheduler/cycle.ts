import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { runPreFilters, whatIf, runFilters, type Attempt } from "./attempt.ts"
import { reject, type FailedAttempt, type Plugin, type Profile, type Rejection, type Snapshot } from "./framework.ts"
import { fitMessage, type Diagnosis } from "./messages.ts"
import type { NodeInfo } from "./node-info.ts"

/**
 * A plugin's scores for the feasible nodes, in the order of {@link Decision.feasible}. `raw` has them before
 * normalization, and `scores` after normalization to 0…100.
 */
export interface PluginScores {
  readonly plugin: string
  readonly weight: number
  readonly raw: readonly number[]
  readonly scores: readonly number[]
}

/** The result of a scheduling cycle with all its reasons: the chosen node, or why there is none. */
export interface Decision {
  readonly node: string | undefined
  /**
   * The names of the nodes that passed the filters. `scores` has each plugin's scores for them, and `totals` each
   * node's weighted sum. Both are empty if only one node is feasible.
   */
  readonly feasible: readonly string[]
  readonly scores: readonly PluginScores[]
  readonly totals: readonly number[]
  /**
   * Why each rejected node failed the filters, by node name. Nodes that were not evaluated are neither here nor in
   * `feasible`.
   */
  readonly rejections: ReadonlyMap<string, Rejection>
  /** The plugins that rejected the Pod. Their queueing hints decide which cluster events requeue it. */
  readonly rejectedBy: readonly string[]
  /** The FailedScheduling message, if no node was chosen. */
  readonly message: string
  /** The node nominated by preemption. "" clears an earlier nomination, and undefined leaves it unchanged. */
  readonly nominated: string | undefined
  readonly victims: readonly Pod[]
  /** The node index at which the next cycle starts its search. */
  readonly startIndex: number
}

export interface RandomSource {
  /** A random integer in [0, below) from the stream named `purpose`. */
  draw(purpose: string, below: number): number
}

/**
 * The text that ends the FailedScheduling message after a PreFilter rejection. Upstream's first PostFilter plugin then
 * fails to find its cycle state, and returns this error.
 */
const missingStateError = "not found"
const noNodes = "no nodes available to schedule pods"
const feasibleMin = 100
const percentageMin = 5

/**
 * How many feasible nodes to find before the search stops. Below 100 nodes, all of them. Otherwise `percentage`
 * (`percentageOfNodesToScore`) of the nodes, but at least 100. The default percentage falls from 50 to 5 as the cluster
 * grows.
 */
export function feasibleNodesToFind(nodes: number, percentage = 0): number {
  if (nodes < feasibleMin) return nodes
  const share = percentage || Math.max(percentageMin, 50 - Math.trunc(nodes / 125))
  return Math.max(feasibleMin, Math.trunc((nodes * share) / 100))
}

/** Runs a scheduling cycle for a Pod. Pure: the same snapshot, start index and random draws give the same decision. */
export function decide(
  profile: Profile,
  pod: Pod,
  snapshot: Snapshot,
  startIndex: number,
  random: RandomSource,
): Decision {
  const undecided: Decision = {
    node: undefined,
    feasible: [],
    scores: [],
    totals: [],
    rejections: new Map(),
    rejectedBy: [],
    message: "",
    nominated: undefined,
    victims: [],
    startIndex,
  }
  const all = snapshot.nodes.length
  if (all === 0) return { ...undecided, message: noNodes, nominated: "" }
  const preFiltered = runPreFilters(profile.plugins, pod, snapshot)
  if (preFiltered.type === "rejected") {
    const { rejection, by } = preFiltered
    return {
      ...undecided,
      message: fitMessage({
        nodes: all,
        rejections: new Map(),
        preFilterMessage: rejection.reasons.join(", "),
        postFilterMessage: missingStateError,
      }),
      rejectedBy: by,
    }
  }
  const { attempt, nodes: names, narrowedBy } = preFiltered
  const reserved = nominatedNode(attempt, snapshot)
  if (reserved) return { ...undecided, node: reserved.name, feasible: [reserved.name] }
  const nodes = names ? names.flatMap((name) => snapshot.node(name) ?? []).filter(({ node }) => node) : snapshot.nodes
  const { fitting, rejections } = filterNodes(attempt, nodes, snapshot, startIndex)
  const next = (startIndex + fitting.length + rejections.size) % all
  const rejectedBy = [...new Set([...narrowedBy, ...[...rejections.values()].map(({ plugin }) => plugin)])].sort()
  const filtered = { ...undecided, rejections, rejectedBy, startIndex: next }
  if (fitting.length > 0) return { ...filtered, ...choose(profile, pod, fitting, snapshot, random) }
  const others = names
    ? {
        others: reject(
          "",
          "UnschedulableAndUnresolvable",
          `node(s) didn't satisfy plugin(s) [${narrowedBy.toSorted().join(" ")}]`,
        ),
      }
    : {}
  return { ...filtered, ...runPostFilters(profile, attempt, snapshot, { nodes: all, rejections, ...others }, random) }
}

/**
 * The node that preemption nominated for the Pod, if it passes the filters. It is tried first because it is likely the
 * only one that fits.
 */
function nominatedNode(attempt: Attempt, snapshot: Snapshot): NodeInfo | undefined {
  const node = snapshot.node(attempt.pod.status?.nominatedNodeName ?? "")
  return node?.node && !runFilters(attempt, node, snapshot) ? node : undefined
}

function filterNodes(
  attempt: Attempt,
  nodes: readonly NodeInfo[],
  snapshot: Snapshot,
  startIndex: number,
): { readonly fitting: readonly NodeInfo[]; readonly rejections: ReadonlyMap<string, Rejection> } {
  const enough = feasibleNodesToFind(nodes.length)
  const fitting: NodeInfo[] = []
  const rejections = new Map<string, Rejection>()
  for (let i = 0; i < nodes.length && fitting.length < enough; i++) {
    const node = nodes[(startIndex + i) % nodes.length] as NodeInfo
    const rejection = runFilters(attempt, node, snapshot)
    if (rejection) rejections.set(node.name, rejection)
    else fitting.push(node)
  }
  return { fitting, rejections }
}

/** Picks the feasible node with the highest score, breaking ties at random. */
function choose(
  profile: Profile,
  pod: Pod,
  fitting: readonly NodeInfo[],
  snapshot: Snapshot,
  random: RandomSource,
): Pick<Decision, "node" | "feasible" | "scores" | "totals"> {
  const feasible = Object.freeze(fitting.map(({ name }) => name))
  if (feasible.length === 1) return { node: feasible[0], feasible, scores: [], totals: [] }
  const scores = profile.plugins.flatMap((plugin) =>
    scoresOf(plugin, profile.weights[plugin.name] ?? 1, pod, fitting, snapshot),
  )
  const totals = feasible.map((_, i) => scores.reduce((sum, each) => sum + (each.scores[i] as number) * each.weight, 0))
  const most = Math.max(...totals)
  const best = feasible.filter((_, i) => totals[i] === most)
  return {
    node: best[best.length > 1 ? random.draw("tie", best.length) : 0],
    feasible,
    scores,
    totals: Object.freeze(totals),
  }
}

function scoresOf(
  plugin: Plugin,
  weight: number,
  pod: Pod,
  nodes: readonly NodeInfo[],
  snapshot: Snapshot,
): readonly PluginScores[] {
  if (!plugin.score) return []
  const prepared = plugin.preScore?.(pod, nodes, snapshot) ?? { state: undefined }
  if (prepared === "skip") return []
  const raw = Object.freeze(nodes.map((node) => plugin.score?.(pod, node, prepared.state, snapshot) ?? 0))
  return [
    { plugin: plugin.name, weight, raw, scores: Object.freeze(plugin.normalise?.(raw, nodes, prepared.state) ?? raw) },
  ]
}

/** Runs the PostFilter plugins until one nominates a node. If none does, their reasons are appended to the message. */
function runPostFilters(
  { plugins }: Profile,
  attempt: Attempt,
  snapshot: Snapshot,
  diagnosis: Diagnosis,
  random: RandomSource,
): Pick<Decision, "message" | "nominated" | "victims" | "rejections"> {
  const { rejections, others } = diagnosis
  const failed: FailedAttempt = {
    pod: attempt.pod,
    snapshot,
    rejectionOf: (node) => rejections.get(node) ?? others ?? notEvaluated,
    dryRun: (node) => whatIf(attempt, node, snapshot),
    draw: (below) => random.draw("preemption", below),
  }
  const reasons: string[] = []
  let nominated: string | undefined
  for (const plugin of plugins) {
    const result = plugin.postFilter?.(failed)
    if (result?.type === "nominate")
      return { message: fitMessage(diagnosis), nominated: result.node, victims: result.victims, rejections }
    if (!result) continue
    reasons.push(result.why)
    if (result.giveUp) nominated = ""
  }
  return {
    message: fitMessage({ ...diagnosis, ...(reasons.length > 0 ? { postFilterMessage: reasons.join(", ") } : {}) }),
    nominated,
    victims: [],
    rejections,
  }
}

const notEvaluated = reject("", "UnschedulableAndUnresolvable")

import type { EtcdView, GraphObject, ObjectGraph, Role } from "../../../../worker/protocol/diagram.ts"
import type { HostView, NodeView } from "../../../../worker/protocol/protocol.ts"
import type { Visits } from "../../../../worker/protocol/visits.ts"
import type { Appearance } from "../cards/appearance.ts"
import { isHealthy } from "../cards/machine-cards.ts"
import type { Block } from "../layout/block.ts"
import { fold } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { isNamed } from "../named.ts"

/** What the Cluster view is laid out from. */
export interface ClusterFacts {
  readonly hosts: readonly HostView[]
  readonly nodes: ReadonlyMap<string, NodeView>
  readonly graph: ObjectGraph
  readonly appearances: ReadonlyMap<string, Appearance>
  /** Its revision has as many digits as the real one, which the card draws by itself. */
  readonly etcd: EtcdView | undefined
  readonly visits: Visits
  /** The keys that a lesson names. Their cards are never dropped for space. */
  readonly named: readonly string[]
  /** Draws the node whose card is open, at this width. Its code loads only then. */
  readonly openNode?: { readonly name: string; readonly blockOf: (sheet: Sheet, width: number) => Block } | undefined
  /** Set for a large cluster, whose Pods are squares on a canvas. The graph then has no Pods. */
  readonly overview?: PodCounts | undefined
}

export interface PodCounts {
  /** The most Pods that a node has had, or is expected to get. */
  readonly perNode: number
  readonly unscheduled: number
}

export const withRole = ({ appearances }: ClusterFacts, role: Role): readonly Appearance[] =>
  [...appearances.values()].filter(({ object }) => object.role === role)

export const podsOn = (facts: ClusterFacts, node: string): readonly Appearance[] =>
  withRole(facts, "pod").filter(({ object }) => object.pod?.node === node)

/** Whether no Pod among these is coming or going. */
export const areSettled = (pods: readonly Appearance[]): boolean => pods.every(({ object }) => object.look === "ready")

export const apiServerService = "services/default/kubernetes"

/** The keys of the Services that can select Pods. */
export const podServices = (facts: ClusterFacts): readonly string[] =>
  withRole(facts, "service").flatMap(({ object: { key, missing } }) =>
    key === apiServerService || missing ? [] : [key],
  )

export const hasFailed = (host: HostView): boolean =>
  !isHealthy(host) || host.processes.some(({ condition }) => condition !== "running")

/** Whether a step names a machine, or one of its processes or static Pods. */
export const namesMachine = ({ named }: ClusterFacts, { name, role }: HostView): boolean =>
  isNamed(named, name) ||
  named.some((key) => key.startsWith(`${name}/`) || key.endsWith(`-${name}`) || (key === "nodes" && role === "worker"))

/** Whether a card is kept when its row folds: a step names it, or it has a fault. */
export const isEssential = ({ named }: ClusterFacts, { key, problem, missing }: GraphObject): boolean =>
  Boolean(problem ?? missing) || isNamed(named, key) || named.includes(key.slice(0, key.indexOf("/")))

/** Once controllers fold, a healthy workload's Pods stand for it, unless it has none or is the only workload. */
export const keepsController = (sheet: Sheet, facts: ClusterFacts, workload: GraphObject): boolean =>
  sheet.fold < fold.controllers ||
  isEssential(facts, workload) ||
  workload.slots?.length === 0 ||
  withRole(facts, "workload").length === 1

/** The overview draws at most this many workloads, and as many Services. */
const summarisedMax = 12

/** The objects that the overview draws, broken ones first, and the number that it leaves out. */
export function summarise(
  { overview }: ClusterFacts,
  all: readonly Appearance[],
): { readonly shown: readonly Appearance[]; readonly omitted: number } {
  if (!overview || all.length <= summarisedMax) return { shown: all, omitted: 0 }
  const brokenFirst = all.toSorted((a, b) => Number(!a.object.problem) - Number(!b.object.problem))
  const chosen = new Set(brokenFirst.slice(0, summarisedMax))
  return { shown: all.filter((each) => chosen.has(each)), omitted: all.length - summarisedMax }
}

/** Whether the page hides what the learner has not looked at, so that an empty place may not be empty. */
export const isUnobserved = ({ hosts }: ClusterFacts): boolean => hosts.some(({ unobserved }) => unobserved)

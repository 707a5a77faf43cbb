// What an open card has inside, and which of it is joined by lines.
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphEdge, GraphObject } from "../../../../worker/protocol/diagram.ts"
import { isSubject } from "../direction.ts"
import type { DrawnLink, Graph } from "../layered/graph.ts"
import type { Chain } from "./attachments.ts"
import type { MapFacts } from "./facts.ts"
import { isShown, type Unit } from "./units.ts"

/** It depends on no size, so every attempt at a layout shares it. */
export interface Inside {
  readonly unit: Unit
  readonly objects: readonly GraphObject[]
  /** The way of requests to the Pods, with what belongs to single Pods. */
  readonly main: Graph
  /** What all its Pods have in common. */
  readonly common: Graph
  readonly omitted: number
}

/** So many Pods stand for the rest, as room runs out. */
export const sampleSizes = [12, 6, 3, 1] as const
/** Healthy Pods keep the other places, or a partial outage would look like a total one. */
const problemsShare = 1 / 3

function sampleOf(pods: readonly GraphObject[], size: number): readonly GraphObject[] {
  const problemsFirst = Math.ceil(size * problemsShare)
  const broken = pods.filter(({ problem }) => problem)
  const ranked = [
    ...broken.slice(0, problemsFirst),
    ...pods.filter(({ problem, look }) => !problem && look !== "completed"),
    ...broken.slice(problemsFirst),
    ...pods.filter(({ problem, look }) => !problem && look === "completed"),
  ]
  // Each kind of problem keeps one Pod, however few are drawn.
  const firsts = [...groupBy(broken, ({ problem }) => (typeof problem === "object" ? problem.say : "")).values()]
  const distinct = firsts.flatMap(([first]) => first ?? [])
  const kept = new Set([...new Set([...distinct, ...ranked])].slice(0, Math.max(size, distinct.length)))
  return pods.filter((pod) => kept.has(pod))
}

/** Of a Deployment's empty ReplicaSets only the newest is shown: the one that a rollback returns to. */
const isWorthShowing = ({ revision }: GraphObject, all: readonly GraphObject[]): boolean =>
  revision?.stage !== "retired" ||
  !all.some((other) => other.revision?.stage === "retired" && other.revision.number > revision.number)

function graphOf({ graph, appearances }: MapFacts, objects: readonly GraphObject[]): Graph {
  const keys = new Set(objects.map(({ key }) => key))
  const linkOf = ({ from, to, type, state }: GraphEdge): DrawnLink => {
    const flow = type === "selects" && ({ purpose: "flow", colour: appearances.get(to)?.colour } as const)
    return { from, to, isReversed: type === "owns" || type === "protects", wire: { from, to, state, ...flow } }
  }
  const links = graph.edges.filter(({ from, to }) => keys.has(from) && keys.has(to)).map(linkOf)
  return { nodes: objects.map(({ key }) => ({ id: key })), links, keepsOrder: true }
}

export function insideOf(
  facts: MapFacts,
  unit: Unit,
  chains: readonly Chain[],
  podsMax: number = sampleSizes[0],
): Inside {
  const shown = (objects: readonly GraphObject[]): readonly GraphObject[] =>
    objects.filter((each) => isShown(facts, each))
  const revisions = shown(unit.revisions).filter(
    (each) =>
      isWorthShowing(each, unit.revisions) && (each.revision?.stage !== "retired" || !facts.toggled.has(unit.key)),
  )
  const ownerOf = new Map(
    facts.graph.edges.flatMap(({ from, to, type }) => (type === "owns" ? [[to, from] as const] : [])),
  )
  const ownerRank = ({ key }: GraphObject): number =>
    unit.revisions.findIndex((owner) => owner.key === ownerOf.get(key))
  const pods = sampleOf(unit.pods, podsMax).toSorted((a, b) => ownerRank(a) - ownerRank(b))
  // A claim stands beside the Pods that use it. So does an account in a lesson on those, and all that a lone Pod uses.
  const isOfPods = ({ ties, objects }: Chain): boolean =>
    unit.object.role === "pod" ||
    (isSubject(facts.display, "rbac") && objects.some(({ kind }) => kind === "ServiceAccount")) ||
    (objects.some(({ kind }) => kind === "PersistentVolumeClaim") &&
      ties.some(({ from }) => pods.some(({ key }) => key === from)))
  const objectsIn = (own: readonly Chain[]): readonly GraphObject[] => own.flatMap(({ objects }) => objects)
  const main = [...shown(unit.services), ...pods, ...revisions, ...objectsIn(chains.filter(isOfPods))]
  const common = objectsIn(chains.filter((chain) => !isOfPods(chain)))
  const omitted = unit.pods.length - pods.length
  return { unit, objects: [...main, ...common], main: graphOf(facts, main), common: graphOf(facts, common), omitted }
}

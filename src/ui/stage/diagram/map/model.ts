import { isSubject } from "../direction.ts"
import { withFaultyParts } from "../faulty-parts.ts"
import type { Graph } from "../layered/graph.ts"
import { arrowsOf, collectorsOf } from "./arrows.ts"
import { entranceNodes, type EntranceNode } from "./entrances.ts"
import type { MapFacts } from "./facts.ts"
import { insideOf, type Inside } from "./inside.ts"
import { nodesOf, type MapNode, type Nodes } from "./nodes.ts"
import type { Unit } from "./units.ts"

/** What the map has, before anything has a size. */
export interface MapModel extends Nodes {
  readonly facts: MapFacts
  readonly entrances: readonly EntranceNode[]
  readonly graph: Graph
  readonly insides: ReadonlyMap<string, Inside>
  readonly collectors: ReadonlyMap<string, number>
  /** What nearly all names of workloads begin with, such as that of a Helm release. */
  readonly prefix: string
}

const prefixedMin = 3
/** A chart's subcharts often have other names, which must not make all the rest long. */
const prefixedShare = 0.8

export const withoutPrefix = (name: string, prefix: string): string =>
  name.startsWith(prefix) ? name.slice(prefix.length) : name

function commonPrefix(units: readonly Unit[]): string {
  const names = units.map(({ object }) => object.name)
  const prefixes = new Set(
    names.flatMap((name) => [...name.matchAll(/-(?=[a-z]{2})/g)].map(({ index }) => name.slice(0, index + 1))),
  )
  const isShared = (prefix: string): boolean => {
    const rests = names.filter((name) => name.startsWith(prefix)).map((name) => withoutPrefix(name, prefix))
    const isClear = rests.every((rest) => /^[a-z]{2}/.test(rest) && !names.includes(rest))
    return isClear && rests.length >= Math.max(prefixedMin, prefixedShare * names.length)
  }
  return [...prefixes].toSorted((a, b) => b.length - a.length).find(isShared) ?? ""
}

export function modelOf(directed: MapFacts): MapModel {
  const facts = { ...directed, display: withFaultyParts(directed.display, directed.graph) }
  const map = nodesOf(facts)
  const entrances = entranceNodes(facts, map)
  const stores = new Set(facts.system.workloads.flatMap(({ key, isStore }) => (isStore ? key : [])))
  // Stores come last. In a lesson on permissions, the accounts come first.
  const isAboutAccounts = isSubject(facts.display, "rbac")
  const rankOf = ({ id, type }: MapNode): number => (isAboutAccounts && type === "object" ? -1 : Number(stores.has(id)))
  return {
    ...map,
    facts,
    entrances,
    graph: {
      nodes: [...entrances, ...map.nodes.toSorted((a, b) => rankOf(a) - rankOf(b))],
      links: arrowsOf(facts, map, entrances),
    },
    insides: new Map(
      map.nodes.flatMap((node) => (node.type === "open" ? [[node.id, insideOf(facts, node.unit, node.chains)]] : [])),
    ),
    collectors: collectorsOf(facts, map),
    prefix: commonPrefix(map.units),
  }
}

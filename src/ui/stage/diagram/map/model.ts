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
  /** What the names of all workloads begin with, such as that of a Helm release. */
  readonly prefix: string
}

const prefixedMin = 3

function commonPrefix(units: readonly Unit[]): string {
  const names = units.map(({ object }) => object.name)
  const words = names[0]?.split("-").slice(0, -1) ?? []
  const prefixes = words.map((_, i) => `${words.slice(0, i + 1).join("-")}-`)
  const isShared = (prefix: string): boolean =>
    names.every((name) => name.startsWith(prefix) && /^[a-z]{2}/.test(name.slice(prefix.length)))
  return (names.length >= prefixedMin && prefixes.findLast(isShared)) || ""
}

export function modelOf(facts: MapFacts): MapModel {
  const map = nodesOf(facts)
  const entrances = entranceNodes(facts, map)
  const stores = new Set(facts.system.workloads.flatMap(({ key, isStore }) => (isStore ? key : [])))
  const isStore = ({ id }: MapNode): number => Number(stores.has(id))
  return {
    ...map,
    facts,
    entrances,
    graph: {
      nodes: [...entrances, ...map.nodes.toSorted((a, b) => isStore(a) - isStore(b))],
      links: arrowsOf(facts, map, entrances),
    },
    insides: new Map(
      map.nodes.flatMap((node) => (node.type === "open" ? [[node.id, insideOf(facts, node.unit, node.chains)]] : [])),
    ),
    collectors: collectorsOf(facts, map),
    prefix: commonPrefix(map.units),
  }
}

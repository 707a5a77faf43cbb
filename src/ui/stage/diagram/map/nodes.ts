// Decides which cards the map has, and which of them are open. Health has no say in it, so a fault moves no card.
import { baseName } from "../../../../core/base/base-name.ts"
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { apiServerService } from "../cluster/facts.ts"
import type { GraphNode } from "../layered/graph.ts"
import { chainsOf, isOwner, type Chain } from "./attachments.ts"
import { backgroundOf } from "./background.ts"
import type { MapFacts } from "./facts.ts"
import { isNamedKey, isShown, startsOpen, unitsOf, type Unit } from "./units.ts"

export type MapNode = GraphNode &
  (
    | { readonly type: "closed"; readonly unit: Unit }
    | { readonly type: "open"; readonly unit: Unit; readonly chains: readonly Chain[] }
    | { readonly type: "object"; readonly object: GraphObject }
    /** A Service that is called, and does not exist. */
    | { readonly type: "missing"; readonly name: string }
    | { readonly type: "namespace"; readonly name: string; readonly units: readonly Unit[] }
  )

export interface Nodes {
  readonly nodes: readonly MapNode[]
  /** The cards of the background that are the cause of a failure. They are not in the graph, so they move no other. */
  readonly asides: readonly MapNode[]
  readonly units: readonly Unit[]
  /** By the key of each object that is drawn or stands in a closed card, the ID of its node. */
  readonly nodeOf: ReadonlyMap<string, string>
  /** The keys of the objects that have a card, on the map or inside an open one. */
  readonly drawn: ReadonlySet<string>
  readonly isDetailed: boolean
  /** Whether namespaces can be closed. */
  readonly isGrouped: boolean
}

/** With more workloads than this, each namespace is one card until it is opened. */
const ungroupedMax = 40

export const namespaceId = (name: string): string => `namespaces/${name}`

const partsOf = ({ object, services, pods, revisions }: Unit): readonly GraphObject[] => [
  object,
  ...services,
  ...pods,
  ...revisions,
]

function openUnits(facts: MapFacts, units: readonly Unit[], chains: readonly Chain[]): ReadonlySet<string> {
  const isAskedFor = ({ key }: GraphObject): boolean => isNamedKey(facts, key)
  const hasNamedPart = (unit: Unit): boolean =>
    partsOf(unit).slice(1).some(isAskedFor) ||
    chains.some(({ users, objects }) => users.has(unit.key) && objects.some(isAskedFor))
  const isOpen = (unit: Unit): boolean =>
    unit.pods.some(({ key }) => key === facts.openPod?.object.key) ||
    (facts.toggled.get(unit.key) ?? (startsOpen(facts, units) || hasNamedPart(unit)))
  return new Set(units.filter(isOpen).map(({ key }) => key))
}

/** The routes, the Services that lead to no single workload, and what delivers or owns workloads. */
function objectsBefore(facts: MapFacts, unitOf: ReadonlyMap<string, string>): readonly GraphObject[] {
  const isOnTheWay = ({ role, key }: GraphObject): boolean =>
    ["gateway", "route", "service"].includes(role) &&
    !unitOf.has(key) &&
    (key !== apiServerService || facts.system.calls.some(({ to }) => to === key))
  return facts.graph.objects.filter(
    (object) => (isOnTheWay(object) || isOwner(facts, object)) && isShown(facts, object),
  )
}

/** The Services that failing calls name, and that are like none in the cluster. */
function missingServices({ graph, system: { calls, faults } }: MapFacts): readonly string[] {
  const isUnknown = (from: string, to: string): boolean =>
    faults.some(({ key, say }) => key === from && say === "unknownName") && !graph.objects.some(({ key }) => key === to)
  return [...new Set(calls.flatMap(({ from, to, failure }) => (to && failure && isUnknown(from, to) ? to : [])))]
}

export function nodesOf(facts: MapFacts): Nodes {
  const all = unitsOf(facts)
  const isDetailed = startsOpen(facts, all)
  const isBackground = backgroundOf(facts, isDetailed)
  const units = all.filter(({ object }) => !isBackground(object))
  const unitOf = new Map(all.flatMap((unit) => partsOf(unit).map(({ key }) => [key, unit.key] as const)))
  const chains = chainsOf(facts, unitOf)
  const open = openUnits(facts, units, chains)
  const openUsers = ({ users }: Chain): readonly string[] => [...users].filter((key) => open.has(key))
  // What several open cards share stands beside them. So does what nothing uses, unless the map is about calls.
  const isBeside = (chain: Chain): boolean =>
    openUsers(chain).length > 1 ||
    (chain.users.size === 0 && (isDetailed || chain.objects.some(({ key }) => isNamedKey(facts, key))))
  const before = objectsBefore(facts, unitOf)
  const others = [
    ...before.filter((object) => !isBackground(object)),
    ...chains.filter(isBeside).flatMap(({ objects }) => objects),
  ]
  const missing = missingServices(facts)

  const byNamespace = groupBy(units, ({ object }) => object.namespace)
  const isGrouped = units.length > ungroupedMax && byNamespace.size > 1
  const isFolded = (namespace: string): boolean =>
    isGrouped && byNamespace.has(namespace) && !facts.toggled.get(namespaceId(namespace))
  const areaOf = (namespace = ""): string => (byNamespace.size > 1 && byNamespace.has(namespace) ? namespace : "")
  const unitNode = (unit: Unit): MapNode => {
    const common = { id: unit.key, area: areaOf(unit.object.namespace), unit }
    if (!open.has(unit.key)) return { ...common, type: "closed" }
    return { ...common, type: "open", chains: chains.filter((chain) => openUsers(chain).join() === unit.key) }
  }
  const nodes: readonly MapNode[] = [
    ...units.filter(({ object }) => !isFolded(object.namespace)).map(unitNode),
    ...others
      .filter(({ namespace }) => !isFolded(namespace))
      .map((object): MapNode => ({ type: "object", id: object.key, area: areaOf(object.namespace), object })),
    ...[...byNamespace]
      .filter(([name]) => isFolded(name))
      .map(([name, own]): MapNode => ({ type: "namespace", id: namespaceId(name), name, units: own })),
    ...missing.map((id): MapNode => ({ type: "missing", id, name: baseName(id), area: areaOf(id.split("/")[1]) })),
  ]

  const inside = nodes.flatMap((node) =>
    node.type === "open"
      ? [...partsOf(node.unit), ...node.chains.flatMap(({ objects }) => objects)].map((object) => ({
          object,
          node: node.id,
        }))
      : [],
  )
  const nodeIn = (namespace: string, own: string): string => (isFolded(namespace) ? namespaceId(namespace) : own)
  const isAside = (object: GraphObject): boolean =>
    isBackground(object) && facts.system.faults.some(({ key, role }) => key === object.key && role !== "affected")
  return {
    nodes,
    asides: [
      ...all.filter(({ object }) => isAside(object)).map((unit): MapNode => ({ type: "closed", id: unit.key, unit })),
      ...before.filter(isAside).map((object): MapNode => ({ type: "object", id: object.key, object })),
    ],
    units,
    isDetailed,
    isGrouped,
    nodeOf: new Map([
      ...inside.map(({ object, node }) => [object.key, node] as const),
      ...units.flatMap((unit) =>
        partsOf(unit).map(({ key }) => [key, nodeIn(unit.object.namespace, unit.key)] as const),
      ),
      ...others.map(({ key, namespace }) => [key, nodeIn(namespace, key)] as const),
      ...missing.map((key) => [key, key] as const),
    ]),
    drawn: new Set([
      ...nodes.map(({ id }) => id),
      ...inside.flatMap(({ object }) => (isShown(facts, object) ? object.key : [])),
    ]),
  }
}

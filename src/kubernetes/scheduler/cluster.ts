import { deepFreeze } from "../../core/base/freeze.ts"
import { prefixEnd, Table } from "../../core/base/table.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import type { Snapshot, Source } from "./framework.ts"
import { emptyNode, podInfo, withNode, withPod, withoutPod, type NodeInfo } from "./node-info.ts"

/**
 * The scheduler's cache: nodes with their Pods, including assumed Pods (those for which a node was chosen, but whose
 * binding has not been observed yet).
 */
export interface Cluster {
  readonly infos: Table<string, NodeInfo>
  /** The names of existing nodes, by zone, in the order they were added. */
  zones: readonly Zone[]
  /** The node on which each Pod is counted, by uid. */
  readonly placed: Table<string, string>
  /** Assumed Pods, by uid: assigned to a node, but not yet seen as bound. */
  readonly assumed: Table<string, string>
  /**
   * `nominated` has the Pods that are nominated to a node, keyed by "node/uid". `nominations` maps a Pod's UID to its
   * nominated node.
   */
  readonly nominated: Table<string, Pod>
  readonly nominations: Table<string, string>
  /** The number of nodes that have each image. */
  readonly images: Table<string, number>
}

interface Zone {
  readonly name: string
  readonly nodes: readonly string[]
}

export const emptyCluster = (): Cluster => ({
  infos: new Table(),
  zones: Object.freeze([]),
  placed: new Table(),
  assumed: new Table(),
  nominated: new Table(),
  nominations: new Table(),
  images: new Table(),
})

const uidOf = ({ metadata }: ApiObject): string => metadata.uid ?? ""

// Caches the ordered list of nodes for each `infos` table, because a scheduling cycle reads many nodes and few change
// between cycles.
const lists = new WeakMap<
  Table<string, NodeInfo>,
  { readonly zones: readonly Zone[]; readonly nodes: NodeInfo[]; readonly places: ReadonlyMap<string, number> }
>()

function setInfo({ infos }: Cluster, info: NodeInfo): void {
  infos.set(info.name, info)
  const list = lists.get(infos)
  const place = list?.places.get(info.name)
  if (list && place !== undefined) list.nodes[place] = info
}

function nodesOf({ infos, zones }: Cluster): readonly NodeInfo[] {
  const cached = lists.get(infos)
  if (cached?.zones === zones) return cached.nodes
  const names = interleaveZones(zones)
  const nodes = names.map((name) => infos.get(name) ?? emptyNode(name))
  lists.set(infos, { zones, nodes, places: new Map(names.map((name, i) => [name, i])) })
  return nodes
}

/** Interleaves the zones' nodes, so that a search that stops early still covers all zones. */
function interleaveZones(zones: readonly Zone[]): readonly string[] {
  const longest = Math.max(0, ...zones.map(({ nodes }) => nodes.length))
  return Array.from({ length: longest }, (_, i) => zones.flatMap(({ nodes }) => nodes[i] ?? [])).flat()
}

/** A view of the cache, valid only until the cache changes. */
export function snapshotOf(cluster: Cluster, list: (source: Source) => readonly ApiObject[]): Snapshot {
  return {
    nodes: nodesOf(cluster),
    node: (name) => cluster.infos.get(name),
    nodesWithImage: (name) => cluster.images.get(name) ?? 0,
    nominatedOn: (node) =>
      cluster.nominated.size === 0 ? [] : cluster.nominated.values(`${node}/`, prefixEnd(`${node}/`)).map(podInfo),
    list,
  }
}

/** Adds or updates a node. */
export function setNode(cluster: Cluster, node: Node): void {
  const { name } = node.metadata
  const before = cluster.infos.get(name) ?? emptyNode(name)
  const zone = zoneOf(node)
  if (!before.node || zoneOf(before.node) !== zone)
    cluster.zones = withName(withoutName(cluster.zones, name), zone, name)
  const after = withNode(before, node)
  countImages(cluster, before, -1)
  countImages(cluster, after, 1)
  setInfo(cluster, after)
}

/** Removes a node. Its entry is kept while it still has Pods. */
export function removeNode(cluster: Cluster, name: string): void {
  const info = cluster.infos.get(name)
  if (!info) return
  cluster.zones = withoutName(cluster.zones, name)
  countImages(cluster, info, -1)
  if (info.pods.length > 0) setInfo(cluster, withNode(info, undefined))
  else cluster.infos.delete(name)
}

function countImages({ images }: Cluster, info: NodeInfo, by: number): void {
  for (const name of Object.keys(info.images)) {
    const count = (images.get(name) ?? 0) + by
    if (count > 0) images.set(name, count)
    else images.delete(name)
  }
}

const zoneOf = ({ metadata: { labels } }: Node): string =>
  `${labels?.["topology.kubernetes.io/region"] ?? ""}/${labels?.["topology.kubernetes.io/zone"] ?? ""}`

function withName(zones: readonly Zone[], zone: string, name: string): readonly Zone[] {
  const known = zones.some((each) => each.name === zone)
  return deepFreeze(
    known
      ? zones.map((each) => (each.name === zone ? { ...each, nodes: [...each.nodes, name] } : each))
      : [...zones, { name: zone, nodes: [name] }],
  )
}

function withoutName(zones: readonly Zone[], name: string): readonly Zone[] {
  return deepFreeze(
    zones
      .map((zone) =>
        zone.nodes.includes(name) ? { ...zone, nodes: zone.nodes.filter((each) => each !== name) } : zone,
      )
      .filter(({ nodes }) => nodes.length > 0),
  )
}

/** Adds or updates a bound Pod. */
export function setPod(cluster: Cluster, pod: Pod): void {
  const uid = uidOf(pod)
  place(cluster, pod, pod.spec.nodeName ?? "")
  cluster.assumed.delete(uid)
  forgetNomination(cluster, uid)
}

/** Counts the Pod on a node until it is seen as bound or {@link forget forgotten}. */
export function assume(cluster: Cluster, pod: Pod, node: string): void {
  place(cluster, pod, node)
  cluster.assumed.set(uidOf(pod), node)
  forgetNomination(cluster, uidOf(pod))
}

/** Removes an assumed or bound Pod. */
export function forget(cluster: Cluster, uid: string): void {
  removeFromNode(cluster, uid)
  cluster.assumed.delete(uid)
}

function place(cluster: Cluster, pod: Pod, node: string): void {
  removeFromNode(cluster, uidOf(pod))
  setInfo(cluster, withPod(cluster.infos.get(node) ?? emptyNode(node), podInfo(pod)))
  cluster.placed.set(uidOf(pod), node)
}

function removeFromNode(cluster: Cluster, uid: string): void {
  const info = cluster.infos.get(cluster.placed.get(uid) ?? "")
  cluster.placed.delete(uid)
  if (!info) return
  const left = withoutPod(info, uid)
  if (left.node || left.pods.length > 0) setInfo(cluster, left)
  else cluster.infos.delete(left.name)
}

/** Sets the Pod's nominated node. "" clears it. */
export function nominate(cluster: Cluster, pod: Pod, node: string): void {
  forgetNomination(cluster, uidOf(pod))
  if (!node) return
  cluster.nominated.set(`${node}/${uidOf(pod)}`, pod)
  cluster.nominations.set(uidOf(pod), node)
}

export function forgetNomination(cluster: Cluster, uid: string): void {
  const node = cluster.nominations.get(uid)
  if (node === undefined) return
  cluster.nominated.delete(`${node}/${uid}`)
  cluster.nominations.delete(uid)
}

import { groupBy } from "../../../../core/base/group.ts"
import type { GraphEdge, GraphObject, ObjectGraph, Role } from "../../../../worker/protocol/diagram.ts"

/** Repositories and Applications stand above the table. */
export type ColumnRole = Exclude<Role, "repository" | "application">

/** Requests reach the Pods from the left, and their owners stand to the right. */
const columnOrder: readonly ColumnRole[] = [
  "gateway",
  "route",
  "service",
  "pod",
  "revision",
  "workload",
  "attachment",
  "binding",
  "permissions",
  "volume",
]

/** A workload and the objects connected to it, or objects that are connected to no workload. */
interface Row {
  readonly key: string
  readonly namespace: string
  readonly objects: readonly GraphObject[]
}

export interface Table {
  readonly columns: readonly ColumnRole[]
  /** Sorted by namespace, with those of add-ons last. */
  readonly rows: readonly Row[]
  readonly edges: readonly GraphEdge[]
}

/** So many Pods of each owner stand for the rest in a large cluster. */
const sampleSize = 5
/** Healthy Pods keep the other places, or a partial outage would look like a total one. */
const problemsFirst = 3

function inSampleOrder(pods: readonly GraphObject[]): readonly GraphObject[] {
  const broken = pods.filter(({ problem }) => problem)
  const healthy = pods.filter(({ problem }) => !problem)
  return [...broken.slice(0, problemsFirst), ...healthy, ...broken.slice(problemsFirst)]
}

/** Keeps a few Pods of each owner, so that the owners and Services stay in sight. */
export function withSampledPods(graph: ObjectGraph): ObjectGraph {
  const ownerOf = new Map(graph.edges.filter(({ type }) => type === "owns").map(({ from, to }) => [to, from]))
  const pods = graph.objects.filter(({ role }) => role === "pod")
  const byOwner = groupBy(pods, ({ key }) => ownerOf.get(key) ?? key)
  const dropped = new Set([...byOwner.values()].flatMap((group) => inSampleOrder(group).slice(sampleSize)))
  return {
    ...graph,
    objects: graph.objects.filter((object) => !dropped.has(object)),
    omitted: graph.omitted + dropped.size,
  }
}

/** Arranges the graph with one column per role and one row per workload. */
export function tabulate(graph: ObjectGraph): Table {
  const objects = new Map(
    graph.objects.filter((object) => isShown(object, graph)).map((object) => [object.key, object]),
  )
  const edges = mergeAttachmentEdges(
    graph.edges.filter(({ from, to }) => objects.has(from) && objects.has(to)),
    objects,
  )
  const rowOf = assignRows([...objects.values()], edges)
  const ownerOf = new Map(edges.filter(({ type }) => type === "owns").map(({ from, to }) => [to, from]))
  const keys = [...objects.keys()]
  const ownerRank = ({ key }: GraphObject): number => keys.indexOf(ownerOf.get(key) ?? "")
  const byOwner = [...objects.values()].sort((a, b) => ownerRank(a) - ownerRank(b))
  const rows = [...new Set(rowOf.values())].map((key) => {
    const members = byOwner.filter((object) => rowOf.get(object.key) === key)
    // The workload that a row is named after may be left out of the diagram.
    const first = objects.get(key) ?? members.find(({ workload }) => workload === key)
    return { key, namespace: first?.namespace ?? "", objects: members }
  })
  return {
    columns: columnOrder.filter((role) => role === "pod" || byOwner.some((object) => object.role === role)),
    rows: rows.sort((a, b) => Number(isSystem(a)) - Number(isSystem(b)) || a.namespace.localeCompare(b.namespace)),
    // The arrow from a Gateway to its proxy's Deployment would run through every card of their row.
    edges: edges.filter(
      ({ from, to }) => objects.get(from)?.role !== "gateway" || objects.get(to)?.role !== "workload",
    ),
  }
}

const isSystem = ({ namespace }: Row): boolean => namespace.endsWith("-system")

/** Of a Deployment's empty ReplicaSets only the newest is shown: the one that a rollback returns to. */
function isShown({ key, role, revision, workload }: GraphObject, { objects }: ObjectGraph): boolean {
  if (role === "pod" || revision?.stage !== "retired") return key !== "services/default/kubernetes"
  return !objects.some(
    (other) =>
      other.workload === workload && other.revision?.stage === "retired" && other.revision.number > revision.number,
  )
}

/** One edge between a workload and a ConfigMap, claim or budget replaces those of all its Pods, if it is shown. */
function mergeAttachmentEdges(
  edges: readonly GraphEdge[],
  objects: ReadonlyMap<string, GraphObject>,
): readonly GraphEdge[] {
  const workloadOf = (key: string): string => objects.get(objects.get(key)?.workload ?? key)?.key ?? key
  const merged = edges.map((edge) => {
    if (edge.type === "uses") return { ...edge, from: workloadOf(edge.from) }
    return edge.type === "protects" ? { ...edge, to: workloadOf(edge.to) } : edge
  })
  return [...new Map(merged.map((edge) => [`${edge.from} ${edge.to}`, edge])).values()]
}

function assignRows(objects: readonly GraphObject[], edges: readonly GraphEdge[]): ReadonlyMap<string, string> {
  const rowOf = new Map<string, string>()
  const namespaceOf = new Map(objects.map(({ key, namespace }) => [key, namespace]))
  const spread = (start: readonly string[], { withinNamespace = false } = {}): void => {
    const queue = [...start]
    for (const key of queue)
      for (const { from, to } of edges) {
        const other = from === key ? to : to === key ? from : undefined
        if (other === undefined || rowOf.has(other)) continue
        if (withinNamespace && namespaceOf.get(other) !== namespaceOf.get(key)) continue
        rowOf.set(other, rowOf.get(key) ?? key)
        queue.push(other)
      }
  }
  for (const { key, role, workload, missing } of objects)
    if (["pod", "revision", "workload", "service"].includes(role)) rowOf.set(key, missing ? key : workload)
  // A route with backends in several namespaces belongs under its own.
  spread([...rowOf.keys()], { withinNamespace: true })
  spread([...rowOf.keys()])
  // A row is listed under the namespace of its first object, so a claim must come before its volume.
  for (const { key } of objects.toSorted((a, b) => Number(!a.namespace) - Number(!b.namespace))) {
    if (rowOf.has(key)) continue
    rowOf.set(key, key)
    spread([key])
  }
  return rowOf
}

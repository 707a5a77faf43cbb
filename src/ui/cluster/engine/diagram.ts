import { equalJson, type Json } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { DiagramData } from "../../../worker/protocol/diagram.ts"
import type { HostView, NodeView, OtherBranchView } from "../../../worker/protocol/protocol.ts"
import { mergeFlows, noFlows, type Flows } from "./flows.ts"

/** The data that a view draws for one branch at one time. */
export interface Scene {
  readonly branch: number
  readonly now: Micros
  readonly hosts: ReadonlyMap<string, HostView>
  readonly nodes: ReadonlyMap<string, NodeView>
  readonly traffic: Flows
  readonly diagram: DiagramData
}

const isEqual = (a: unknown, b: unknown): boolean => equalJson(a as Json, b as Json)

/** Unchanged values keep their identity, so that React does not render them again. */
const reuse = <T>(before: T | undefined, after: T): T =>
  before !== undefined && isEqual(before, after) ? before : after

/** Applies the parts that a frame carries. */
export function mergeDiagram(before: DiagramData, changed: DiagramData | undefined): DiagramData {
  if (!changed?.graph) return changed ? { ...before, ...changed } : before
  const known = new Map(before.graph?.objects.map((object) => [object.key, object]))
  const objects = changed.graph.objects.map((object) => reuse(known.get(object.key), object))
  return { ...before, ...changed, graph: reuse(before.graph, { ...changed.graph, objects }) }
}

/** Applies a frame's view of the branch that is shown beside the current one. */
export function mergeOtherBranch(before: Scene | undefined, view: OtherBranchView | undefined): Scene | undefined {
  if (!view) return before
  const visits = reuse(before?.diagram.visits, view.diagram.visits)
  return {
    branch: view.branch,
    now: view.now,
    hosts: byName(before?.hosts, view.hosts),
    nodes: byName(before?.nodes, view.nodes),
    traffic: mergeFlows(before?.traffic ?? noFlows, view.traffic),
    diagram: mergeDiagram(before?.diagram ?? {}, { ...view.diagram, ...(visits && { visits }) }),
  }
}

function byName<T extends HostView | NodeView>(
  before: ReadonlyMap<string, T> | undefined,
  views: readonly T[],
): ReadonlyMap<string, T> {
  return before && isEqual([...before.values()], views) ? before : new Map(views.map((view) => [view.name, view]))
}

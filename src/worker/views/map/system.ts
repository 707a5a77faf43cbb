// The cluster as the map's rules read it, at one moment.
import type { DiagnosisContext } from "../../../teaching/diagnosis/rule.ts"
import type { GraphObject, ObjectGraph } from "../../protocol/diagram.ts"
import { cardOfStop, type SystemMap } from "../../protocol/map.ts"
import { objectsOf, workloadKeyOf, workloadsIn, type Service, type Workload } from "../calls/workloads.ts"
import type { ObjectIndex } from "../graph/object-index.ts"
import { backendsOf } from "./backends.ts"

export interface System {
  readonly index: ObjectIndex
  readonly ctx: DiagnosisContext
  readonly graph: ObjectGraph
  /** The graph's objects, by key. */
  readonly drawn: ReadonlyMap<string, GraphObject>
  /** Those that are drawn. */
  readonly workloads: readonly Workload[]
  readonly services: readonly Service[]
  readonly backends: SystemMap["backends"]
  /** The key of the card that stands for a Pod or a Service. Any other key is its own card. */
  readonly cardOf: (key: string) => string
}

export function systemOf(index: ObjectIndex, graph: ObjectGraph, ctx: DiagnosisContext, before?: System): System {
  const drawn = new Map(graph.objects.flatMap((object) => (object.missing ? [] : [[object.key, object] as const])))
  const workloads = workloadsIn(index, (_, key) => drawn.has(key))
  const services: readonly Service[] = objectsOf(index, "services").filter(({ metadata }) =>
    drawn.has(`services/${metadata.namespace}/${metadata.name}`),
  )
  const backends = backendsOf(services, { workloads, drawn, before: before?.backends ?? {} })
  const cardOf = (key: string): string => cardOfStop(workloadKeyOf(index, key), backends)
  return { index, ctx, graph, drawn, workloads, services, backends, cardOf }
}

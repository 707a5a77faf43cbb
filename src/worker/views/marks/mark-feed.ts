import type { Kernel } from "../../../core/sim/kernel.ts"
import { isSyncing } from "../../../kubernetes/kubelet/pod-workers/observe.ts"
import type { DiagramData, DiagramRequest, ObjectGraph } from "../../protocol/diagram.ts"
import type { ObjectTracker } from "../object-changes.ts"
import { machinesOf } from "./machines.ts"
import { viewMarks, withMarks } from "./marks.ts"

interface FrameSources {
  readonly kernel: Kernel
  readonly objects: ObjectTracker
  readonly request: DiagramRequest
  readonly showsMachines: boolean
}

/**
 * Adds the marks to the graph. They change while no object does, as when an image has been pulled, so the feed keeps the
 * last graph and marks it again. In an idle cluster it does that only when the graph is new anyway.
 */
export class MarkFeed {
  #graph: ObjectGraph | undefined
  /** The JSON of the last marks. */
  #sent = ""
  #wasBusy = false

  add(data: DiagramData, { kernel, objects, request, showsMachines }: FrameSources): DiagramData {
    this.#graph = request.parts.includes("graph") ? (data.graph ?? this.#graph) : undefined
    if (!this.#graph) return data
    const readsMachines = showsMachines && !request.withoutCauses && !request.withoutPods
    const machines = readsMachines ? machinesOf(kernel) : undefined
    const isBusy = [...(machines?.values() ?? [])].some(({ kubelet }) => kubelet && isSyncing(kubelet))
    const mayHaveChanged = isBusy || this.#wasBusy
    this.#wasBusy = isBusy
    if (!data.graph && !mayHaveChanged) return data
    const marks = viewMarks(this.#graph, { kernel, objects, machines })
    const json = JSON.stringify(marks)
    if (!data.graph && json === this.#sent) return data
    this.#sent = json
    return { ...data, graph: withMarks(this.#graph, marks) }
  }
}

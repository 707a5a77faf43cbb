import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { GraphObject, ObjectGraph } from "../../protocol/diagram.ts"
import type { PodMarks } from "../../protocol/marks.ts"
import type { ObjectTracker } from "../object-changes.ts"
import type { Machine } from "./machines.ts"
import { podProgress } from "./pod-progress.ts"

export interface MarkSources {
  readonly kernel: Kernel
  readonly objects: ObjectTracker
  /** Undefined if the run hides causes or the machines' real state. */
  readonly machines: ReadonlyMap<string, Machine> | undefined
}

/** The marks of a graph's cards. A card without any is not listed. */
export interface Marks {
  readonly pods: Readonly<Record<string, PodMarks>>
}

export function viewMarks(graph: ObjectGraph, { kernel, objects, machines }: MarkSources): Marks {
  const pods: Record<string, PodMarks> = {}
  for (const card of graph.objects) {
    const pod = card.role === "pod" ? (objects.all.get(card.key) as Pod | undefined) : undefined
    if (!pod) continue
    const machine = machines?.get(pod.spec.nodeName ?? "")
    const progress = podProgress(card, pod, machine, kernel)
    if (progress) pods[card.key] = { progress }
  }
  return { pods }
}

export const withMarks = (graph: ObjectGraph, { pods }: Marks): ObjectGraph => ({
  ...graph,
  objects: graph.objects.map((card) => markedCard(card, pods[card.key])),
})

function markedCard(card: GraphObject, marks: PodMarks | undefined): GraphObject {
  if (!marks) return card
  const say = typeof card.detail === "object" ? card.detail.say : undefined
  const isRepeated = marks.progress !== undefined && (say === "readinessFailing" || say === "initialising")
  return { ...card, ...marks, ...(isRepeated && { detail: undefined }) }
}

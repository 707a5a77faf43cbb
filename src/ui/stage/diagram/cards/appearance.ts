import { useMemo } from "react"
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphObject, ObjectGraph } from "../../../../worker/protocol/diagram.ts"
import type { Text } from "../../../../messages/format.ts"
import { useText } from "../../../widgets/text.ts"
import type { TagSpan } from "../layout/content.ts"
import { factText, sentences } from "../scene.ts"
import { loadText } from "./load-gauge.ts"

/** What every card of an object needs. */
export interface Appearance {
  readonly object: GraphObject
  /** The identity colour of its workload. */
  readonly colour: string | undefined
  /** The box and its edges in words. */
  readonly description: string
  /** The Services that it is or belongs to, where there are too many for wires. */
  readonly tags?: readonly TagSpan[] | undefined
}

const colourCount = 8
/** Small clusters use the first colours, which are farthest from the status colours. */
const preferredCount = 3
const edgesDescribedMax = 8

/** The slot of each workload that has been drawn, so that it keeps its colour in every view and when others go. */
const assignedSlots = new Map<string, number>()
/** The workloads of the last graph. One that returns later gets its colour back only if that is free. */
let lastDrawn: ReadonlySet<string> = new Set()

/** A new workload's colour follows from its name, unless another workload has it. */
function identityColours({ objects }: ObjectGraph): ReadonlyMap<string, string> {
  const workloads = objects.filter(
    ({ key, role, workload, missing }) => key === workload && !missing && (role === "workload" || role === "pod"),
  )
  const uses = Array.from({ length: colourCount }, () => 0)
  const colours = new Map<string, string>()
  const knownFirst = workloads.toSorted((a, b) => Number(lastDrawn.has(b.key)) - Number(lastDrawn.has(a.key)))
  for (const { key, name } of knownFirst) {
    const fewest = Math.min(...uses)
    const preferred = assignedSlots.get(key) ?? name.length % preferredCount
    const slot = lastDrawn.has(key) || uses[preferred] === fewest ? preferred : uses.indexOf(fewest)
    assignedSlots.set(key, slot)
    uses[slot] = (uses[slot] ?? 0) + 1
    colours.set(key, `var(--identity-${slot})`)
  }
  lastDrawn = new Set(colours.keys())
  return colours
}

function describe(
  t: Text,
  {
    kind,
    name,
    namespace,
    status,
    detail,
    problem,
    pod,
    revision,
    gauges = [],
    health,
    drift = [],
    load,
    lastRestart,
  }: GraphObject,
): string {
  return sentences(
    t(namespace ? "views>object>namespaced" : "views>object>global", {
      kind,
      name,
      namespace,
      status: factText(t, status),
    }),
    pod?.node && t("views>object>onNode", { node: pod.node }),
    pod && pod.restarts > 0 && t("pod>restarts", { count: pod.restarts }),
    factText(t, lastRestart),
    load && loadText(t, load),
    revision && t(`views>revision>${revision.stage}`, { number: revision.number }),
    ...gauges.map((gauge) => `${gauge.name} ${gauge.text}`),
    health?.status,
    factText(t, detail),
    ...drift.map((fact) => factText(t, fact)),
    factText(t, problem),
    pod?.standIn && t("pod>standIn"),
  )
}

/** Most objects are the same from one graph to the next. */
const descriptions = new WeakMap<GraphObject, string>()

/** The appearance of each object, in the graph's order. */
export function appearancesOf(t: Text, graph: ObjectGraph): ReadonlyMap<string, Appearance> {
  const colours = identityColours(graph)
  const objects = new Map(graph.objects.map((object) => [object.key, object]))
  const edgesFrom = groupBy(graph.edges, ({ from }) => from)
  const callsFrom = groupBy(graph.calls ?? [], ({ from }) => from)
  const appearanceOf = (object: GraphObject): Appearance => {
    const edges = edgesFrom.get(object.key) ?? []
    const relations = edges.slice(0, edgesDescribedMax).map(({ to, type, state }) => {
      const { kind, name } = objects.get(to) ?? {}
      if (type === "routes" && state === "inactive") return t("views>relation>unattached", { kind, name })
      return t(`views>relation>${state}`, { verb: t(`views>edge>${type}`), kind, name })
    })
    const more = edges.length > relations.length && t("views>more", { count: edges.length - relations.length })
    const calls = (callsFrom.get(object.key) ?? []).slice(0, edgesDescribedMax).map(({ to, isFailing }) => {
      const { kind, name } = objects.get(to) ?? {}
      return t(isFailing ? "views>call>failing" : "views>call>answered", { kind, name })
    })
    const description = descriptions.get(object) ?? describe(t, object)
    descriptions.set(object, description)
    return {
      object,
      colour: object.missing ? undefined : colours.get(object.workload),
      description: sentences(description, ...relations, more, ...calls),
    }
  }
  return new Map(graph.objects.map((object) => [object.key, appearanceOf(object)]))
}

export function useAppearances(graph: ObjectGraph): ReadonlyMap<string, Appearance> {
  const t = useText()
  return useMemo(() => appearancesOf(t, graph), [t, graph])
}

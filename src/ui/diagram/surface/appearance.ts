import { useMemo } from "react"
import type { GraphObject, ObjectGraph } from "../../../protocol/diagram.ts"
import type { Text } from "../../../messages/format.ts"
import { useText } from "../../text.ts"
import { factText, sentences } from "./scene.ts"

/** What every card of an object needs. */
export interface Appearance {
  readonly object: GraphObject
  /** The identity colour of its workload. */
  readonly colour: string | undefined
  /** The box and its edges in words. */
  readonly description: string
}

const colourCount = 8
/** Small clusters use the first colours, which are farthest from the status colours. */
const preferredCount = 3
const edgesDescribedMax = 8

/** A workload's colour follows from its name unless an older workload has taken it, so colours rarely change. */
function identityColours({ objects }: ObjectGraph): ReadonlyMap<string, string> {
  const colours = new Map<string, string>()
  const taken = new Set<number>()
  for (const { key, name, role, workload, missing } of objects) {
    if (key !== workload || missing || (role !== "workload" && role !== "pod")) continue
    if (taken.size === colourCount) taken.clear()
    let slot = name.length % preferredCount
    if (taken.has(slot)) for (slot = 0; taken.has(slot);) slot++
    taken.add(slot)
    colours.set(key, `var(--identity-${slot})`)
  }
  return colours
}

function describe(t: Text, { kind, name, namespace, status, detail, problem, pod, revision }: GraphObject): string {
  return sentences(
    t(namespace ? "views>object>namespaced" : "views>object>global", {
      kind,
      name,
      namespace,
      status: factText(t, status),
    }),
    pod?.node && t("views>object>onNode", { node: pod.node }),
    pod && pod.restarts > 0 && t("pod>restarts", { count: pod.restarts }),
    revision && t(`views>revision>${revision.stage}`, { number: revision.number }),
    factText(t, detail),
    factText(t, problem),
    pod?.standIn && t("pod>standIn"),
  )
}

function cachedDescriber(t: Text): (object: GraphObject) => string {
  const cache = new WeakMap<GraphObject, string>()
  return (object) => {
    const description = cache.get(object) ?? describe(t, object)
    cache.set(object, description)
    return description
  }
}

/** The appearance of each object, in the graph's order. */
export function useAppearances(graph: ObjectGraph): ReadonlyMap<string, Appearance> {
  const t = useText()
  // Most objects are the same from one graph to the next.
  const describeOnce = useMemo(() => cachedDescriber(t), [t])
  return useMemo(() => {
    const colours = identityColours(graph)
    const objects = new Map(graph.objects.map((object) => [object.key, object]))
    const appearanceOf = (object: GraphObject): Appearance => {
      const edges = graph.edges.filter(({ from }) => from === object.key)
      const relations = edges.slice(0, edgesDescribedMax).map(({ to, type, state }) => {
        const { kind, name } = objects.get(to) ?? {}
        if (type === "routes" && state === "inactive") return t("views>relation>unattached", { kind, name })
        return t(`views>relation>${state}`, { verb: t(`views>edge>${type}`), kind, name })
      })
      const more = edges.length > relations.length && t("views>more", { count: edges.length - relations.length })
      return {
        object,
        colour: object.missing ? undefined : colours.get(object.workload),
        description: sentences(describeOnce(object), ...relations, more),
      }
    }
    return new Map(graph.objects.map((object) => [object.key, appearanceOf(object)]))
  }, [t, graph, describeOnce])
}

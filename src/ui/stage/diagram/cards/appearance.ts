import { useMemo } from "react"
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphObject, ObjectGraph, Role } from "../../../../worker/protocol/diagram.ts"
import type { Text } from "../../../../messages/format.ts"
import { useText } from "../../../widgets/text.ts"
import { versionColour } from "../../../widgets/version-colour.ts"
import { factText, sentences } from "../scene.ts"
import { countsText } from "./slots.ts"
import { loadText } from "./load-gauge.ts"

/** What every card of an object needs. */
export interface Appearance {
  readonly object: GraphObject
  /** The colour of its version. Only Pods and their controllers have one. */
  readonly colour: string | undefined
  /** Those of the Pods in its slots. */
  readonly slotColours?: readonly (string | undefined)[] | undefined
  /** Whether its image also runs in another version. */
  readonly hasOtherVersions?: boolean
  /** The box and its edges in words. */
  readonly description: string
}

const edgesDescribedMax = 8
const versionedRoles: readonly Role[] = ["pod", "revision", "workload"]

const colourOf = ({ versionIndex = 0 }: Pick<GraphObject, "versionIndex">): string => versionColour(versionIndex)

/** An object without an image, such as a custom resource, stands for itself. */
const imageOf = ({ image, workload }: GraphObject): string => image ?? workload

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
    placement,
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
    factText(t, placement),
    ...drift.map((fact) => factText(t, fact)),
    factText(t, problem),
    pod?.standIn && t("pod>standIn"),
  )
}

/** Most objects are the same from one graph to the next. */
const descriptions = new WeakMap<GraphObject, string>()

/** The appearance of each object, in the graph's order. */
export function appearancesOf(t: Text, graph: ObjectGraph): ReadonlyMap<string, Appearance> {
  const objects = new Map(graph.objects.map((object) => [object.key, object]))
  const edgesFrom = groupBy(graph.edges, ({ from }) => from)
  const callsFrom = groupBy(graph.calls ?? [], ({ from }) => from)
  const releases = graph.objects.filter(({ role }) => role === "pod" || role === "workload")
  const versions = groupBy(releases, imageOf)
  const appearanceOf = (object: GraphObject): Appearance => {
    const edges = edgesFrom.get(object.key) ?? []
    const relations = edges.slice(0, edgesDescribedMax).map(({ to, type, state }) => {
      const { kind, name } = objects.get(to) ?? {}
      if (type === "routes" && state === "inactive") return t("views>relation>unattached", { kind, name })
      return t(`views>relation>${state}`, { verb: t(`views>edge>${type}`), kind, name })
    })
    const more = edges.length > relations.length && t("views>more", { count: edges.length - relations.length })
    const calls = (callsFrom.get(object.key) ?? []).slice(0, edgesDescribedMax).map(({ to, isFailing, isBlocked }) => {
      const { kind, name } = objects.get(to) ?? {}
      return t(`views>call>${isBlocked ? "blocked" : isFailing ? "failing" : "answered"}`, { kind, name })
    })
    const description = descriptions.get(object) ?? describe(t, object)
    descriptions.set(object, description)
    const { role, missing, version } = object
    const isShort = object.slots?.some(({ look }) => look !== "ready") || object.slots?.length !== object.wanted
    const shortfall = isShort && countsText(t, object)
    const release = version && t("views>object>version", { version })
    return {
      object,
      colour: !missing && versionedRoles.includes(role) ? colourOf(object) : undefined,
      slotColours: object.slots?.map(colourOf),
      hasOtherVersions: (versions.get(imageOf(object)) ?? []).some((each) => each.version !== version),
      description: sentences(description, ...relations, more, ...calls, shortfall, release),
    }
  }
  return new Map(graph.objects.map((object) => [object.key, appearanceOf(object)]))
}

export function useAppearances(graph: ObjectGraph): ReadonlyMap<string, Appearance> {
  const t = useText()
  return useMemo(() => appearancesOf(t, graph), [t, graph])
}

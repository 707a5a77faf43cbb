import { useEffect } from "react"
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import {
  connectionParts,
  diagramParts,
  type Callout,
  type CardFact,
  type DiagramPart,
  type Direction,
  type MessageLevel,
  type MetricsTab,
  type Wording,
  type HistoryMode,
} from "../../../world/scenarios/direction.ts"
import { sendDirection } from "../../cluster/engine/connection.ts"

/** Later sources override earlier ones, field by field. The user's choices come from the diagram's menu, which a lecture hides. */
const sources = ["sandbox", "commands", "embed", "scenario", "lesson", "replay", "link", "user", "moment"] as const
type Source = (typeof sources)[number]

/** What the diagram draws, with every default filled in. */
export interface Display {
  readonly parts: readonly DiagramPart[]
  /** Further parts, which are drawn for a fault in them and do not change what the diagram is about. */
  readonly revealed?: readonly DiagramPart[]
  readonly facts: readonly CardFact[]
  readonly messages: MessageLevel
  readonly wording: Wording
  /** Only the worker reads it. Controls ask the policy. */
  readonly causes: "shown" | "hidden"
  readonly history: HistoryMode | undefined
  readonly include: readonly string[]
  readonly exclude: readonly string[]
  readonly camera: readonly string[]
  readonly callouts: readonly Callout[]
  readonly machines: readonly string[]
  readonly metrics: MetricsTab
  readonly workload: string
  readonly query: string
}

/** The display that directions add up to. */
export function displayOf(...directions: readonly (Direction | undefined)[]): Display {
  const field = <Name extends keyof Direction>(name: Name): Direction[Name] =>
    directions.findLast((direction) => direction?.[name] !== undefined)?.[name]
  const show = field("show") ?? ["all"]
  return {
    parts: diagramParts.filter((part) => show.includes(part) || show.includes("all")),
    facts: field("facts") ?? [],
    messages: field("messages") ?? "all",
    wording: field("wording") ?? "api",
    causes: field("causes") ?? "shown",
    history: field("history"),
    include: field("include") ?? [],
    exclude: field("exclude") ?? [],
    camera: field("camera") ?? [],
    callouts: field("callouts") ?? [],
    machines: field("machines") ?? [],
    metrics: field("metrics") ?? "workloads",
    workload: field("workload") ?? "",
    query: field("query") ?? "",
  }
}

export const isPartDrawn = ({ parts, revealed = [] }: Display, part: DiagramPart): boolean =>
  parts.includes(part) || revealed.includes(part)

export const isIncluded = ({ include }: Display, key: string): boolean =>
  include.some((prefix) => key.startsWith(prefix))

/** Whether a part is one of the few that are drawn, and so what the diagram is about. */
export const isSubject = ({ parts }: Pick<Display, "parts">, part: DiagramPart): boolean =>
  parts.includes(part) && parts.length < diagramParts.length / 2

/** Connections take the place of the nodes in the Cluster view, if they are its subject. */
export const connectionPartsOf = (display: Pick<Display, "parts">): readonly (typeof connectionParts)[number][] =>
  connectionParts.filter((part) => isSubject(display, part) && !display.parts.includes("nodes"))

interface DirectionState {
  readonly bySource: Readonly<Partial<Record<Source, Direction | undefined>>>
  /** The user has asked for the whole cluster, whatever the other sources say. */
  readonly isWhole: boolean
  /** Whether the sources leave out a part. */
  readonly isPartial: boolean
  readonly display: Display
}

function stateOf(bySource: DirectionState["bySource"], isWhole: boolean): DirectionState {
  const directed = displayOf(...sources.map((source) => bySource[source]))
  const isPartial = directed.parts.length < diagramParts.length
  return {
    bySource,
    isWhole,
    isPartial,
    display: isWhole ? { ...directed, parts: diagramParts, exclude: [] } : directed,
  }
}

const directionStore = createStore<DirectionState>()(() => stateOf({}, false))

directionStore.subscribe(
  ({ display }, before) => display.causes !== before.display.causes && sendDirection(display.causes),
)

export const useDirection = <T>(select: (state: DirectionState) => T): T => useStore(directionStore, select)

export const useDisplay = (): Display => useDirection(({ display }) => display)

export const currentDisplay = (): Display => directionStore.getState().display

/** Replaces what one source asks for. When a lesson changes a field, the user's earlier choice of it ends. */
export function setDirection(source: Source, direction: Direction | undefined): void {
  const { bySource, isWhole } = directionStore.getState()
  const isSame = (name: string): boolean =>
    JSON.stringify(direction?.[name as keyof Direction]) === JSON.stringify(bySource[source]?.[name as keyof Direction])
  const user = Object.fromEntries(
    Object.entries(bySource.user ?? {}).filter(([name]) => source === "moment" || isSame(name)),
  )
  directionStore.setState(stateOf({ ...bySource, user, [source]: direction }, isWhole && direction !== undefined))
}

/** Applies a choice from the diagram's menu. */
export function chooseDisplay(choice: Direction): void {
  const { bySource, isWhole } = directionStore.getState()
  directionStore.setState(stateOf({ ...bySource, user: { ...bySource.user, ...choice } }, isWhole && !choice.show))
}

export const showWholeCluster = (isWhole: boolean): void =>
  directionStore.setState(stateOf(directionStore.getState().bySource, isWhole))

/** Directs the diagram while the calling component is mounted. */
export function useDirectionSource(source: Source, direction: Direction | undefined): void {
  // Compared by value, because callers build the direction again with every frame.
  const json = JSON.stringify(direction ?? {})
  useEffect(() => setDirection(source, JSON.parse(json) as Direction), [source, json])
  useEffect(() => () => setDirection(source, undefined), [source])
}

import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Micros } from "../../core/base/time.ts"
import { diagramViews, type DiagramView } from "../../teaching/lessons/contract.ts"
import { isLive } from "../platform/is-live.ts"
import type { TypedQuery } from "../../worker/protocol/metrics.ts"
import type { HistoryRange } from "../../worker/protocol/history.ts"

export interface ComparedMoments {
  /** Undefined stands for a moment before the latest outage, which the engine finds. */
  readonly from: Micros | undefined
  readonly to: Micros
}

interface ViewState {
  readonly view: DiagramView
  /** Whether the user, an address or an author has chosen the view. Otherwise it follows the size of the system. */
  readonly isChosen: boolean
  /** Whether the map may take the place of a Cluster view that does not fit, and whether it has. */
  readonly fold: "allowed" | "refused" | "folded"
  /** The views that were shown during this activity. */
  readonly visited: readonly DiagramView[]
  readonly minimap: boolean
  readonly presenting: boolean
  /** Whether a second branch is shown beside the current one. */
  readonly sideBySide: boolean
  /** The input that the Sequence view shows; undefined follows the latest change. */
  readonly action: number | undefined
  /** When it changes, the diagram is laid out afresh, and cards do not keep their places. */
  readonly layoutGeneration: number
  readonly historyRange: HistoryRange
  /** While it is set, the History view lists what changed between these moments. */
  readonly comparedMoments: ComparedMoments | undefined
  /** How far back the graphs of the Metrics view go. */
  readonly rangeMinutes: number
  /** Whether it splits a workload's requests by Pod. */
  readonly byPod: boolean
  /** What the Metrics view wants completions for. */
  readonly typedQuery: TypedQuery | undefined
}

export const diagramView = createStore<ViewState>()(() => ({
  view: "cluster",
  isChosen: false,
  fold: "allowed",
  visited: [],
  minimap: false,
  presenting: false,
  sideBySide: false,
  action: undefined,
  layoutGeneration: 0,
  historyRange: { type: "story" },
  comparedMoments: undefined,
  rangeMinutes: 15,
  byPod: false,
  typedQuery: undefined,
}))

export const useDiagramView = <T>(select: (state: ViewState) => T): T => useStore(diagramView, select)

/** The Sequence and Requests views replay the past, which a served cluster cannot do. */
export const offeredViews = diagramViews.filter((view) => !isLive || (view !== "sequence" && view !== "path"))

/** Selects a view by its id. Returns false, and changes nothing, for any other value. */
export function showView(id: unknown, { mayFold = false } = {}): boolean {
  const view = offeredViews.find((each) => each === id)
  if (mayFold && view === "cluster" && diagramView.getState().fold === "folded") return true
  const fold = mayFold ? "allowed" : "refused"
  if (view)
    diagramView.setState(({ visited, view: before }) => ({
      view,
      isChosen: true,
      fold,
      visited: [...new Set([...visited, ...(mayFold ? [] : [before]), view])],
    }))
  return view !== undefined
}

/** Shows a view, and leaves the choice open. */
export const showDefaultView = (view: DiagramView = "cluster"): void =>
  diagramView.setState({ view, isChosen: false, fold: "allowed" })

export function foldToMap(): void {
  const { view, fold } = diagramView.getState()
  if (view === "cluster" && fold === "allowed") diagramView.setState({ view: "application", fold: "folded" })
}

export function unfoldMap(): void {
  if (diagramView.getState().fold === "folded") diagramView.setState({ view: "cluster", fold: "allowed" })
}

export const forgetVisitedViews = (): void => diagramView.setState({ visited: [] })

export const forgetLayout = (): void =>
  diagramView.setState(({ layoutGeneration }) => ({ layoutGeneration: layoutGeneration + 1 }))

export const toggleMinimap = (): void => diagramView.setState(({ minimap }) => ({ minimap: !minimap }))

export const setPresenting = (presenting: boolean): void => diagramView.setState({ presenting })

export const setSideBySide = (sideBySide: boolean): void => diagramView.setState({ sideBySide })

export const showSequenceOf = (action: number | undefined): void => diagramView.setState({ action })

export const setGraphOptions = (options: Partial<Pick<ViewState, "rangeMinutes" | "byPod">>): void =>
  diagramView.setState(options)

export const setHistoryRange = (historyRange: HistoryRange): void => diagramView.setState({ historyRange })

export const compareMoments = (comparedMoments: ComparedMoments | undefined): void =>
  diagramView.setState({ comparedMoments })

export const setTypedQuery = (typedQuery: TypedQuery | undefined): void => diagramView.setState({ typedQuery })

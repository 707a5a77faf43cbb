// Where each tool appears, and which tools are open.
import { isLive } from "../platform/is-live.ts"
import { hasContentFor, type ContentKind } from "./cluster-contents.ts"

const tabPanes = {
  lesson: "task",
  terminal: "dock",
  "task-editor": "editor",
  editor: "editor",
  browser: "browser",
  details: "drawer",
  objects: "drawer",
  events: "dock",
  traffic: "dock",
  compare: "dock",
  outline: "dock",
} as const

/** A tool. Lessons and embeds use these ids. */
export type Tab = keyof typeof tabPanes
export type PaneName = (typeof tabPanes)[Tab] | "diagram"

/** A cluster run by `orrery serve` has no lessons, and no branches to compare. */
export const allTabs = (Object.keys(tabPanes) as Tab[]).filter(
  (tab) => !isLive || (tab !== "lesson" && tab !== "compare"),
)

/** The tools that can be opened anywhere. The task's editor exists only in a lesson's step. */
export const tabs: readonly Tab[] = allTabs.filter((tab) => tab !== "task-editor")

export const paneOf = (tab: Tab | "diagram"): PaneName => (tab === "diagram" ? tab : tabPanes[tab])

/** What the user is doing, as far as it decides which tools are open at first. */
export type Arrangement = "lesson" | "project" | "practice" | "scenario" | "exam" | "sandbox" | "docked"

export interface Panes {
  readonly arrangement: Arrangement
  /** In the order in which they were last shown. Each pane shows the last of its own. */
  readonly openTabs: readonly Tab[]
  /** The tools that have been closed at some time. A lesson's header offers the way back to them. */
  readonly closedTabs: readonly Tab[]
  /** What a phone or an embed shows, which have room for one tool. */
  readonly sheet: Tab | "diagram"
  /** Whether the editor has taken room from the drawer, with which it shares a column. */
  readonly isEditorEnlarged: boolean
  readonly maximized: PaneName | undefined
  readonly timelineOpen: boolean
}

const initialTabs: Readonly<Record<Arrangement, readonly Tab[]>> = {
  lesson: [],
  project: ["editor", "terminal"],
  scenario: ["events", "traffic", "terminal"],
  practice: ["terminal"],
  exam: ["terminal"],
  docked: [],
  sandbox: ["editor", "terminal"],
}

export const initialPanes = (arrangement: Arrangement): Panes => ({
  arrangement,
  openTabs: initialTabs[arrangement],
  closedTabs: [],
  sheet: arrangement === "exam" || arrangement === "practice" ? "terminal" : "diagram",
  isEditorEnlarged: false,
  maximized: undefined,
  timelineOpen: arrangement === "sandbox",
})

/** Whether a lesson or task leads the user. All feedback then appears under the task. */
export const isGuided = ({ arrangement }: Panes): boolean => ["lesson", "project", "practice"].includes(arrangement)

/** Whether the panes leave most of their controls to menus. */
export const isCalm = (panes: Panes): boolean => isGuided(panes) || panes.arrangement === "docked"

/** Undefined if the pane is closed. */
export const shownTab = ({ openTabs }: Panes, pane: PaneName): Tab | undefined =>
  openTabs.findLast((tab) => paneOf(tab) === pane)

export const isTabShown = (panes: Panes, tab: Tab): boolean => shownTab(panes, paneOf(tab)) === tab

export const withTab = (panes: Panes, tab: Tab): Panes => ({
  ...panes,
  openTabs: [...panes.openTabs.filter((each) => each !== tab), tab],
  sheet: tab,
  isEditorEnlarged: tab === "editor" || (panes.isEditorEnlarged && paneOf(tab) !== "drawer"),
  maximized: panes.maximized === paneOf(tab) ? panes.maximized : undefined,
})

/** Its pane goes back to the tool that it showed before, if any. */
export function withoutTab(panes: Panes, tab: Tab): Panes {
  const rest = { ...panes, openTabs: panes.openTabs.filter((each) => each !== tab) }
  const next = shownTab(rest, paneOf(tab))
  return next ? { ...rest, sheet: panes.sheet === tab ? next : panes.sheet } : withoutPane(panes, paneOf(tab))
}

export const withoutPane = (panes: Panes, pane: PaneName): Panes => ({
  ...panes,
  openTabs: panes.openTabs.filter((tab) => paneOf(tab) !== pane),
  closedTabs: [...new Set([...panes.closedTabs, ...panes.openTabs.filter((tab) => paneOf(tab) === pane)])],
  sheet: paneOf(panes.sheet) === pane ? "diagram" : panes.sheet,
  maximized: panes.maximized === pane ? undefined : panes.maximized,
})

/** A lesson offers the terminal once it has been used, and while the learner writes. */
export const offersTerminal = (panes: Panes): boolean =>
  isGuided(panes) && (panes.closedTabs.includes("terminal") || shownTab(panes, "editor") !== undefined)

/** The tabs that a tab bar lists: those that are open, and those that the arrangement offers. */
export function listedTabs(panes: Panes & { readonly clusterContents?: readonly ContentKind[] }): readonly Tab[] {
  const { openTabs, arrangement, clusterContents = [] } = panes
  const isOffered = (tab: Tab): boolean =>
    initialTabs[arrangement].includes(tab) ||
    (tab === "terminal" && offersTerminal(panes)) ||
    (arrangement === "sandbox" && paneOf(tab) === "dock" && hasContentFor(clusterContents, tab))
  return allTabs.filter((tab) => tab !== "lesson" && (openTabs.includes(tab) || isOffered(tab)))
}

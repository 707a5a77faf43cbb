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

/** What a phone or an embed shows, which have room for one tool. */
export type Sheet = Tab | "diagram"

/** What the activity, or the step of a lesson, puts on the stage. */
export interface Layout {
  /** Of the tools that share a pane, the last is in front. */
  readonly tabs: readonly Tab[]
  readonly sheet: Sheet
  readonly hasTimeline: boolean
}

/** Where the user has departed from the layout. */
export interface Choices {
  /** In the order in which they were last shown. */
  readonly opened: readonly Tab[]
  readonly closed: readonly Tab[]
  readonly sheet?: Sheet | undefined
  readonly hasTimeline?: boolean | undefined
}

export const noChoices: Choices = { opened: [], closed: [] }

/** What is open is not stored. `openTabs`, `sheetOf` and `isTimelineOpen` derive it from the layout and the choices. */
export interface Panes {
  readonly arrangement: Arrangement
  readonly layout: Layout
  readonly choices: Choices
  /** The tools that have been closed at some time. The header offers the way back to them. */
  readonly closedTabs: readonly Tab[]
  /** Whether the editor has taken room from the drawer, with which it shares a column. */
  readonly isEditorEnlarged: boolean
  readonly maximized: PaneName | undefined
}

const initialTabs: Readonly<Record<Arrangement, readonly Tab[]>> = {
  lesson: [],
  project: ["terminal"],
  scenario: ["events", "traffic", "terminal"],
  practice: ["terminal"],
  exam: ["terminal"],
  docked: [],
  sandbox: ["editor", "terminal"],
}

export const initialPanes = (arrangement: Arrangement): Panes => ({
  arrangement,
  layout: {
    tabs: initialTabs[arrangement],
    sheet: arrangement === "exam" || arrangement === "practice" ? "terminal" : "diagram",
    hasTimeline: arrangement === "sandbox",
  },
  choices: noChoices,
  closedTabs: [],
  isEditorEnlarged: false,
  maximized: undefined,
})

/** Each pane shows the last of its own. */
export function openTabs({ layout, choices: { opened, closed } }: Panes): readonly Tab[] {
  const untouched = layout.tabs.filter((tab) => !opened.includes(tab) && !closed.includes(tab))
  return [...untouched, ...opened]
}

export const sheetOf = ({ layout, choices }: Panes): Sheet => choices.sheet ?? layout.sheet

export const isTimelineOpen = ({ layout, choices }: Panes): boolean => choices.hasTimeline ?? layout.hasTimeline

/** Whether a lesson or task leads the user. All feedback then appears under the task. */
export const isGuided = ({ arrangement }: Panes): boolean => ["lesson", "project", "practice"].includes(arrangement)

/** Whether the panes leave most of their controls to menus. */
export const isCalm = (panes: Panes): boolean => isGuided(panes) || panes.arrangement === "docked"

/** Undefined if the pane is closed. */
export const shownTab = (panes: Panes, pane: PaneName): Tab | undefined =>
  openTabs(panes).findLast((tab) => paneOf(tab) === pane)

export const isTabShown = (panes: Panes, tab: Tab): boolean => shownTab(panes, paneOf(tab)) === tab

export const withChoices = (panes: Panes, choices: Partial<Choices>): Panes => ({
  ...panes,
  choices: { ...panes.choices, ...choices },
})

/** Brings a tool to the front of its pane, and leaves the sheet as it is. */
export const withRevealedTab = (panes: Panes, tab: Tab): Panes =>
  withChoices(panes, { opened: [...panes.choices.opened.filter((each) => each !== tab), tab] })

export const withTab = (panes: Panes, tab: Tab): Panes => ({
  ...withChoices(withRevealedTab(panes, tab), { sheet: tab }),
  isEditorEnlarged: tab === "editor" || (panes.isEditorEnlarged && paneOf(tab) !== "drawer"),
  maximized: panes.maximized === paneOf(tab) ? panes.maximized : undefined,
})

const union = (some: readonly Tab[], others: readonly Tab[]): readonly Tab[] => [...new Set([...some, ...others])]

const withoutTabs = (panes: Panes, closing: readonly Tab[]): Panes =>
  withChoices(panes, {
    opened: panes.choices.opened.filter((tab) => !closing.includes(tab)),
    closed: union(panes.choices.closed, closing),
  })

/** Its pane goes back to the tool that it showed before, if any. */
export function withoutTab(panes: Panes, tab: Tab): Panes {
  const rest = withoutTabs(panes, [tab])
  const next = shownTab(rest, paneOf(tab))
  if (!next) return withoutPane(panes, paneOf(tab))
  return sheetOf(panes) === tab ? withChoices(rest, { sheet: next }) : rest
}

export function withoutPane(panes: Panes, pane: PaneName): Panes {
  const closing = openTabs(panes).filter((tab) => paneOf(tab) === pane)
  const rest = withoutTabs(panes, closing)
  return {
    ...(paneOf(sheetOf(panes)) === pane ? withChoices(rest, { sheet: "diagram" }) : rest),
    closedTabs: union(panes.closedTabs, closing),
    maximized: panes.maximized === pane ? undefined : panes.maximized,
  }
}

/** Replaces the layout and the choices. A pane stays maximized only if the user's choice of sheet still holds. */
export function withLayout(panes: Panes, layout: Layout, choices: Choices): Panes {
  const next = { ...panes, layout, choices }
  const closing = openTabs(panes).filter((tab) => shownTab(next, paneOf(tab)) === undefined)
  const staysMaximized = choices.sheet !== undefined && !closing.some((tab) => paneOf(tab) === panes.maximized)
  return {
    ...next,
    closedTabs: union(panes.closedTabs, closing),
    maximized: staysMaximized ? panes.maximized : undefined,
  }
}

/** A lesson offers the terminal once it has been used, and while the learner writes. */
export const offersTerminal = (panes: Panes): boolean =>
  isGuided(panes) && (panes.closedTabs.includes("terminal") || shownTab(panes, "editor") !== undefined)

/** The tabs that a tab bar lists: those that are open, and those that the arrangement offers. */
export function listedTabs(panes: Panes & { readonly clusterContents?: readonly ContentKind[] }): readonly Tab[] {
  const { arrangement, clusterContents = [] } = panes
  const open = openTabs(panes)
  const isOffered = (tab: Tab): boolean =>
    initialTabs[arrangement].includes(tab) ||
    (tab === "editor" && arrangement === "project") ||
    (tab === "terminal" && offersTerminal(panes)) ||
    (arrangement === "sandbox" && paneOf(tab) === "dock" && hasContentFor(clusterContents, tab))
  return allTabs.filter((tab) => tab !== "lesson" && (open.includes(tab) || isOffered(tab)))
}

import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { ContentKind } from "./cluster-contents.ts"
import type { PacketCategory } from "./packet-categories.ts"
import type { WhyQuestion } from "./why-question.ts"
import {
  initialPanes,
  isTabShown,
  noChoices,
  paneOf,
  allTabs,
  withChoices,
  withLayout,
  withoutPane,
  withoutTab,
  withRevealedTab,
  withTab,
  type Choices,
  type Layout,
  type PaneName,
  type Panes,
  type Sheet,
  type Tab,
  type Arrangement,
} from "./panes.ts"
import { hostStorage } from "../platform/storage.ts"

export type Theme = "system" | "light" | "dark"
export const themes: readonly Theme[] = ["system", "light", "dark"]

/** What the narrator speaks of unasked. */
export const narrationLevels = ["all", "users", "off"] as const
export type Narration = (typeof narrationLevels)[number]

/** The sizes that the user can set. */
const sizedPanes = [
  "reader", // The text column of a task
  "sandbox", // The text column of the sandbox
  "brief", // The text column of a project or an exam
  "files", // The editor of a project or an exam
  "manifest", // The editor of a lesson
  "browser",
  "panel", // The inspector
  "dock",
  "editor", // The Browser pane below an exam's editor
  "site", // The Browser pane below any other editor
] as const
export type SizedPane = (typeof sizedPanes)[number]

/** The user's view state. Preferences are stored, but the selection is not. */
export interface Settings extends Panes {
  readonly theme: Theme
  /** Whether single-key shortcuts, without Ctrl or Alt, are enabled. */
  readonly singleKeys: boolean
  /** Whether the terminal and the editor are native fields, and new content is spoken. */
  readonly screenReader: boolean
  readonly narration: Narration
  /** Whether the effects of each terminal command are shown in slow motion. */
  readonly followLines: boolean
  /** Whether the coach comments on mistakes. */
  readonly coach: boolean
  /** Whether the user was last in the course, as opposed to the sandbox. The next visit begins there. */
  readonly lessonOpen: boolean
  /** In pixels. A pane that the user has not resized follows the window. */
  readonly sizes: Readonly<Partial<Record<SizedPane, number>>>
  /**
   * The selection's key: "node-2", "control-plane/etcd", "pods/default/web-1", "deployments/default/web". `subjectOf`
   * parses it.
   */
  readonly selection: string | undefined
  /** The "why?" question shown in place of the inspector; "nothing" if it was asked without a selection. */
  readonly whyQuestion: WhyQuestion | "nothing" | undefined
  /** The namespaces hidden from the diagram, the object list and the event log. */
  readonly hiddenNamespaces: readonly string[]
  /** What the open cluster has had in it. */
  readonly clusterContents: readonly ContentKind[]
  /** The message categories hidden from the diagram. */
  readonly hiddenPackets: readonly PacketCategory[]
  /** The search text. Objects whose names lack it are dimmed. */
  readonly search: string
  /** The open dialog. "fresh" is the New cluster dialog. */
  readonly open: "help" | "glossary" | "palette" | "fresh" | "what-if" | "manifest-test" | "report" | undefined
  /** Whether the list of the history's branches is open. */
  readonly branchesOpen: boolean
  /** The panes that have given their room to an experiment. Opening one of their tools brings them back. */
  readonly hiddenPanes: readonly PaneName[]
}

const preferenceKeys = ["theme", "singleKeys", "screenReader", "narration", "followLines", "coach", "sizes"] as const
const persistedKeys = [...preferenceKeys, "lessonOpen"] as const

const defaults: Settings = {
  theme: "system",
  singleKeys: true,
  screenReader: false,
  narration: "all",
  followLines: false,
  coach: true,
  ...initialPanes("sandbox"),
  lessonOpen: false,
  sizes: {},
  selection: undefined,
  whyQuestion: undefined,
  // The namespace of the cluster's own components is hidden at first.
  hiddenNamespaces: ["kube-system"],
  clusterContents: [],
  hiddenPackets: [],
  search: "",
  open: undefined,
  branchesOpen: false,
  hiddenPanes: [],
}

export const settings = createStore<Settings>()(() => ({
  ...defaults,
  ...parseSettings(hostStorage.getItem("settings")),
}))

/** The preferences, as they are stored. */
export const storedSettings = (): object =>
  Object.fromEntries(persistedKeys.map((key) => [key, settings.getState()[key]]))

/** Applies a backup's preferences where the user has not changed the default. Open panes stay as they are. */
export function restoreSettings(stored: string): void {
  const backup = parseSettings(stored)
  for (const key of preferenceKeys) {
    const isDefault = JSON.stringify(settings.getState()[key]) === JSON.stringify(defaults[key])
    if (isDefault && key in backup) settings.setState({ [key]: backup[key] })
  }
}

settings.subscribe((state, before) => {
  if (persistedKeys.every((key) => state[key] === before[key])) return
  hostStorage.setItem("settings", JSON.stringify(storedSettings()))
})

export const useSettings = <T>(select: (state: Settings) => T): T => useStore(settings, select)

export const resizePane = (pane: SizedPane, pixels: number): void =>
  settings.setState(({ sizes }) => ({ sizes: { ...sizes, [pane]: pixels } }))

export const setFollowsCourse = (lessonOpen: boolean): void => settings.setState({ lessonOpen })

export const nextTheme = (): void =>
  settings.setState(({ theme }) => ({ theme: themes[(themes.indexOf(theme) + 1) % themes.length] ?? "system" }))

/** Selects an element of the diagram and opens the inspector, or clears the selection and closes it. */
export function setSelection(selection: string | undefined): void {
  settings.setState({ selection, whyQuestion: undefined })
  if (selection !== undefined) showTab("details")
  else if (isTabShown(settings.getState(), "details")) closePane("drawer")
}

/** Opens a tool in its pane. */
export function showTab(tab: Tab): void {
  if (!allTabs.includes(tab)) return
  settings.setState((state) => ({
    ...withTab(state, tab),
    hiddenPanes: state.hiddenPanes.filter((pane) => pane !== paneOf(tab)),
  }))
}

export const hidePanes = (hiddenPanes: readonly PaneName[]): void => settings.setState({ hiddenPanes })

/** Opens a tool that the user has not asked for. It does not replace what a phone or an embed shows. */
export const revealTab = (tab: Tab): void => settings.setState((state) => withRevealedTab(state, tab))

export const closePane = (pane: PaneName): void => settings.setState((state) => withoutPane(state, pane))

export const closeTab = (tab: Tab): void => settings.setState((state) => withoutTab(state, tab))

export function toggleTab(tab: Tab): void {
  const state = settings.getState()
  if (isTabShown(state, tab) && !state.hiddenPanes.includes(paneOf(tab))) closePane(paneOf(tab))
  else showTab(tab)
}

export const toggleMaximized = (pane: PaneName): void =>
  settings.setState(({ maximized }) => ({ maximized: maximized === pane ? undefined : pane }))

export const leaveMaximized = (): void => settings.setState({ maximized: undefined })

/** Opens the tools that an arrangement starts with, and `kept`. */
export function arrangePanes(arrangement: Arrangement, kept: readonly Tab[] = []): void {
  settings.setState(withChoices(initialPanes(arrangement), { opened: kept }))
}

export const setLayout = (layout: Layout, choices: Choices): void =>
  settings.setState((state) => withLayout(state, layout, choices))

export const showOnlyTabs = (tabs: readonly Tab[]): void =>
  settings.setState(({ layout, choices }) => ({
    layout: { ...layout, tabs, sheet: "diagram" },
    choices: { ...noChoices, hasTimeline: choices.hasTimeline },
  }))

/** Chooses what a phone or an embed shows, and leaves a maximized pane. */
export const showSheet = (sheet: Sheet): void =>
  settings.setState((state) => ({ ...withChoices(state, { sheet }), maximized: undefined }))

export const setEditorEnlarged = (isEditorEnlarged: boolean): void =>
  settings.setState((state) => (state.isEditorEnlarged === isEditorEnlarged ? state : { isEditorEnlarged }))

export const setTimelineOpen = (hasTimeline: boolean): void =>
  settings.setState((state) => withChoices(state, { hasTimeline }))

export const setBranchesOpen = (branchesOpen: boolean): void => settings.setState({ branchesOpen })

export const openDialog = (open: NonNullable<Settings["open"]>): void => settings.setState({ open })

export const closeDialog = (): void => settings.setState({ open: undefined })

/** Changes the selection without opening or closing the inspector. */
export const moveSelection = (selection: string | undefined): void => settings.setState({ selection })

/** Clears the search and the "Why?" question, and replaces the selection. */
export const resetInspection = (selection?: string): void =>
  settings.setState({ selection, whyQuestion: undefined, search: "" })

export const showWhy = (whyQuestion: WhyQuestion | "nothing"): void =>
  settings.setState((state) => ({ ...withTab(state, "details"), whyQuestion }))

export const closeWhy = (): void => settings.setState({ whyQuestion: undefined })

export const searchFor = (search: string): void => settings.setState({ search })

export const hideNamespaces = (hiddenNamespaces: readonly string[]): void => settings.setState({ hiddenNamespaces })

export const setClusterContents = (clusterContents: readonly ContentKind[]): void =>
  settings.setState({ clusterContents })

export const hidePackets = (hiddenPackets: readonly PacketCategory[]): void => settings.setState({ hiddenPackets })

export const setTheme = (theme: Theme): void => settings.setState({ theme })

export const setNarration = (narration: Narration): void => settings.setState({ narration })

export const setPreference = (name: "singleKeys" | "screenReader" | "followLines" | "coach", isOn: boolean): void =>
  settings.setState({ [name]: isOn })

/** Parses stored settings, ignoring any that are outdated or damaged. */
export function parseSettings(stored: string | null): Partial<Settings> {
  try {
    const value = JSON.parse(stored ?? "{}") as Partial<Record<(typeof persistedKeys)[number], unknown>> | null
    const known: { -readonly [K in (typeof persistedKeys)[number]]?: Settings[K] } = {}
    if (themes.includes(value?.theme as Theme)) known.theme = value?.theme as Theme
    if (narrationLevels.includes(value?.narration as Narration)) known.narration = value?.narration as Narration
    for (const key of ["singleKeys", "screenReader", "followLines", "coach", "lessonOpen"] as const)
      if (typeof value?.[key] === "boolean") known[key] = value[key]
    if (value?.sizes) known.sizes = parseSizes(value.sizes as Readonly<Record<string, unknown>>)
    return known
  } catch {
    return {}
  }
}

function parseSizes(stored: Readonly<Record<string, unknown>>): Settings["sizes"] {
  return Object.fromEntries(
    sizedPanes.flatMap((pane) => (typeof stored[pane] === "number" ? [[pane, stored[pane]]] : [])),
  )
}

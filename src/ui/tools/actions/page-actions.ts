import {
  BookA,
  BookOpenCheck,
  BookText,
  ChartNoAxesColumn,
  ChevronsRight,
  CircleQuestionMark,
  ClipboardCheck,
  Clapperboard,
  Command,
  CornerUpLeft,
  Crosshair,
  Diff,
  Flag,
  FlaskConical,
  FolderOpen,
  Footprints,
  Gauge,
  GitBranch,
  GitBranchPlus,
  GitCompare,
  Globe,
  GraduationCap,
  History,
  List,
  ListTree,
  Maximize,
  PanelBottom,
  PanelRight,
  PenLine,
  Play,
  Rabbit,
  ScrollText,
  Share2,
  SkipBack,
  SkipForward,
  Sparkles,
  SquareTerminal,
  StepForward,
  SunMoon,
  TextSearch,
  Turtle,
  Undo2,
  type LucideIcon,
} from "lucide-react"
import { translateMessage, type MessageKey, type Text } from "../../../messages/format.ts"
import { fitDiagram, focusDiagram } from "../../view-state/diagram-focus.ts"
import { accelerate, follow, pace, skip, step, togglePlaying } from "../../cluster/engine/connection.ts"
import { inHistory, world, type World } from "../../cluster/engine/world.ts"
import { can } from "../../cluster/engine/policy.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { isLive } from "../../platform/is-live.ts"
import { chooseFile } from "../../platform/choose-file.ts"
import { goToLesson } from "../../navigation/return-to-lesson.ts"
import {
  setSelection,
  nextTheme,
  settings,
  showTab,
  themes,
  toggleTab,
  closePane,
  closeWhy,
  leaveMaximized,
  openDialog,
  setBranchesOpen,
  setTheme,
  setTimelineOpen,
} from "../../view-state/settings.ts"
import { openTerminal } from "../../cluster/engine/terminal-tabs.ts"
import { continueHere, toNext, toPresent, toPrevious } from "./scrub.ts"
import { offersChanges, showChanges } from "./show-changes.ts"
import { lastUndoable, undo } from "./undo.ts"
import { typedAhead } from "../../platform/typed-ahead.ts"
import { manualUrl } from "../../platform/site-url.ts"
import { visit } from "../../cluster/engine/visit.ts"
import { lectureActions } from "./lecture-actions.ts"
import { askSelection } from "./ask-why.ts"
import type { Action } from "../../widgets/action.ts"
import { isTimelineOpen, shownTab, tabs, type Tab } from "../../view-state/panes.ts"
import { openGrading, openSitePage } from "../../navigation/links.ts"
import { share } from "../../cluster/sharing/sharing.ts"
import { currentScreen } from "../../navigation/navigate.ts"
import { pageOn } from "../../navigation/screen.ts"

export interface PageAction {
  readonly icon: LucideIcon
  readonly does: MessageKey
  /** The shortcut as in `KeyboardEvent.key`, in lower case. */
  readonly key?: string
  /** The shortcut as displayed, if not simply `key` in upper case. */
  readonly shown?: string
  /** Whether the action is currently available. */
  readonly isPossible?: () => boolean
  readonly run: () => void
}

const shareScreen = (): void =>
  pageOn(currentScreen())?.name === "builder" ? openSitePage("builder", "share") : share()

const isStandalone = (): boolean => !isEmbedded
const isPast = (): boolean => inHistory(world.getState())

export const offersWhatIf = ({ timeline, policy }: World): boolean =>
  !isEmbedded && timeline !== undefined && policy.can.tryWhatIf

function openPalette(): void {
  typedAhead.begin()
  openDialog("palette")
}

/** The page's actions, for buttons, shortcuts and the palette. */
export const pageActions = {
  palette: {
    icon: Command,
    shown: /Mac|iP/.test(navigator.platform) ? "⌘ K" : "Ctrl K",
    does: "help>press>palette",
    run: openPalette,
  },
  play: { icon: Play, key: " ", shown: "Space", does: "help>press>play", run: togglePlaying },
  step: { icon: StepForward, key: ".", does: "help>press>step", run: step },
  slower: { icon: Turtle, key: "[", does: "help>press>slower", run: () => accelerate(-1) },
  faster: { icon: Rabbit, key: "]", does: "help>press>faster", run: () => accelerate(1) },
  realTime: { icon: Gauge, key: "1", does: "help>press>realTime", run: () => pace(world.getState().playing, 1) },
  interesting: { icon: SkipForward, key: "n", does: "help>press>interesting", run: toNext },
  previous: { icon: SkipBack, key: "p", does: "help>press>previous", run: toPrevious },
  quiet: { icon: ChevronsRight, key: "q", does: "help>press>quiet", run: () => skip("busy") },
  present: { icon: SkipForward, does: "time>backToPresent", isPossible: isPast, run: toPresent },
  continue: { icon: GitBranchPlus, does: "time>continueHere", isPossible: isPast, run: continueHere },
  follow: {
    icon: Footprints,
    key: "l",
    does: "help>press>follow",
    isPossible: () => can("seeInternals"),
    run: () => follow(!world.getState().following.on),
  },
  branches: {
    icon: GitBranch,
    key: "b",
    does: "help>press>branches",
    run: () => setBranchesOpen(true),
  },
  changes: {
    icon: Diff,
    does: "changes>title",
    isPossible: () => !isEmbedded && offersChanges(world.getState()),
    run: () => showChanges(),
  },
  whatIf: {
    icon: FlaskConical,
    does: "whatIf>action",
    isPossible: () => offersWhatIf(world.getState()),
    run: () => openDialog("what-if"),
  },
  undo: {
    icon: Undo2,
    key: "z",
    does: "help>press>undo",
    isPossible: () => lastUndoable() !== undefined,
    run: undoLast,
  },
  diagram: { icon: Crosshair, key: "d", does: "help>press>diagram", run: focusDiagram },
  why: { icon: TextSearch, key: "w", does: "help>press>why", run: askSelection },
  fit: { icon: Maximize, key: "f", does: "help>press>fit", run: fitDiagram },
  panel: {
    icon: PanelRight,
    key: "i",
    does: "help>press>panel",
    run: () => toggleTab("details"),
  },
  dock: {
    icon: PanelBottom,
    key: "e",
    does: "help>press>dock",
    run: () => toggleTab(shownTab(settings.getState(), "dock") ?? "terminal"),
  },
  timeline: {
    icon: History,
    does: "help>press>timeline",
    run: () => setTimelineOpen(!isTimelineOpen(settings.getState())),
  },
  terminal: { icon: SquareTerminal, key: "k", does: "help>press>terminal", run: openTerminal },
  lesson: { icon: GraduationCap, key: "o", does: "help>press>lesson", run: goToLesson },
  ...lectureActions,
  share: { icon: Share2, does: "share>act", isPossible: isStandalone, run: shareScreen },
  report: { icon: Flag, does: "share>report", isPossible: isStandalone, run: () => openDialog("report") },
  grade: { does: "grading>title", icon: ClipboardCheck, run: openGrading, isPossible: () => !isEmbedded },
  builder: {
    icon: Clapperboard,
    does: "scenario>builder>open",
    isPossible: isStandalone,
    run: () => openSitePage("builder"),
  },
  file: { icon: FolderOpen, does: "share>file", isPossible: isStandalone, run: chooseFile },
  fresh: {
    icon: Sparkles,
    does: "cluster>fresh",
    isPossible: isStandalone,
    run: () => openDialog("fresh"),
  },
  theme: { icon: SunMoon, key: "t", does: "help>press>theme", run: nextTheme },
  glossary: { icon: BookA, key: "g", does: "glossary>title", run: () => openDialog("glossary") },
  manual: { icon: BookText, does: "help>manual", run: () => visit(manualUrl()) },
  real: { icon: BookOpenCheck, does: "help>real", run: () => visit(manualUrl("simulation")) },
  help: { icon: CircleQuestionMark, key: "?", does: "help>press>help", run: () => openDialog("help") },
  close: { icon: CornerUpLeft, key: "escape", shown: "Esc", does: "help>press>close", run: leave },
} as const satisfies Record<string, PageAction>

/**
 * The actions that work when the page is connected to a cluster run by `orrery serve` (`isLive`). The others need a
 * recording, control of time or another cluster.
 */
const liveActions: readonly string[] = [
  "palette",
  "diagram",
  "why",
  "fit",
  "panel",
  "dock",
  "terminal",
  "theme",
  "glossary",
  "manual",
  "real",
  "help",
  "close",
] satisfies (keyof typeof pageActions)[]

/** The actions that this page offers, each with its id. */
export const offeredActions = Object.entries<PageAction>(pageActions).filter(
  ([id]) => !isLive || liveActions.includes(id),
)

/** The shortcuts that components handle themselves. They are listed here for the help dialog. */
export const componentKeys = [
  { shown: "F6", does: "help>press>panes" },
  { shown: "← ↑ ↓ →", does: "help>press>move" },
  { shown: "Enter", does: "help>press>open" },
  { shown: "M", does: "help>press>menu" },
] as const

/** An action's shortcut as displayed; undefined if it has none. */
export const keyOf = ({ key, shown }: PageAction): string | undefined => shown ?? key?.toUpperCase()

/** A page action as an item of a menu or the palette. */
export const menuAction = (t: Text, id: string, action: PageAction): Action => ({
  id,
  icon: action.icon,
  name: t(action.does),
  press: keyOf(action),
  run: action.run,
})

export const tabIcons: Readonly<Record<Tab, LucideIcon>> = {
  lesson: GraduationCap,
  terminal: SquareTerminal,
  editor: PenLine,
  "task-editor": PenLine,
  browser: Globe,
  details: PanelRight,
  objects: List,
  events: ScrollText,
  traffic: ChartNoAxesColumn,
  compare: GitCompare,
  outline: ListTree,
}

/** The page actions that are currently available, plus one for each tab and theme. */
export const actionsOfPage = (t: Text): readonly Action[] => [
  ...offeredActions
    .filter(([id, { isPossible }]) => id !== "palette" && (isPossible?.() ?? true))
    .map(([id, action]) => menuAction(t, `page-${id}`, action)),
  ...tabs.map((tab) => ({
    id: `show-${tab}`,
    icon: tabIcons[tab],
    name: t("palette>show", { what: t(`dock>${tab}`) }),
    run: () => showTab(tab),
  })),
  ...themes.map((theme) => ({
    id: `theme-${theme}`,
    icon: SunMoon,
    name: `${t("theme>title")}: ${t(`theme>${theme}`)}`,
    run: () => setTheme(theme),
  })),
]

function undoLast(): void {
  const line = lastUndoable()
  if (line) undo(translateMessage, line)
}

function leave(): void {
  const { selection, whyQuestion, maximized } = settings.getState()
  if (maximized) return leaveMaximized()
  if (whyQuestion) return closeWhy()
  if (selection !== undefined) setSelection(undefined)
  closePane("drawer")
  focusDiagram()
}

import type { Saved } from "../../worker/protocol/time.ts"
import type { DiagramView } from "../../teaching/lessons/contract.ts"
import { diagramView, showView } from "../view-state/diagram-view.ts"
import { bufferText, draft, type Draft, restoreTexts } from "../tools/editor/draft.ts"
import { newName, save } from "../cluster/engine/connection.ts"
import { world } from "../cluster/engine/world.ts"
import { settings, moveSelection, showSheet } from "../view-state/settings.ts"
import { sheetOf, type Tab } from "../view-state/panes.ts"
import type { Session as TerminalSession, SessionSnapshot } from "../tools/terminal/session.ts"
import { terminalTabs } from "../cluster/engine/terminal-tabs.ts"
import type { EmbedOptions } from "./address.ts"
import { readerFiles } from "./reader-files.ts"
import { playsWhenVisible } from "./visibility.ts"
import { isPlaybackPaused } from "./playback.ts"
import { isServer, isWatch } from "./run/command-kinds.ts"

/** What a frame leaves with its element when it is unloaded. Without `session`, the next frame starts afresh. */
export interface Snapshot {
  readonly session?: Session
  /** Whether a looping embed was paused. */
  readonly paused?: boolean
}

export interface Session {
  readonly saved: Saved
  readonly playing: boolean
  readonly speed: number
  readonly editor: Pick<Draft, "text" | "scratch" | "tabs" | "path">
  readonly terminal: SessionSnapshot
  readonly sheet: Tab | "diagram"
  readonly selection: string | undefined
  readonly view: DiagramView
  readonly changedFiles: readonly string[]
}

/** In characters. The host page shares its storage with the rest of its site. */
const carriedOutputMax = 100_000

let wasUsed = false

/** Notes that the reader or the host page has done something with this frame. */
export function markUsed(): void {
  wasUsed = true
}

/** The frame's state, or undefined if unloading it now would lose work. */
export async function takeSnapshot({ lesson, scenario, loop }: EmbedOptions): Promise<Snapshot | undefined> {
  if (loop) return { paused: isPlaybackPaused() }
  // The recording does not hold the reader's place in a lesson or scenario.
  if (lesson !== undefined || scenario !== undefined) return wasUsed ? undefined : {}
  const hasOneShell = terminalTabs.getState().tabs.filter(({ type }) => type !== "page").length === 1
  const terminal = hasOneShell ? (await firstShell())?.snapshot() : undefined
  return terminal && !draft.getState().task ? snapshotWith(terminal) : undefined
}

/** The state for the site's next page. Running commands, other shells and older output stay behind. */
export async function snapshotToCarry(): Promise<Snapshot | undefined> {
  const inUse = await shellInUse()
  if (!inUse) return undefined
  const scrollback = inUse.scrollback()
  // The next page may need a server that runs here, so it gets a new shell instead of interrupting this one.
  const shell = inUse.status.getState().mode.type === "ready" ? scrollback.shell : undefined
  let characters = 0
  const from = scrollback.entries.findLastIndex(({ text }) => (characters += text.length) > carriedOutputMax) + 1
  const entries = scrollback.entries
    .filter(({ directory }, i) => i >= from || directory !== undefined)
    .map((entry) => (shell === undefined ? { ...entry, directory: undefined } : entry))
  const last = entries.pop()
  // The next page starts with a prompt.
  if (last) entries.push({ ...last, text: last.text.replace(/[^\n]$/, "$&\n") })
  const { lines: history } = (await import("../tools/terminal/history.ts")).historyOf("laptop")
  const session = (await snapshotWith({ shell: shell ?? newName(), entries, history, line: "" }))?.session
  return (
    session && { session: { ...session, speed: 1, sheet: session.sheet === "editor" ? "terminal" : session.sheet } }
  )
}

async function snapshotWith(terminal: SessionSnapshot): Promise<Snapshot | undefined> {
  const { failed, speed } = world.getState()
  const saved = failed ? undefined : await save()
  if (!saved) return undefined
  const { scratch, tabs, path } = draft.getState()
  const { selection } = settings.getState()
  const editor = { text: bufferText(draft.getState()), scratch, tabs, path }
  const { view } = diagramView.getState()
  return {
    session: {
      saved,
      playing: playsWhenVisible(),
      speed,
      editor,
      terminal,
      sheet: sheetOf(settings.getState()),
      selection,
      view,
      changedFiles: [...readerFiles],
    },
  }
}

/** Shows the panes as the reader left them. */
export async function restoreInterface({
  editor,
  terminal,
  sheet,
  selection,
  view,
  changedFiles,
}: Session): Promise<void> {
  for (const path of changedFiles) readerFiles.add(path)
  restoreTexts(editor)
  showSheet(sheet)
  moveSelection(selection)
  showView(view)
  const shell = await firstShell()
  shell?.restore(terminal)
}

/** The shell that the reader sees, unless a watch or a server occupies it. */
async function shellInUse(): Promise<TerminalSession | undefined> {
  const { sessionOf } = await import("../tools/terminal/sessions.ts")
  const { tabs, shown } = terminalTabs.getState()
  const tab = tabs.find(({ id, type }) => id === shown && type === "laptop")
  const session = tab && sessionOf(tab)
  const mode = session?.status.getState().mode
  const isOccupied = mode !== undefined && mode.type !== "ready" && (isWatch(mode.line) || isServer(mode.line))
  return session && !isOccupied ? session : firstShell()
}

async function firstShell(): Promise<TerminalSession | undefined> {
  const { sessionOf } = await import("../tools/terminal/sessions.ts")
  const [place] = terminalTabs.getState().tabs
  return place && sessionOf(place)
}

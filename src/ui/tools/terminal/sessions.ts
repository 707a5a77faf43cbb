import type { OutputListener } from "../../cluster/engine/pending-requests.ts"
import { translateMessage } from "../../../messages/format.ts"
import { clockText } from "../../platform/time.ts"
import { commandEnded, commandStarted, lineTyped } from "../coach/ask.ts"
import { editText, showUnsavedEdit } from "../editor/task.ts"
import {
  complete,
  newName,
  onFrame,
  startLine,
  sendToCommand,
  typeIntoCommand,
  hangUp,
  resume,
} from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { settings } from "../../view-state/settings.ts"
import { CommandTracker } from "./command-tracker.ts"
import { canBePasted, download, downloadFromHost } from "./download.ts"
import { historyOf } from "./history.ts"
import type { SessionEnvironment } from "./session-contract.ts"
import { Session } from "./session.ts"
import { readTerminal, storeTerminal } from "./stored-terminal.ts"
import { closeShell, restoreShells, terminalTabs, type TerminalTab } from "../../cluster/engine/terminal-tabs.ts"
import { currentScreen, isNavigating, navigation } from "../../navigation/navigate.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { setTabActivity, startLatestCommand, updateLatestCommand } from "../../view-state/terminal-activity.ts"
import { comingSetup, hidesCluster } from "../../navigation/screen.ts"

const sessions = new Map<string, Session>()

/** A tab's session, created on first use. */
export function sessionOf({ id, host }: TerminalTab): Session {
  const known = sessions.get(id)
  if (known) return known
  const session = createSession(id, host)
  sessions.set(id, session)
  return session
}

/** A session without a tab. The caller must tell it when the cluster has moved. */
export function createSession(id: string, host?: string): Session {
  const tracker = trackerOf(id, host)
  const session = new Session(environmentOf(id, host, tracker), historyOf(host === undefined ? "laptop" : "node"), host)
  session.status.subscribe(({ mode, text }, before) => {
    if (mode.type === "ready" && text !== before.text) tracker.edited(text, before.text)
  })
  return session
}

/** The transcript of each open tab. */
export const transcripts = (): readonly Session["entries"][] => [...sessions.values()].map(({ entries }) => entries)

/** Whether another cluster may be about to replace the open one, or a scenario is still being set up. */
const isAwaitingCluster = (): boolean => isNavigating() || currentCluster.getState().isBeingReplaced

export const acceptsCommands = (): boolean =>
  hasFrame() && currentCluster.getState().until === undefined && !isAwaitingCluster()

const nextObservers = new Map<string, OutputListener>()

/** Also passes the output of a tab's next command to the listener. */
export const observeNextCommand = (tab: string, listener: OutputListener): void => void nextObservers.set(tab, listener)

const trackerOf = (id: string, host: string | undefined): CommandTracker =>
  new CommandTracker(host, {
    started(report) {
      startLatestCommand(id, report().line)
      commandStarted(id, report)
    },
    printed: ({ output }) => updateLatestCommand(id, { output }),
    typed: (report) => lineTyped(id, report),
    ended(report) {
      updateLatestCommand(id, { output: report?.output ?? "", hasEnded: true })
      commandEnded(id, report)
    },
    activity: (activity) => setTabActivity(id, activity),
  })

const environmentOf = (id: string, host: string | undefined, tracker: CommandTracker): SessionEnvironment => ({
  acceptsCommands,
  run(line, shell, listener, author) {
    tracker.run(line, shell)
    const observer = nextObservers.get(id)
    nextObservers.delete(id)
    return startLine(
      line,
      { shell, ...(host === undefined ? {} : { host }), follow: settings.getState().followLines, ...author },
      (output) => {
        tracker.output(output)
        listener(output)
        observer?.(output)
      },
    )
  },
  interrupt(run) {
    tracker.interrupt()
    sendToCommand({ type: "interrupt", run })
  },
  hangUp,
  resume(run, line, shell, listener) {
    tracker.run(line, shell)
    resume(run, (output) => {
      tracker.output(output)
      listener(output)
    })
  },
  type(run, text) {
    tracker.type(text)
    typeIntoCommand(run, text)
  },
  eof: (run) => sendToCommand({ type: "eof", run }),
  edited: (run, text) => sendToCommand({ type: "edited", run, text }),
  written: (run, text) => sendToCommand({ type: "edited", run, text, staysOpen: true }),
  async download(url) {
    const fromHost = downloadFromHost(url)
    if (fromHost) return fromHost
    const result = await download(url)
    return "text" in result
      ? result
      : { problem: translateMessage(`terminal>download>${result.problem}`, { status: result.status ?? 0 }) }
  },
  offersPaste: !isEmbedded,
  downloaded: (run, text) => sendToCommand({ type: "downloaded", run, text }),
  complete(shell, line, cursor, remote) {
    const place = remote
      ? { host: remote.host, remote: { home: remote.home, directory: remote.directory } }
      : host !== undefined && { host }
    return complete({ shell, line, cursor, ...place })
  },
  edit: editText,
  showUnsavedEdit,
  position() {
    const { branch, now, end, timeline } = world.getState()
    return { branch, now, end, branches: timeline?.branches ?? [] }
  },
  newShell: newName,
  close: () => closeShell(id),
  messages: {
    pasteTooLong: ({ characters, lines }) =>
      translateMessage("terminal>pasteTooLong", {
        characters: characters.toLocaleString("en"),
        lines: lines.toLocaleString("en"),
      }),
    notDownloaded: (url, problem = translateMessage("terminal>download>notTyped")) =>
      translateMessage(
        isEmbedded ? "embedded>notDownloaded" : `terminal>download>${canBePasted(url) ? "offer" : "drop"}`,
        { url, problem },
      ),
    tooLong: () => translateMessage("terminal>tooLong"),
    editInterrupted: (name) => translateMessage("terminal>editInterrupted", { name }),
    inCopy: (at) =>
      translateMessage("terminal>inCopy", { time: clockText(world.getState().booted?.epochMicros ?? 0, at) }),
    lost: () => translateMessage("terminal>lost", { name: host ?? "laptop" }),
  },
})

/** Whether the open world has sent its first frame. */
const hasFrame = (): boolean => world.getState().booted !== undefined && world.getState().hosts.size > 0

/** The cluster that the sessions belong to; undefined until its first frame. */
let cluster: string | undefined
/** What was typed at the prompt when the user left an activity. It stays with that activity's cluster. */
let leftLine: string | undefined

/** Shows the shells that a cluster had before, once it has opened. */
function restoreOnce(): void {
  if (cluster !== undefined || !hasFrame()) return
  const { id } = currentCluster.getState()
  // A run that is starting gets its ID when it is saved.
  if (id === "" && comingSetup(currentScreen())) return
  cluster = id
  const shells = readTerminal(cluster)
  if (shells.length === 0) return
  leftLine = shells.find(({ isShown }) => isShown)?.line
  for (const [i, tab] of restoreShells(shells).entries()) if (shells[i]) sessionOf(tab).restoreScrollback(shells[i])
}

function storeShells({ tabs, shown } = terminalTabs.getState()): void {
  if (cluster === undefined || isEmbedded) return
  const shells = tabs.flatMap(({ id, host, number }) => {
    const scrollback = sessions.get(id)?.scrollback()
    return scrollback ? [{ ...scrollback, host, number, isShown: id === shown }] : []
  })
  storeTerminal(cluster, shells)
}

function releaseHeld(): void {
  for (const session of sessions.values()) session.releaseHeld()
}

let isSyncing = false

/** Keeps the sessions in sync with the world, stores them for a reload, and closes those whose tab was closed. */
export function syncSessions(): void {
  if (isSyncing) return
  isSyncing = true
  restoreOnce()
  onFrame(() => {
    restoreOnce()
    for (const session of sessions.values()) session.moved()
    releaseHeld()
  })
  navigation.subscribe(({ pending, screen }, before) => {
    const hasBegun = pending !== undefined && pending !== before.pending
    // A line that was waiting was meant for a cluster that the user has left, or that did not open.
    if (hasBegun || screen.status === "failed" || hidesCluster(screen))
      for (const session of sessions.values()) session.cancelHeld()
    if (hasBegun) {
      noteLeftLine()
      // A hand-over to another tab sends the stored shells along.
      storeShells()
    }
    releaseHeld()
  })
  currentCluster.subscribe(releaseHeld)
  addEventListener("pagehide", () => storeShells())
  // The browser may discard a hidden tab without a `pagehide`.
  document.addEventListener("visibilitychange", () => storeShells())
  terminalTabs.subscribe(({ tabs }, before) => {
    const [first] = tabs
    // Another cluster begins with new tabs.
    if (first && !tabs.some((tab) => before.tabs.includes(tab))) {
      storeShells(before)
      cluster = undefined
      handOverLine(sessions.get(before.shown), first)
      // Interrupting their commands now would reach the new cluster.
      for (const { id } of before.tabs) sessions.delete(id)
    }
    for (const [id, session] of sessions) {
      if (tabs.some((each) => each.id === id)) continue
      sessions.delete(id)
      session.leave()
    }
  })
}

function noteLeftLine(): void {
  const status = sessions.get(terminalTabs.getState().shown)?.status.getState()
  if (cluster !== undefined && !status?.isHeld) leftLine = status?.text
}

/** A line that was typed while another cluster was opening is meant for that cluster. */
function handOverLine(session: Session | undefined, to: TerminalTab): void {
  if (session && session.host === undefined && isAwaitingCluster() && session.status.getState().text !== leftLine)
    session.handOver(sessionOf(to))
  leftLine = undefined
}

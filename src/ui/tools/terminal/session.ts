import type { Author } from "../../cluster/engine/pending-requests.ts"
import { createStore, type StoreApi } from "zustand/vanilla"
import { unreachable } from "../../../core/base/assert.ts"
import { micros, type Micros } from "../../../core/base/time.ts"
import type { TerminalOutput, EditorChoice } from "../../../worker/protocol/protocol.ts"
import { listing } from "./candidates.ts"
import type { History } from "./history.ts"
import { keysOf, type Key } from "./keys.ts"
import { applyCompletions, lineMax, newLine, applyKey, type LineEffect, type LineState } from "./line-editor.ts"
import { linesTogether } from "./open-input.ts"
import { drawLine, eraseLine, leaveLine, notDrawn, continuationPrompt, type Drawn } from "./line-view.ts"
import { homeOf, promptOf, remotePromptIn, type RemotePrompt } from "./prompt.ts"
import type { Mode, SessionEnvironment, Screen, SessionStatus } from "./session-contract.ts"
import { Transcript, type Entry } from "./transcript.ts"
import { textWidth } from "./width.ts"
import { canBePasted } from "./download.ts"
import { parseUrl } from "../../platform/parse-url.ts"

/**
 * The limits of a paste. Most large pastes are manifests, and a manifest that exceeds these limits belongs in a file.
 */
export const pasteMax = { characters: lineMax, lines: 5_000 } as const
/**
 * Undoes modes that an interrupted program may leave: resets attributes, shows the cursor and enables bracketed paste.
 */
const softReset = "\x1b[!p\x1b[?2004h"
/** Resets the terminal and clears its scrollback. */
const fullReset = "\x1bc"
const never = micros(Number.MAX_SAFE_INTEGER)
/** A shell's exit code for an interrupted command. */
const interruptedExit = 130

/** The state that a newly loaded page needs to continue a session in the same cluster. */
export interface SessionSnapshot {
  readonly shell: string
  readonly entries: readonly Entry[]
  readonly history: readonly string[]
  readonly line: string
}

/** A command that may have been running when its cluster closed. */
interface UnfinishedCommand {
  readonly run: string
  /** What to print when it is interrupted. */
  readonly note: string
  readonly wasEditing?: boolean
}

/** What a reloaded page needs to show a session again. */
export interface Scrollback {
  /** Releases up to 0.3.0 stored none if a command occupied the shell. */
  readonly shell?: string | undefined
  readonly unfinished?: UnfinishedCommand | undefined
  readonly entries: readonly Entry[]
  readonly line: string
}

/** A shell session: line editing, running commands and showing their output. It does not depend on the browser. */
export class Session {
  readonly status: StoreApi<SessionStatus> = createStore<SessionStatus>()(() => ({
    mode: { type: "ready" },
    isHeld: false,
    text: "",
    cursor: 0,
  }))
  /** The node that the shell runs on; undefined for the user's simulated laptop. */
  readonly host: string | undefined
  readonly #env: SessionEnvironment
  readonly #history: History
  readonly #transcript = new Transcript()
  /** The hosts of the URLs in the commands that the user has entered. `#download` contacts no others. */
  readonly #typedHosts = new Set<string>()
  #shell: string
  #directory: string
  #screen: Screen | undefined
  #line: LineState
  #drawn: Drawn = notDrawn
  /**
   * Whether the line being edited is on the screen. While a command runs, that line is the input being typed for the
   * command.
   */
  #lineShown = false
  /** The printed text after the last newline. */
  #tail = ""
  /** The IDs of the transcript entries on the screen. */
  #shown: number[] = []
  /** The simulation's branch of history and its time, at the last call of `moved`. */
  #lastPosition: { readonly branch: number; readonly now: Micros }
  #wasInPast = false
  /** Whether this branch has transcript entries after the current time. */
  #hasFutureEntries = false
  /** Who enters the line, while `enter` runs. */
  #author: Author = {}
  /** Pasted lines that have not been entered yet. */
  #waiting: string[] = []
  /** An Enter that came before the cluster accepted commands, and the keys after it. */
  #heldKeys: Key[] = []
  /** The IDs of the commands that have started since the user last pressed Ctrl-C. */
  readonly #uninterrupted = new Set<string>()
  /**
   * The ID of a command that the page stopped tracking because the user moved to another time (a seek). It may still be
   * running at the new time, and occupy the shell.
   */
  #abandonedRun: string | undefined
  /** A command that was running in the present when the user left it. It is followed again when they return. */
  #leftRunning: { readonly run: string; readonly line: string; readonly branch: number } | undefined
  /** The transcript entry of the latest command line, and whether that command runs in a copy of the past. */
  #latestLine = { id: 0, isInCopy: false }
  /** It is interrupted as soon as its cluster accepts commands again. */
  #unfinished: UnfinishedCommand | undefined

  constructor(env: SessionEnvironment, history: History, host?: string) {
    this.#env = env
    this.#history = history
    this.host = host
    this.#lastPosition = env.position()
    this.#shell = env.newShell()
    this.#directory = homeOf(this.host)
    this.#line = newLine(history.lines)
  }

  /** Everything that the session has shown. */
  get entries(): readonly Entry[] {
    return this.#transcript.entries
  }

  /** The entries that are on the screen now. */
  get shownEntries(): readonly Entry[] {
    const byId = new Map(this.entries.map((entry) => [entry.id, entry]))
    return this.#shown.flatMap((id) => byId.get(id) ?? [])
  }

  get isAttached(): boolean {
    return this.#screen !== undefined
  }

  get directory(): string {
    return this.#directory
  }

  get #mode(): Mode {
    return this.status.getState().mode
  }

  get #prompt(): string {
    return promptOf(this.host, this.#directory)
  }

  /** The prompt of the shell that ssh has connected to, while that shell waits for a command. */
  get #remotePrompt(): RemotePrompt | undefined {
    const mode = this.#mode
    return mode.type === "running" ? remotePromptIn(this.#tail, mode.line) : undefined
  }

  /** Whether the line being edited is a command, here or on another machine, and not the input of one. */
  get #isAtPrompt(): boolean {
    return this.#mode.type === "ready" || this.#remotePrompt !== undefined
  }

  /** Attaches the session to a screen, and redraws it from scratch. */
  attach(screen: Screen): void {
    this.#screen = screen
    this.#drawAll(this.#visibleEntries())
  }

  /** Returns the state that `restore` needs, or undefined while a command runs. */
  snapshot(): SessionSnapshot | undefined {
    if (this.#mode.type !== "ready") return undefined
    return {
      shell: this.#shell,
      entries: this.#transcript.entries,
      history: this.#history.lines,
      line: this.#line.text,
    }
  }

  restore({ shell, entries, history, line }: SessionSnapshot): void {
    this.#shell = shell
    this.#transcript.restore(entries)
    for (const each of history) this.#history.add(each)
    this.#drawAll(this.#visibleEntries())
    this.write(line, line.length)
  }

  scrollback(): Scrollback {
    // Another cluster may have opened already.
    const { now } = this.#lastPosition
    const entries = this.#transcript.entries.map((entry) => ({ ...entry, at: entry.at ?? now }))
    return { shell: this.#shell, entries, line: this.#line.text, unfinished: this.#unfinishedCommand() }
  }

  #unfinishedCommand(): UnfinishedCommand | undefined {
    const mode = this.#mode
    if (mode.type === "running") return { run: mode.run, note: "^C\n" }
    if (mode.type === "editing")
      return { run: mode.run, note: `${this.#env.messages.editInterrupted(mode.name)}\n`, wasEditing: true }
    return this.#unfinished ?? (this.#abandonedRun === undefined ? undefined : { run: this.#abandonedRun, note: "" })
  }

  /** Interrupts the command from before a reload, which lets its shell keep what the line had changed. */
  #endUnfinished(): void {
    if (!this.#unfinished) return
    const { run, note, wasEditing } = this.#unfinished
    this.#unfinished = undefined
    // In the past, it runs on until the next command starts a branch.
    this.#abandonedRun = run
    if (note !== "") this.#append(note)
    if (wasEditing) this.#env.showUnsavedEdit?.()
    this.#env.hangUp(run, (output) => {
      if (output?.type !== "terminal/end") return
      this.#changeDirectory(output.directory)
      this.#draw()
    })
  }

  /** Continues from before a reload. Whatever has been typed since then stays on the line. */
  restoreScrollback({ shell, entries, line, unfinished }: Scrollback): void {
    this.#unfinished = unfinished
    this.#shell = shell ?? this.#shell
    this.#transcript.restore(entries)
    this.#drawAll(this.#visibleEntries())
    if (this.#line.text === "") this.write(line, line.length)
  }

  /** Once the cluster accepts commands, frees the shell and runs the line that was entered meanwhile. */
  releaseHeld(): void {
    if (!this.#env.acceptsCommands()) return
    this.#endUnfinished()
    if (this.#heldKeys.length === 0) return
    const keys = this.#heldKeys
    this.#setHeld([])
    for (const key of keys) this.#pressKey(key)
  }

  /** Forgets a held Enter. Its line stays at the prompt. */
  cancelHeld(): void {
    this.#setHeld([])
  }

  /** Moves what was typed but has not run to the session that replaces this one. */
  handOver(next: Session): void {
    next.write(this.#line.text, this.#line.cursor)
    next.#waiting = this.#waiting
    next.#setHeld(this.#heldKeys)
  }

  #setHeld(keys: Key[]): void {
    this.#heldKeys = keys
    this.status.setState({ isHeld: keys.length > 0 })
  }

  detach(): void {
    this.#screen = undefined
  }

  /** Handles keyboard input from the terminal. */
  press(data: string): void {
    for (const key of keysOf(data)) this.#pressKey(key)
  }

  #pressKey(key: Key): void {
    const name = key.type === "press" ? key.name : undefined
    if (this.#heldKeys.length > 0) {
      if (name !== "interrupt") return void this.#heldKeys.push(key)
      this.#setHeld([])
    }
    // If pasted lines are queued and the last has no newline, Enter adds that newline, so that the line runs too.
    if (name === "enter" && this.#line.text === "" && this.#waiting.at(-1)) this.#waiting.push("")
    else this.#handleKey(key)
  }

  /** Replaces the line being edited, for example when the text changes in the input field that touch devices use. */
  write(text: string, cursor: number): void {
    // A held Enter must not run a different line.
    if (this.#heldKeys.length > 0 && text !== this.#line.text) this.#setHeld([])
    this.#line = { ...newLine(this.#history.lines), text, cursor }
    this.#draw()
  }

  /** Runs a line as if it had been typed and entered. Does nothing while a command runs. */
  enter(text: string, author: Author = {}): void {
    if (this.#mode.type !== "ready") return
    this.write(text, text.length)
    this.#author = author
    this.#handleKey({ type: "press", name: "enter" })
    this.#author = {}
  }

  /** Pastes lines and presses Enter. With `interrupts`, Ctrl-C comes first, and the lines wait for the prompt. */
  enterLines(text: string, interrupts: boolean): void {
    this.setLineAside()
    const mode = this.#mode
    if (!interrupts || mode.type === "ready") return this.#paste(`${text}\n`)
    this.#handleKey({ type: "press", name: "interrupt" })
    // A remote shell survives Ctrl-C, and reads the lines itself.
    if (/^\s*ssh \S+\s*$| -(it|ti) .*sh\s*$/.test(mode.line)) this.#paste(`${text}\n`)
    else this.#waiting = `${text}\n`.split("\n")
  }

  /** Abandons what is typed at the prompt, as Ctrl-C does, so that it stays readable. */
  clearLine(): void {
    if (this.#mode.type === "ready" && this.#line.text !== "") this.#handleKey({ type: "press", name: "interrupt" })
  }

  /** Empties the line for a command from the page. Its text goes to the history, where the Up key finds it. */
  setLineAside(): void {
    this.#history.add(this.#line.text)
    this.clearLine()
    this.write("", 0)
  }

  /** Prints a dimmed line above the prompt. It comes from the page, not from a command. */
  printNote(text: string): void {
    this.#append(`${this.#tail === "" ? "" : "\n"}\x1b[90m# ${text.replaceAll(/\p{Cc}/gu, "")}\x1b[0m\n`)
  }

  /** Cancels the edit that a command is waiting for. */
  cancelEdit(): void {
    const mode = this.#mode
    if (mode.type === "editing") mode.close()
  }

  /** Erases the line before the screen is resized, and redraws it afterwards. */
  readonly resized = {
    before: (): void => this.#erase(),
    after: (columns: number, rows: number): void => {
      if (this.#screen) this.#screen = { ...this.#screen, columns, rows }
      this.#draw()
    },
  }

  /** Closes the session and ends its running command, like closing a terminal window. */
  leave(): void {
    const mode = this.#mode
    if (mode.type === "editing") mode.close()
    if (mode.type !== "ready") this.#hangUp(mode.run)
  }

  /**
   * Ends a command with two interrupts. If the command runs a process in a container, as `kubectl exec` does, the first
   * interrupt goes to that process. The second ends kubectl even if the process did not respond.
   */
  #hangUp(run: string): void {
    this.#env.interrupt(run)
    this.#env.interrupt(run)
  }

  /** Updates the screen after the simulation has advanced, or has moved to another time or branch. */
  moved(): void {
    const { branch, now, end, branches } = this.#env.position()
    if (this.#wasInPast && now >= end && this.#transcript.dropUnrecordedDirectories())
      this.#drawAll(this.#visibleEntries())
    if (this.#wasInPast && now >= end) this.#resumeLeftCommand(branch)
    this.#wasInPast = now < end
    // A command in a copy has started a branch, where it prints nothing until the clock runs.
    if (this.#latestLine.isInCopy && this.#mode.type !== "ready" && branch !== this.#lastPosition.branch) {
      this.#transcript.markRecorded(this.#latestLine.id)
      this.#latestLine.isInCopy = false
    }
    const on = branch === this.#lastPosition.branch && now >= this.#lastPosition.now
    // Timestamp the new output. If time has jumped back, the output was printed before the jump, so it gets the
    // previous time.
    if (now < this.#lastPosition.now) this.#transcript.stamp(this.#lastPosition.branch, this.#lastPosition.now)
    else this.#transcript.stamp(branch, now)
    this.#lastPosition = { branch, now }
    // There is nothing to redraw if time simply advanced and the transcript has no future entries. Also wait if the
    // branch is not listed yet, since a new branch reaches `branches` slightly later.
    if ((on && !this.#hasFutureEntries) || !branches.some(({ id }) => id === branch)) return
    const entries = this.#visibleEntries()
    const known = this.#shown.length <= entries.length && this.#shown.every((id, i) => entries[i]?.id === id)
    if (!known) return this.#drawAll(entries)
    const fresh = entries.slice(this.#shown.length)
    if (fresh.length === 0) return
    this.#remember(entries)
    this.#print(fresh.map(({ text }) => text).join(""))
    this.#draw()
  }

  #resumeLeftCommand(branch: number): void {
    const left = this.#leftRunning
    this.#leftRunning = undefined
    if (left?.branch !== branch || this.#mode.type !== "ready") return
    const { run, line } = left
    this.#abandonedRun = undefined
    this.#uninterrupted.add(run)
    this.#latestLine.isInCopy = false
    this.status.setState({ mode: { type: "running", run, line } })
    this.#env.resume(run, line, this.#shell, (output) => this.#onOutput(run, line, output))
    this.#drawAll(this.#visibleEntries())
  }

  /** The transcript entries up to the current simulated time. It also updates `#hasFutureEntries`. */
  #visibleEntries(): readonly Entry[] {
    const { branch, now, branches } = this.#env.position()
    const entries = this.#transcript.upTo(branch, now, branches)
    this.#hasFutureEntries =
      this.#transcript.upTo(branch, never, branches).length > entries.length ||
      !branches.some(({ id }) => id === branch)
    return entries
  }

  #remember(entries: readonly Entry[]): void {
    this.#shown = entries.map(({ id }) => id)
    this.#directory = entries.findLast(({ directory }) => directory !== undefined)?.directory ?? homeOf(this.host)
  }

  #drawAll(entries: readonly Entry[]): void {
    this.#remember(entries)
    this.#screen?.write(fullReset + softReset)
    this.#lineShown = false
    this.#tail = ""
    this.#print(entries.map(({ text }) => text).join(""))
    this.#draw()
  }

  /** Prints text and records it in the transcript. */
  #append(text: string, directory?: string): void {
    this.#shown.push(
      this.#transcript.add(text, this.#env.position().branch, directory === undefined ? {} : { directory }),
    )
    this.#print(text)
  }

  #print(text: string): void {
    if (text === "") return
    const again = this.#lineShown
    const tail = this.#tail
    this.#erase()
    this.#screen?.write((again ? tail : "") + text)
    const end = (tail + text).slice((tail + text).lastIndexOf("\n") + 1)
    // After control characters the cursor's position is unknown, so keep no `#tail` to redraw in front of the line
    // being edited.
    this.#tail = /\p{Cc}/u.test(end) ? "" : end
    if (again) this.#draw()
  }

  #erase(): void {
    if (this.#lineShown) this.#screen?.write(eraseLine(this.#drawn))
    this.#lineShown = false
    this.#drawn = notDrawn
  }

  /**
   * Draws the line being edited. While a command runs there is no prompt, and nothing is drawn until the user types.
   */
  #draw(): void {
    const { mode, text, cursor } = this.status.getState()
    if (text !== this.#line.text || cursor !== this.#line.cursor)
      this.status.setState({ text: this.#line.text, cursor: this.#line.cursor })
    if (mode.type !== "ready" && this.#line.text === "" && !this.#lineShown) return
    if (!this.#screen) return
    if (!this.#lineShown && textWidth(this.#tail) >= this.#screen.columns) {
      this.#screen.write("\r\n")
      this.#tail = ""
    }
    const { data, drawn } = drawLine(
      this.#drawn,
      this.#tail + (mode.type === "ready" ? this.#prompt : ""),
      this.#line,
      this.#screen.columns,
      this.#screen.rows,
    )
    this.#screen.write(data)
    this.#drawn = drawn
    this.#lineShown = true
  }

  #handleKey(key: Key): void {
    if (key.type === "paste") return this.#paste(key.text)
    const { state, effects } = applyKey(this.#line, key, this.#isAtPrompt)
    const runs = this.#mode.type === "ready" && effects.some((each) => each.type === "enter" && each.text.trim() !== "")
    if (runs && !this.#env.acceptsCommands()) return this.#setHeld([key])
    const before = this.#line
    this.#line = state
    for (const effect of effects) this.#applyEffect(effect, before)
    this.#draw()
  }

  /** Commits the line to the screen and the transcript, and moves below it. */
  #commitLine(line: LineState, sign = ""): void {
    this.#line = { ...line, cursor: line.text.length, search: undefined, text: line.text + sign }
    this.#draw()
    this.#screen?.write(leaveLine(this.#drawn))
    const prompt = this.#mode.type === "ready" ? this.#prompt : ""
    const { branch, now } = this.#env.position()
    this.#shown.push(
      this.#transcript.add(`${prompt}${this.#line.text.replaceAll("\n", `\n${continuationPrompt}`)}\n`, branch, {
        after: now,
      }),
    )
    this.#lineShown = false
    this.#drawn = notDrawn
    this.#tail = ""
    this.#line = newLine(this.#history.lines)
  }

  #applyEffect(effect: LineEffect, before: LineState): void {
    switch (effect.type) {
      case "enter":
        return this.#entered(effect.text, before)
      case "complete":
        return void this.#complete(effect.list)
      case "clear":
        return this.#clear()
      case "interrupt":
        return this.#interrupted(before)
      case "end":
        return this.#ended()
      case "full":
        this.#waiting = []
        return this.#below(`${this.#env.messages.tooLong()}\n`)
      case "bell":
        return
      default:
        return unreachable(effect)
    }
  }

  #entered(text: string, before: LineState): void {
    const mode = this.#mode
    if (this.#remotePrompt) this.#history.add(text)
    this.#commitLine({ ...before, text })
    if (mode.type !== "ready") return this.#env.type(mode.run, `${text}\n`)
    this.#history.add(text)
    this.#line = newLine(this.#history.lines)
    if (text.trim() !== "") this.#run(text)
  }

  #run(line: string): void {
    this.#endUnfinished()
    if (this.#abandonedRun !== undefined) this.#hangUp(this.#abandonedRun)
    this.#abandonedRun = undefined
    if (!this.#wasInPast) this.#leftRunning = undefined
    this.#latestLine = { id: this.#shown.at(-1) ?? 0, isInCopy: false }
    for (const [origin] of line.matchAll(/https?:\/\/[\w.:-]+/g)) this.#typedHosts.add(parseUrl(origin)?.host ?? "")
    const run = this.#env.run(line, this.#shell, (output) => this.#onOutput(run, line, output), this.#author)
    this.#uninterrupted.add(run)
    this.status.setState({ mode: { type: "running", run, line } })
  }

  #onOutput(run: string, line: string, output: TerminalOutput | undefined): void {
    if (output === undefined) {
      this.#unfinished = this.#unfinishedCommand()
      this.#waiting = []
      return this.#finish(undefined)
    }
    if (output.type === "terminal/late") return this.#enterLate(run, output.text)
    const { id, isInCopy } = this.#latestLine
    const { copiedAt } = output
    const isAbandoned = output.type === "terminal/end" && output.exit === interruptedExit
    if (copiedAt !== undefined && !isInCopy) this.printNote(this.#env.messages.inCopy(copiedAt))
    if (copiedAt === undefined && isInCopy && !isAbandoned) this.#transcript.markRecorded(id)
    this.#latestLine.isInCopy = copiedAt !== undefined
    this.#show(run, line, output)
    if (copiedAt !== undefined) this.#transcript.markUnrecorded(id, this.#env.position().end)
  }

  #show(run: string, line: string, output: Exclude<TerminalOutput, { type: "terminal/late" }>): void {
    switch (output.type) {
      case "terminal/out":
        this.#append(output.text)
        return this.#remotePrompt && this.#next()
      case "terminal/clear":
        this.#append("\x1b[H\x1b[J")
        return
      case "terminal/edit":
        return this.#edit(run, line, output.name, output.text, "edited", output.editor)
      case "terminal/download":
        return void this.#download(run, line, output.url)
      case "terminal/document":
        return
      case "terminal/end": {
        const wasEditing = this.#mode.type === "editing"
        if (output.exit === interruptedExit && this.#uninterrupted.has(run)) {
          this.#abandonedRun = run
          if (!this.#wasInPast && !wasEditing) this.#leftRunning = { run, line, branch: this.#lastPosition.branch }
        }
        if (output.lost) this.#append(`${this.#env.messages.lost()}\n`)
        if (output.unread !== undefined && this.#uninterrupted.has(run)) this.#queueUnread(output.unread)
        this.#finish(output.lost ? homeOf(this.host) : output.directory)
        // A rewind, or the loss of its machine, has ended the command under its editor.
        if (wasEditing) this.#env.showUnsavedEdit?.()
        return /^\s*(exit|logout)(\s+\d+)?\s*$/.test(line) ? this.#onShellExit() : undefined
      }
      default:
        return unreachable(output)
    }
  }

  /**
   * Queues the lines that the user entered while a command ran, but that the command did not read. They run after any
   * pasted lines. A line that the user has not finished then returns to the prompt.
   */
  #queueUnread(unread: string): void {
    this.#waiting = (this.#waiting.join("\n") + unread + this.#line.text).split("\n")
    this.#line = newLine(this.#history.lines)
  }

  /** Runs a line that was entered just as a command ended, before the line that the user has not finished. */
  #enterLate(run: string, text: string): void {
    if (!this.#uninterrupted.has(run) || run === this.#abandonedRun) return
    // The complete lines of an open here-document or continuation are older than the text.
    const typed = this.#waiting.join("\n") + this.#line.text
    const unfinishedAt = typed.lastIndexOf("\n") + 1
    this.#waiting = (typed.slice(0, unfinishedAt) + text + typed.slice(unfinishedAt)).split("\n")
    this.#line = newLine(this.#history.lines)
    this.#draw()
    this.#next()
  }

  #changeDirectory(directory: string | undefined): void {
    if (directory === undefined || directory === this.#directory) return
    this.#directory = directory
    this.#append("", directory)
  }

  #finish(directory: string | undefined): void {
    const mode = this.#mode
    if (mode.type === "editing") mode.close()
    if (this.#abandonedRun !== undefined) this.#waiting = []
    this.#screen?.write(softReset)
    this.#changeDirectory(directory)
    this.status.setState({ mode: { type: "ready" } })
    this.#draw()
    this.#next()
  }

  /**
   * Downloads a URL for a command, or else asks the user to paste its text into the editor. Only hosts that the user
   * typed in this session are contacted, because a file from another user's recording could name any URL.
   */
  async #download(run: string, line: string, url: string): Promise<void> {
    const host = parseUrl(url)?.host
    const result = host && this.#typedHosts.has(host) ? await this.#env.download(url) : undefined
    const mode = this.#mode
    if (mode.type !== "running" || mode.run !== run) return
    if (result && "text" in result) return this.#env.downloaded(run, result.text)
    this.#append(`${this.#env.messages.notDownloaded(url, result?.problem)}\n`)
    if (this.#env.offersPaste === false || !canBePasted(url)) this.#env.downloaded(run, null)
    else this.#edit(run, line, url, "", "downloaded")
  }

  #edit(
    run: string,
    line: string,
    name: string,
    text: string,
    method: "edited" | "downloaded",
    editor?: EditorChoice,
  ): void {
    const { text: edited, close } = this.#env.edit(name, text, editor, (written) => this.#env.written(run, written))
    this.status.setState({ mode: { type: "editing", run, line, name, close } })
    void edited.then((result) => {
      const mode = this.#mode
      if (mode.type !== "editing" || mode.run !== run) return
      this.status.setState({ mode: { type: "running", run, line } })
      // kubectl reads its temporary file whether or not it was saved. Null would mean that no editor could start.
      const isTemporary = editor !== undefined && !editor.file
      this.#env[method](run, result ?? (isTemporary ? text : null))
    })
  }

  #interrupted(before: LineState): void {
    const mode = this.#mode
    this.#waiting = []
    this.#uninterrupted.clear()
    this.#commitLine(before, "^C")
    if (mode.type === "ready") return
    this.status.setState({ mode: { type: "running", run: mode.run, line: mode.line } })
    if (mode.type === "editing") mode.close()
    this.#env.interrupt(mode.run)
  }

  #ended(): void {
    const mode = this.#mode
    if (mode.type !== "ready") return this.#env.eof(mode.run)
    this.#commitLine({ ...newLine([]), text: "exit", cursor: 4 })
    this.#onShellExit()
  }

  /** Handles the shell's exit: closes the session, or starts a new shell. */
  #onShellExit(): void {
    if (this.#env.close()) return
    this.#shell = this.#env.newShell()
    this.#directory = homeOf(this.host)
    this.#append("", homeOf(this.host))
    this.#draw()
  }

  #clear(): void {
    // Keep the last printed line while a command runs, because a program such as ssh prints its own prompt.
    const prompt = this.#mode.type === "ready" ? "" : this.#tail
    this.#erase()
    this.#tail = ""
    this.#append("\x1b[H\x1b[J")
    if (prompt !== "") this.#append(prompt)
  }

  async #complete(list: boolean): Promise<void> {
    const { text, cursor } = this.#line
    if (!this.#isAtPrompt) return
    const result = await this.#env.complete(this.#shell, text, cursor, this.#remotePrompt)
    if (!result || this.#line.text !== text || this.#line.cursor !== cursor || !this.#isAtPrompt) return
    const { from, candidates } = result
    if (list && candidates.length > 1)
      this.#below(
        listing(candidates, this.#screen?.columns ?? 80)
          .map((line) => `${line}\n`)
          .join(""),
      )
    this.#line = applyCompletions(
      this.#line,
      from,
      candidates.map((each) => each.text),
    ).state
    this.#draw()
  }

  /** Prints a message below the line being edited, and keeps the line for redrawing under it. */
  #below(text: string): void {
    const line = this.#line
    const remotePrompt = this.#remotePrompt ? this.#tail.slice(this.#remotePrompt.index) : ""
    this.#commitLine(line)
    this.#line = line
    this.#append(text + remotePrompt)
  }

  /**
   * Enters pasted lines as commands, one at a time, or as input if a command is running. A last line without a newline
   * waits for Enter. An oversized paste is rejected whole, since half a script could do harm.
   */
  #paste(text: string): void {
    const lines =
      text.length > pasteMax.characters ? [] : text.replaceAll("\r\n", "\n").replaceAll("\r", "\n").split("\n")
    if (lines.length === 0 || lines.length > pasteMax.lines) {
      this.#below(`${this.#env.messages.pasteTooLong(pasteMax)}\n`)
      return this.#draw()
    }
    this.#waiting.push(...lines)
    if (this.#isAtPrompt) this.#next()
    else this.#typeWaiting()
  }

  #next(): void {
    while (this.#isAtPrompt && this.#heldKeys.length === 0 && this.#waiting.length > 0) this.#typeLine()
  }

  /** Sends the queued pasted lines to the running command as input, as if they had been typed. */
  #typeWaiting(): void {
    while (this.#mode.type !== "ready" && this.#waiting.length > 0) this.#typeLine()
  }

  #typeLine(): void {
    const lines = this.#isAtPrompt ? linesTogether(this.#line.text, this.#waiting) : this.#waiting.slice(0, 1)
    this.#waiting = this.#waiting.slice(lines.length)
    this.#handleKey({ type: "text", text: lines.join("\n") })
    if (this.#waiting.length > 0) this.#handleKey({ type: "press", name: "enter" })
  }
}

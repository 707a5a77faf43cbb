// Plays a solution where the learner can see it: commands in the terminal, and files and manifests in the editor.
import { minutes, seconds, type Micros } from "../../../../core/base/time.ts"
import { readingTime, type ShownCommand, type ShownText } from "../../../../teaching/lessons/check/shown-code.ts"
import { targetOf } from "../../../../teaching/lessons/code-blocks.ts"
import type { EditedObject, Lesson } from "../../../../teaching/lessons/contract.ts"
import { runLine } from "../../../cluster/engine/command-log.ts"
import { act, askObjectEdit, follow, isSetToPlay, pace } from "../../../cluster/engine/connection.ts"
import type { Author } from "../../../cluster/engine/pending-requests.ts"
import { openShell, selectShell, terminalTabs, type TerminalTab } from "../../../cluster/engine/terminal-tabs.ts"
import { world } from "../../../cluster/engine/world.ts"
import { waitUntil, type Subscribable } from "../../../platform/wait-until.ts"
import { forget } from "../../../tools/coach/ask.ts"
import { showAsApplied } from "../../../tools/editor/apply-draft.ts"
import { draft, keepInCopy, leaveDraft, replaceDraft, setDraftField } from "../../../tools/editor/draft.ts"
import { replaceFile } from "../../../tools/editor/files/actions.ts"
import { scratchPath } from "../../../tools/editor/files/copies.ts"
import { resolvePath } from "../../../tools/editor/files/paths.ts"
import { keepText, keptText } from "../../../tools/editor/kept-text.ts"
import { objectTextKey } from "../../../tools/editor/objects/text-key.ts"
import { sessionOf, syncSessions } from "../../../tools/terminal/sessions.ts"
import { showSheet, showTab } from "../../../view-state/settings.ts"
import { progressStore } from "../../course/progress.ts"
import { goalWaitSpeed } from "../../../cluster/engine/goal-wait.ts"
import { currentStep } from "./position.ts"
import type { Solution } from "./solution.ts"

/** A wait begins slowly enough to follow in the diagram, and is fast-forwarded after `watchedTime`. */
const watchSpeed = 4
const watchedTime = seconds(20)
/** An author's command may never end, as with `--watch`. */
const commandTimeout = minutes(7)
/** How long a text or a command is on show before it takes effect. On a phone, the outcome then replaces it. */
const textMillis = 3_000
const commandMillis = 1_200

const byLesson: Author = { isByLesson: true }

export class SolutionPlayer {
  readonly #lesson: Lesson
  readonly #isOpen: () => boolean
  readonly #signal: AbortSignal
  #hasSpedUp = false

  /** `isOpen` says whether the step still waits. Every method rejects once the signal has aborted. */
  constructor(lesson: Lesson, isOpen: () => boolean, signal: AbortSignal) {
    this.#lesson = lesson
    this.#isOpen = isOpen
    this.#signal = signal
  }

  async play({ goal, menuItem, commands }: Solution): Promise<void> {
    leaveDraft()
    if (menuItem) {
      showSheet("diagram")
      act(menuItem, byLesson)
      follow(false)
    }
    for (const [index, command] of commands.entries()) {
      const { shows } = command
      // A file that is saved and then applied is shown once.
      if (shows && shows !== commands[index - 1]?.shows) await this.#show(shows, goal)
      await (shows ? this.#runForEditor(command) : this.#enter(command))
      await this.waitFor(() => !this.#isOpen(), readingTime)
    }
  }

  /** Runs the cluster until a condition holds, or for at most `timeout`. */
  async waitFor(holds: () => boolean, timeout: Micros, ...stores: readonly Subscribable[]): Promise<void> {
    this.#signal.throwIfAborted()
    const start = world.getState().now
    const phases = [
      { speed: watchSpeed, end: start + Math.min(watchedTime, timeout) },
      { speed: goalWaitSpeed, end: start + timeout },
    ]
    for (const { speed, end } of phases) {
      const isOver = (): boolean => holds() || world.getState().now >= end
      const until = (condition: () => boolean): Promise<void> =>
        waitUntil([world, progressStore, ...stores], condition, this.#signal)
      if (isOver()) continue
      // The clock belongs to the lesson again as soon as the step has passed, although a command may still be running.
      if (this.#isOpen()) this.#setSpeed(speed)
      await until(() => isOver() || !this.#isOpen())
      if (!this.#isOpen()) this.restoreSpeed()
      await until(isOver)
    }
  }

  restoreSpeed(): void {
    // Before a run, the lesson has stopped the clock itself.
    if (this.#hasSpedUp && currentStep(this.#lesson)?.type !== "run") pace(isSetToPlay(), 1)
    this.#hasSpedUp = false
  }

  #setSpeed(speed: number): void {
    this.#hasSpedUp = true
    pace(true, speed)
  }

  async #enter({ line, host }: ShownCommand): Promise<void> {
    syncSessions()
    const tab = freeShellOn(host)
    if (!tab) return
    showTab("terminal")
    selectShell(tab.id)
    const session = sessionOf(tab)
    const hasEnded = (): boolean => session.status.getState().mode.type === "ready"
    session.setLineAside()
    session.write(line, line.length)
    try {
      await this.#letRead(commandMillis)
    } catch (error) {
      // The learner's next command would be appended to this one.
      if (session.status.getState().text === line) session.write("", 0)
      throw error
    }
    session.enter(line, byLesson)
    const isEditing = (): boolean => session.status.getState().mode.type === "editing"
    await this.waitFor(() => hasEnded() || isEditing(), commandTimeout, session.status)
    if (hasEnded()) return
    session.leave()
    await this.waitFor(hasEnded, readingTime, session.status)
  }

  async #runForEditor({ line, stdin }: ShownCommand): Promise<void> {
    const onlySaves = !line.includes("kubectl ")
    const finished = runLine(line, stdin, { hasToast: onlySaves, isFollowed: false, ...byLesson })
    let hasEnded = false
    void finished.then(() => (hasEnded = true))
    await this.waitFor(() => hasEnded, commandTimeout, { subscribe: (listener) => onSettled(finished, listener) })
    const result = hasEnded ? await finished : undefined
    // The coach may have noticed the text while it was on show, and not yet applied.
    forget()
    if (result && !onlySaves) showAsApplied(result)
  }

  async #show({ text, file, edit, at }: ShownText, goal: string): Promise<void> {
    const shown = edit ? await changedObject(edit, text, goal) : text
    this.#signal.throwIfAborted()
    if (file === undefined) replaceDraft(shown)
    else showFile(file, shown)
    showTab("editor")
    setDraftField(at)
    await this.#letRead(textMillis).finally(() => setDraftField(undefined))
  }

  async #letRead(millis: number): Promise<void> {
    // Reading must not use up a time limit.
    if (this.#isOpen()) pace(false, 1)
    await new Promise((resolve) => setTimeout(resolve, millis))
    this.#signal.throwIfAborted()
  }
}

function onSettled(promise: Promise<unknown>, listener: () => void): () => void {
  void promise.finally(listener)
  return () => undefined
}

/** A command that the learner has left running, such as a port forward, may be needed later. So it keeps its shell. */
function freeShellOn(host: string | undefined): TerminalTab | undefined {
  const find = (): TerminalTab | undefined => {
    const { tabs, shown } = terminalTabs.getState()
    const free = tabs.filter(
      (tab) => tab.type !== "page" && tab.host === host && sessionOf(tab).status.getState().mode.type === "ready",
    )
    return free.find(({ id }) => id === shown) ?? free[0]
  }
  if (!find()) openShell(host)
  return find()
}

/** The learner's own version of the file stays in a copy. */
function showFile(file: string, text: string): void {
  const path = resolvePath(file) ?? file
  const own = world.getState().files.get(path)
  if (own !== undefined && own !== text && own !== draft.getState().loaded) keepInCopy(path, own)
  replaceFile(file, text)
}

/** The object as the change leaves it. The task's own editor gets that text too, and the learner's goes to a copy. */
async function changedObject(edit: EditedObject, change: string, goal: string): Promise<string> {
  const target = targetOf(edit)
  const { text } = (await askObjectEdit({ wants: "changed", target, at: edit.at, change })) ?? {}
  if (text === undefined) return change
  const key = objectTextKey(goal, target)
  const own = keptText(key)
  if (own !== undefined && own !== text) keepInCopy(scratchPath, own)
  keepText(key, text)
  return text
}

import { seconds, type Micros } from "../../../core/base/time.ts"
import type { CommandResult } from "../../../worker/protocol/embed.ts"
import { isTaskModified } from "../../tools/editor/task.ts"
import { pace } from "../../cluster/engine/connection.ts"
import { terminalTabs, type TerminalTab, showShellUnfocused } from "../../cluster/engine/terminal-tabs.ts"
import { world } from "../../cluster/engine/world.ts"
import { emitHostEvent } from "../../platform/host-events.ts"
import { showTab } from "../../view-state/settings.ts"
import { activities, activityOf } from "../../view-state/terminal-activity.ts"
import type { Session } from "../../tools/terminal/session.ts"
import { observeNextCommand, sessionOf } from "../../tools/terminal/sessions.ts"
import { isServer, isWatch, onlyObserves } from "./command-kinds.ts"
import { waitUntil, type Subscribable } from "../../platform/wait-until.ts"

/** Longer than a Pod's default grace period, for which `kubectl delete` waits. */
const hurryTimeout = seconds(45)
const hurrySpeed = 20
/** kubectl says this because a shell prints its first prompt before kubectl has attached to it. */
const attachNotice = "try pressing enter"
/** Such as `127.0.0.1:6379> ` or `mysql> `. */
const programPrompt = /(^|\n)\w[\w.:[\]-]*> $/
const promptTimeout = seconds(1)
const interruptTimeout = seconds(3)
/** The most characters of each output stream in a result. */
const outputMax = 1_000_000

/** Resolves once the condition holds, which is tested whenever the cluster or one of the stores changes. */
export const until = (condition: () => boolean, ...stores: readonly Subscribable[]): Promise<void> =>
  waitUntil([world, ...stores], condition)

/** A terminal tab, as the host page's commands use it. */
export class Shell {
  readonly id: string
  readonly session: Session

  constructor(tab: TerminalTab) {
    this.id = tab.id
    this.session = sessionOf(tab)
  }

  /** False once its tab was closed, or the cluster was reset or has failed. */
  get isOpen(): boolean {
    return !world.getState().failed && terminalTabs.getState().tabs.some(({ id }) => id === this.id)
  }

  /** Whether its input goes to a container, another machine or a program's own prompt. */
  get isInside(): boolean {
    return activityOf(this.id).inside !== undefined || this.#isAtProgramPrompt
  }

  get isAtPrompt(): boolean {
    const { inside, isBusy } = activityOf(this.id)
    return this.line === undefined || (inside !== undefined && !isBusy) || this.#isAtProgramPrompt
  }

  get #isAtProgramPrompt(): boolean {
    return this.line !== undefined && programPrompt.test(this.session.entries.at(-1)?.text ?? "")
  }

  /** The command that occupies the tab's own shell. */
  get line(): string | undefined {
    const { mode } = this.session.status.getState()
    return mode.type === "ready" ? undefined : mode.line
  }

  /** Shows the tab, and leaves the focus on the host page. */
  show(): void {
    showTab("terminal")
    showShellUnfocused(this.id)
  }

  /** Runs a command at the tab's own prompt. Resolves to undefined if the cluster closes first. */
  run(command: string): Promise<CommandResult | undefined> {
    const streams = { stdout: "", stderr: "" }
    return new Promise((resolve) => {
      this.session.clearLine()
      observeNextCommand(this.id, (output) => {
        if (output?.type === "terminal/out")
          streams[output.stream] = (streams[output.stream] + output.text).slice(-outputMax)
        if (output?.type === "terminal/out" && output.text.includes(attachNotice)) void this.#askForPrompt()
        if (output && output.type !== "terminal/end") return
        const result = output && { ...streams, exitCode: output.exit }
        if (result) emitHostEvent({ type: "result", command, ...result })
        resolve(result)
      })
      this.session.enter(command)
    })
  }

  async #askForPrompt(): Promise<void> {
    await this.untilPromptWithin(promptTimeout)
    if (this.isOpen && !this.isAtPrompt) this.session.press("\r")
  }

  /** Types a command at the prompt of a container or another machine. */
  type(command: string): void {
    this.session.write("", 0)
    this.session.press(`\x1b[200~${command}\x1b[201~\r`)
  }

  /** Resolves at the next prompt, or earlier if the condition holds. */
  untilPrompt(condition: () => boolean, ...stores: readonly Subscribable[]): Promise<void> {
    return until(
      () => !this.isOpen || this.isAtPrompt || condition(),
      this.session.status,
      activities,
      terminalTabs,
      ...stores,
    )
  }

  /** Resolves at the next prompt, or after this much simulated time. */
  untilPromptWithin(timeout: Micros): Promise<void> {
    const start = world.getState().now
    return this.untilPrompt(() => Math.abs(world.getState().now - start) >= timeout)
  }

  async interrupt(): Promise<void> {
    if (this.isAtPrompt) return
    this.session.press("\x03")
    await this.untilPromptWithin(interruptTimeout)
  }

  /**
   * Tries to get a prompt for a reader who has moved on. It fast-forwards, so that the running command can end, and
   * then interrupts it if that loses nothing. An edit is cancelled only if its text is unchanged.
   */
  async hurry(): Promise<void> {
    const { line, session } = this
    if (this.isAtPrompt || line === undefined) return
    if (session.status.getState().mode.type === "editing") {
      if (isTaskModified()) return
      session.cancelEdit()
    }
    if (!isWatch(line) && !isServer(line)) {
      const { speed } = world.getState()
      pace(true, Math.max(speed, hurrySpeed))
      await this.untilPromptWithin(hurryTimeout)
      pace(true, speed)
    }
    if (this.isOpen && onlyObserves(line)) await this.interrupt()
  }
}

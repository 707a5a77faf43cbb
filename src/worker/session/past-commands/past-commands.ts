// A command that is typed in the past runs in a copy of the cluster, and is not recorded. Once it writes, it is
// repeated in the cluster itself, which starts a branch. So is one that still runs when the user is no longer in the past.
import { micros } from "../../../core/base/time.ts"
import type { TimedListing } from "../../../machine/terminal/listings.ts"
import type { Shell } from "../../../machine/terminal/types.ts"
import { terminalAt } from "../../../world/cluster/hosts.ts"
import type { TerminalRequest } from "../../protocol/protocol.ts"
import { enter, submit } from "../inputs.ts"
import type { RequestOf } from "../request-categories.ts"
import type { SessionState } from "../session-state.ts"
import { inputOfRequest } from "../terminal-input.ts"
import { terminalStateOf } from "../terminal-state.ts"
import { startInCopy } from "./copied-command.on-demand.ts"
import type { CopiedCommand, RepeatedInput } from "./copied-command.ts"
import { hasChanged, lineToMatch } from "./shell-changes.ts"

interface Running {
  readonly request: RequestOf<"run">
  readonly command: CopiedCommand
}

/** A shell as the recording has it, and as commands in copies have left it. */
interface ChangedShell {
  readonly recorded: Shell
  readonly current: Shell
}

/** Older listings are forgotten. */
const rememberedMax = 500

export class PastCommands {
  /** The objects that commands in copies have shown, which an incident counts as looked at. */
  listings: readonly TimedListing[] = []
  readonly #state: SessionState
  readonly #running = new Map<string, Running>()
  /** The ids of all commands that have run in a copy only. */
  readonly #unrecorded = new Set<string>()
  /** The shells that commands in copies have changed, by name. They last until the user leaves the past. */
  readonly #shells = new Map<string, ChangedShell>()
  /** Interrupts of recorded commands. They wait for the next recorded line, because an input would start a branch. */
  #interrupts: TerminalRequest[] = []
  #branch: number | undefined

  constructor(state: SessionState) {
    this.#state = state
  }

  /** Whether {@link enter} takes this request, which then needs no permission to change the cluster. */
  takes(request: TerminalRequest): boolean {
    if (this.#unrecorded.has(request.run)) return !this.#state.isStopped
    const isTyped = request.type === "run" && request.shell !== undefined
    return (isTyped || request.type === "interrupt") && this.#usesCopies()
  }

  async enter(request: TerminalRequest): Promise<void> {
    if (request.type === "run") return this.#start(request)
    if (!this.#unrecorded.has(request.run)) return void this.#interrupts.push(request)
    const running = this.#running.get(request.run)
    const input = inputOfRequest(request)
    if (!running) return this.#state.outbox.returnLate(request)
    if ("refused" in input) return this.#state.refuse({ why: input.refused }, request)
    running.command.send(input)
    await running.command.respond(this.#state.soon)
    await this.#report(running)
  }

  /** Call it before a line is recorded. */
  async sendInterrupts(): Promise<void> {
    for (const request of this.#interrupts.splice(0)) await enter(this.#state, request)
  }

  /** Drops the interrupts that wait for a recorded command, because the user has come back to it. */
  spare(run: string): void {
    this.#interrupts = this.#interrupts.filter((request) => request.run !== run)
  }

  /** Lets the commands that are still running keep up with the clock. */
  async catchUp(): Promise<void> {
    const { history, soon } = this.#state
    const hasLeftPast = (): boolean => !history.isInPast || history.branch.id !== this.#branch
    for (const running of this.#running.values()) {
      if (hasLeftPast()) await this.#repeatInCluster(running)
      else {
        await running.command.runTo(history.now, soon)
        await this.#report(running)
      }
    }
    if (hasLeftPast()) this.#shells.clear()
    this.#branch = history.branch.id
  }

  /** Call it when the user has moved to another time. */
  abandon(): void {
    this.#running.clear()
  }

  /** An exam records every command, and so must a lesson, whose checks may ask for one. */
  #usesCopies(): boolean {
    const { history, exam, runs, isOpening, isStopped } = this.#state
    return (
      history.isInPast && !history.local.kernel.setup.owns && !exam && runs !== "lesson" && !isOpening && !isStopped
    )
  }

  async #start(request: RequestOf<"run">): Promise<void> {
    const { history, topology, outbox, soon } = this.#state
    const { kernel } = history.local
    const terminal = terminalAt(request.host, kernel.hosts, topology)
    const line = inputOfRequest(request)
    if (terminal === undefined || "refused" in line || line.type !== "terminal/line") return enter(this.#state, request)
    await this.catchUp()
    const name = request.shell ?? ""
    const shell = this.#shells.get(name)?.current ?? terminalStateOf(kernel, terminal)?.shells.get(name)
    const laterInputs = history.branch.inputs.filter(({ at }) => at > kernel.now)
    const command = startInCopy({ kernel, laterInputs, terminal, shell }, line)
    const running = { request, command }
    outbox.expect(request.run, terminal, kernel.now)
    this.#unrecorded.add(request.run)
    this.#running.set(request.run, running)
    await running.command.respond(soon)
    await this.#report(running)
  }

  /** Passes a command's output on, and deals with its end or its write. */
  async #report(running: Running): Promise<void> {
    const { request, command } = running
    const copiedAt = command.startedAt
    this.#state.outbox.add(command.takeOutputs().map((output) => ({ ...output, copiedAt })))
    if (command.hasWritten) return this.#repeatInCluster(running)
    if (!command.hasEnded) return
    this.#running.delete(request.run)
    const listings = command.listings.map((listing) => ({ ...listing, at: copiedAt }))
    this.listings = [...this.listings, ...listings].slice(-rememberedMax)
    const { initialShell, shell: current } = command
    const name = request.shell ?? ""
    if (initialShell && current && hasChanged(initialShell, current))
      this.#shells.set(name, { recorded: this.#shells.get(name)?.recorded ?? initialShell, current })
  }

  async #repeatInCluster(running: Running): Promise<void> {
    const { request } = running
    const { env, outbox } = this.#state
    this.#running.delete(request.run)
    outbox.forget(request.run)
    const refusal = this.#state.whyNot(request)
    if (refusal) {
      // The refusal ends the command, and must come after what it has printed.
      if (outbox.hasUnsent) env.respond({ type: "output", outputs: outbox.take() })
      return this.#state.refuse(refusal, request)
    }
    this.#unrecorded.delete(request.run)
    await this.sendInterrupts()
    await this.#restoreShell(running)
    await this.#replay(running)
  }

  /** Repeats in the cluster what earlier commands in copies did to the shell, such as a change of directory. */
  async #restoreShell({ request, command }: Running): Promise<void> {
    const { run, shell = "" } = request
    const changed = this.#shells.get(shell)
    const line = changed ? lineToMatch(changed.recorded, changed.current) : ""
    this.#shells.delete(shell)
    if (line === "") return
    const body = { type: "terminal/line", run: `${run}-shell`, line, shell } as const
    await submit(this.#state, { to: command.terminal, body }, false, request)
  }

  /** Enters the command's inputs again. The page gets only the output that it does not have yet. */
  async #replay({ request, command: { repetition, terminal } }: Running): Promise<void> {
    const state = this.#state
    const { history, observed, outbox } = state
    const enteredAfter = history.now
    const send = ({ body }: RepeatedInput): Promise<unknown> =>
      submit(state, { to: terminal, body }, request.follow, request)
    for (const input of repetition) {
      if (input.seenFor === undefined) break
      await send(input)
      const until = micros(history.now + 1 + input.seenFor)
      await state.advanceTo(until, () => observed.poll(false))
      state.drain()
    }
    outbox.expect(request.run, terminal, enteredAfter)
    for (const input of repetition) if (input.seenFor === undefined) await send(input)
  }
}

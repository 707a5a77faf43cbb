// Runs one command line in a copy of the cluster, which goes on as the recorded history did.
import { micros, millis, plus, seconds, type Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { hostOf, slotOf, type ActorId } from "../../../core/sim/types.ts"
import type { TerminalInput, TerminalOutput } from "../../../machine/shell/terminal.ts"
import type { TimedListing } from "../../../machine/terminal/listings.ts"
import type { Shell, TerminalState } from "../../../machine/terminal/types.ts"
import { ClusterCopy } from "../../../world/cluster/cluster-copy.ts"
import { listingsIn } from "../../knowledge/sightings.ts"
import { terminalActorOf, terminalStateOf } from "../terminal-state.ts"
import { WriteWatch } from "../../observers/writes/write-watch.ts"

export type EnteredLine = Extract<TerminalInput, { readonly type: "terminal/line" }>

export interface CopyOptions {
  readonly kernel: Kernel
  /** The recorded inputs that the cluster has yet to receive. */
  readonly laterInputs: readonly Input[]
  readonly terminal: ActorId
  /** The state in which the shell starts, if it has been used. */
  readonly shell: Shell | undefined
}

/** What the user entered, and when the command responded to it. */
interface Entry {
  readonly body: TerminalInput
  readonly at: Micros
  /** When the command first waited for the user or the clock. */
  waitingAt: Micros
  /** The time of the latest output before the next entry. */
  printedAt: Micros | undefined
}

/** An input for the cluster itself, and how long its command then prints what the user has already seen. */
export interface RepeatedInput {
  readonly body: TerminalInput
  /** Undefined if the user has seen nothing of it. */
  readonly seenFor: number | undefined
}

/** A command may run this far ahead of a paused clock: without output, as it waits for a timeout, and with it. */
const silenceMax = seconds(35)
const pauseMax = millis(900)
const shellStartTime = micros(9)
const stride = millis(50)
const eventsPerSlice = 200
/** The cluster itself may take this much longer than the copy did. */
const latencyMargin = millis(300)

/** The user's later commands still run in their own shell. */
const shellName = "past"

export class CopiedCommand {
  /** The moment that the command is about. */
  readonly startedAt: Micros
  readonly terminal: ActorId
  /** The shell before the line. Undefined if its machine is down. */
  readonly initialShell: Shell | undefined
  hasEnded = false
  readonly #entries: Entry[] = []
  readonly #copy: ClusterCopy
  readonly #watch: WriteWatch
  readonly #run: string
  readonly #earlierListings: ReadonlySet<TimedListing>
  #laterInputs: readonly Input[]
  #outputs: TerminalOutput[] = []

  constructor({ kernel, laterInputs, terminal, shell }: CopyOptions, line: EnteredLine) {
    this.#copy = ClusterCopy.of(kernel, { eventsPerSlice })
    this.#watch = new WriteWatch(this.#copy.kernel)
    this.#copy.kernel.observer = this.#watch
    this.#laterInputs = laterInputs
    this.#run = line.run
    this.#earlierListings = new Set(listingsIn(kernel).flat())
    this.terminal = terminal
    this.startedAt = kernel.now
    this.#openShell(shell)
    this.initialShell = this.shell
    this.send(line)
  }

  get hasWritten(): boolean {
    return this.#watch.hasWritten
  }

  /** The shell as the line left it. */
  get shell(): Shell | undefined {
    return terminalStateOf(this.#copy.kernel, this.terminal)?.shells.get(shellName)
  }

  /** The objects that it has printed. A recorded command that ran in the meantime adds its own. */
  get listings(): readonly TimedListing[] {
    return listingsIn(this.#copy.kernel)
      .flat()
      .filter((listing) => !this.#earlierListings.has(listing))
  }

  send(body: TerminalInput): void {
    const at = plus(this.#copy.now, micros(1))
    this.#entries.push({ body, at, waitingAt: at, printedAt: undefined })
    const input = body.type === "terminal/line" ? { ...body, shell: shellName } : body
    this.#watch.follow(this.#copy.enter(this.terminal, input))
  }

  /** Runs until the command has ended, or waits for the user or the clock. `turn` lets other work run. */
  async respond(turn: () => Promise<void>): Promise<void> {
    const { length } = this.#outputs
    const start = this.#copy.now
    const limit = (): Micros =>
      this.#outputs.length > length ? plus(this.#copy.now, pauseMax) : plus(start, silenceMax)
    while (this.#isRunning && this.#copy.kernel.followedAt <= Math.min(limit(), start + silenceMax))
      await this.runTo(this.#copy.kernel.followedAt, turn)
    this.#latestEntry.waitingAt = this.#copy.now
  }

  /** What repeats the command in the cluster itself. The time for which it only waited or watched is left out. */
  get repetition(): readonly RepeatedInput[] {
    const lastSeen = this.#entries.findLastIndex(({ printedAt }) => printedAt !== undefined)
    return this.#entries.map(({ body, at, waitingAt, printedAt = at }, i) => {
      const next = this.#entries[i + 1]
      if (i > lastSeen) return { body, seenFor: undefined }
      if (!next && this.hasWritten) return { body, seenFor: printedAt - at }
      const wasWatched = !next || next.body.type === "terminal/interrupt"
      return { body, seenFor: (wasWatched ? Math.min(waitingAt, printedAt) : printedAt) - at + latencyMargin }
    })
  }

  async runTo(until: Micros, turn: () => Promise<void>): Promise<void> {
    const { kernel } = this.#copy
    for (let strides = 1; this.#isRunning && kernel.now < until; strides++) {
      const stop = Math.min(until, plus(kernel.now, stride)) as Micros
      const due = this.#laterInputs.filter(({ at }) => at <= stop)
      this.#laterInputs = this.#laterInputs.slice(due.length)
      for (const { at, number, to, body } of due) kernel.input(Math.max(at, kernel.now + 1) as Micros, number, to, body)
      // A goal's test can make even a microsecond take many slices.
      for (const _ of this.#copy.wait({ until: stop })) await turn()
      const outputs = this.#copy.command(this.#run)?.outputs.splice(0) ?? []
      // What a write prints is shown when the command is repeated in the cluster itself, if it may be.
      if (this.hasWritten) return
      this.#outputs.push(...outputs)
      if (outputs.length > 0) this.#latestEntry.printedAt = kernel.now
      this.hasEnded = outputs.some(({ type }) => type === "terminal/end")
      if (strides % 20 === 0) await turn()
    }
  }

  takeOutputs(): readonly TerminalOutput[] {
    return this.#outputs.splice(0)
  }

  get #latestEntry(): Entry {
    return this.#entries.at(-1) as Entry
  }

  get #isRunning(): boolean {
    return !this.hasEnded && !this.hasWritten
  }

  /** An empty line starts a node's console, and gives a new shell its initial state. */
  #openShell(shell: Shell | undefined): void {
    const { kernel } = this.#copy
    this.#copy.enter(this.terminal, { type: "terminal/line", run: shellName, line: "", shell: shellName })
    Array.from(this.#copy.wait({ until: plus(kernel.now, shellStartTime) }))
    const actor = terminalActorOf(kernel, this.terminal)
    const own = actor && kernel.ownActor(kernel.ownHost(hostOf(this.terminal)), slotOf(actor.id))
    if (own && shell) (own.state as TerminalState).shells.set(shellName, shell)
  }
}

import type { Json } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import { hostOf, type ActorId, type HostLost } from "../../core/sim/types.ts"
import type { TerminalOutput, TerminalRequest } from "../protocol/protocol.ts"

/**
 * `responseMax` is the most characters in one response, and `waitingMax` the most in the queue. Beyond `waitingMax`,
 * the oldest text is replaced with a notice.
 */
const responseMax = 64_000
const waitingMax = 1_000_000

const leftOut = "… (output truncated)\n"

/** The number of abandoned commands (see `abandon`) that are remembered. */
const abandonedMax = 100

/**
 * `interrupted` is a shell's exit code for an interrupted command, and `connectionLost` is ssh's for a lost connection.
 */
export const interrupted = 130
export const connectionLost = 255

/** The terminal where a command was entered, and the simulated time just before it was entered. */
interface Entered {
  readonly terminal: ActorId
  readonly after: Micros
}

/**
 * Queues terminal output for the page, in order. It includes only the commands that were registered with `expect`.
 * Commands that are replayed from the recording are not registered, so their output is not shown again.
 */
export class Outbox {
  /** The latest text that was queued, which an incident counts as looked at. */
  printed = ""
  #waiting: TerminalOutput[] = []
  #size = 0
  /** Commands that have not ended. */
  readonly #open = new Map<string, Entered>()

  /** Commands that have ended, but whose background jobs may still print. */
  readonly #withJobs = new Set<string>()

  #abandoned = new Map<string, Entered>()

  /** The commands that have not ended, by ID. */
  get running(): ReadonlyMap<string, Entered> {
    return this.#open
  }

  get hasUnsent(): boolean {
    return this.#waiting.length > 0
  }

  /** Registers a command whose output the page waits for. */
  expect(run: string, terminal: ActorId, after: Micros): void {
    this.#open.set(run, { terminal, after })
    this.#abandoned.delete(run)
  }

  /** Drops a command's further output, without ending it. */
  forget(run: string): void {
    this.#open.delete(run)
  }

  /**
   * The terminal of an unfinished command. This includes abandoned ones, which may still be running after a seek and
   * can be interrupted.
   */
  terminalOf(run: string): ActorId | undefined {
    return (this.#open.get(run) ?? this.#abandoned.get(run))?.terminal
  }

  /**
   * Takes everything that the simulation's processes emitted, and queues the terminal output of the commands that the
   * page waits for.
   */
  add(outputs: readonly Json[]): void {
    for (const output of outputs) {
      const { type, run } = (output ?? {}) as { readonly type?: string; readonly run?: string }
      if (type === "host/lost") this.#lose(output as HostLost)
      if (!type?.startsWith("terminal/") || run === undefined) continue
      if (!this.#open.has(run) && !(type === "terminal/out" && this.#withJobs.has(run))) continue
      if ("jobs" in (output as object)) this.#withJobs.add(run)
      if (type === "terminal/end") this.#open.delete(run)
      this.#push(output as TerminalOutput)
    }
    if (this.#size > waitingMax) this.#cut()
  }

  /** Answers a request for a command that has ended. Entered text goes back to the page, and keys are dropped. */
  returnLate(request: TerminalRequest): void {
    if (request.type === "type") this.#push({ type: "terminal/late", run: request.run, text: request.text })
  }

  /** Ends the commands that were entered on a machine before it lost power. */
  #lose({ host, at }: HostLost): void {
    for (const [run, { terminal, after }] of this.#open) {
      if (hostOf(terminal) !== host || at <= after) continue
      this.#open.delete(run)
      this.#push({ type: "terminal/end", run, exit: connectionLost, lost: true })
    }
  }

  /**
   * Reports all open commands as interrupted after a move to another time (a seek), so that the page does not wait for
   * them.
   */
  abandon(): void {
    for (const run of this.#open.keys()) this.#push({ type: "terminal/end", run, exit: interrupted })
    this.#abandoned = new Map([...this.#abandoned, ...this.#open].slice(-abandonedMax))
    this.#open.clear()
    this.#withJobs.clear()
  }

  /** Registers a command of an earlier page as abandoned, so that it can be interrupted. */
  adopt(run: string, entered: Entered): void {
    this.#abandoned = new Map([...this.#abandoned, [run, entered] as const].slice(-abandonedMax))
  }

  #push(output: TerminalOutput): void {
    if (output.type === "terminal/out") this.printed += output.text
    if (this.printed.length > waitingMax) this.printed = this.printed.slice(-waitingMax / 2)
    this.#waiting.push(output)
    this.#size += sizeOf(output)
  }

  /** Dequeues the oldest output, up to the limit for one response. */
  take(): readonly TerminalOutput[] {
    let size = 0
    let count = 0
    for (; count < this.#waiting.length && size < responseMax; count++)
      size += sizeOf(this.#waiting[count] as TerminalOutput)
    this.#size -= size
    return this.#waiting.splice(0, count)
  }

  /**
   * Drops printed text, oldest first, until the queue is half of `waitingMax`. Each affected output stream gets one
   * truncation notice. Other outputs, such as exit codes, are kept.
   */
  #cut(): void {
    const cut = new Set<string>()
    this.#waiting = this.#waiting.flatMap((output): TerminalOutput[] => {
      if (this.#size <= waitingMax / 2 || output.type !== "terminal/out") return [output]
      this.#size -= sizeOf(output)
      const key = `${output.run} ${output.stream}`
      if (cut.has(key)) return []
      cut.add(key)
      this.#size += leftOut.length
      return [{ ...output, text: leftOut }]
    })
  }
}

const sizeOf = (output: TerminalOutput): number => (output.type === "terminal/out" ? output.text.length : 200)

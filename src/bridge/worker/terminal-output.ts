import type { Json } from "../../base/json.ts"
import type { Micros } from "../../base/time.ts"
import { hostOf, type ActorId, type HostLost } from "../../sim/types.ts"
import type { TerminalOutput } from "../../protocol/protocol.ts"

/** The most characters of one answer, and of what waits for one: then the oldest text is left out, and that is said. */
const answerMax = 64_000
const waitingMax = 1_000_000

const leftOut = "… (output truncated)\n"

/** So many lines that were abandoned are known. */
const abandonedMax = 100

/** As a shell says of a command that was interrupted, and as ssh says where the other side is gone. */
const interrupted = 130
const cutOff = 255

/** Where a line was entered, and after which moment. */
interface Entered {
  readonly terminal: ActorId
  readonly after: Micros
}

/** What terminals printed and the page has not been told yet, in order: of lines that the page waits for. A past that is played again prints nothing. */
export class Outbox {
  #waiting: TerminalOutput[] = []
  #size = 0
  /** Lines that have not ended. */
  readonly #open = new Map<string, Entered>()

  /** Lines that have ended, and whose background jobs may still print. */
  readonly #withJobs = new Set<string>()

  #abandoned: ReadonlyMap<string, Entered> = new Map()

  /** The lines that have not ended, by name. */
  get running(): ReadonlyMap<string, Entered> {
    return this.#open
  }

  /** The page waits for what this line prints. */
  expect(run: string, terminal: ActorId, after: Micros): void {
    this.#open.set(run, { terminal, after })
  }

  /** Where a line runs that has not ended, as far as the page knows: at another moment one that was abandoned may run still, and can be interrupted there. */
  terminalOf(run: string): ActorId | undefined {
    return (this.#open.get(run) ?? this.#abandoned.get(run))?.terminal
  }

  /** Takes what the world handed out. */
  add(outputs: readonly Json[]): void {
    for (const output of outputs) {
      const { type, run } = (output ?? {}) as { readonly type?: string; readonly run?: string }
      if (type === "host/lost") this.#lose(output as unknown as HostLost)
      if (!type?.startsWith("terminal/") || run === undefined) continue
      if (!this.#open.has(run) && !(type === "terminal/out" && this.#withJobs.has(run))) continue
      if ("jobs" in (output as object)) this.#withJobs.add(run)
      if (type === "terminal/end") this.#open.delete(run)
      this.#push(output as unknown as TerminalOutput)
    }
    if (this.#size > waitingMax) this.#cut()
  }

  /** A machine has lost its power: what was entered there before that has ended. */
  #lose({ host, at }: HostLost): void {
    for (const [run, { terminal, after }] of this.#open) {
      if (hostOf(terminal) !== host || at <= after) continue
      this.#open.delete(run)
      this.#push({ type: "terminal/end", run, exit: cutOff, lost: true })
    }
  }

  /** Another moment is shown, at which these lines don't run: nobody need wait for their end. */
  abandon(): void {
    for (const run of this.#open.keys()) this.#push({ type: "terminal/end", run, exit: interrupted })
    this.#abandoned = new Map([...this.#abandoned, ...this.#open].slice(-abandonedMax))
    this.#open.clear()
    this.#withJobs.clear()
  }

  #push(output: TerminalOutput): void {
    this.#waiting.push(output)
    this.#size += sizeOf(output)
  }

  /** The oldest, as much as an answer may hold. */
  take(): readonly TerminalOutput[] {
    let size = 0
    let count = 0
    for (; count < this.#waiting.length && size < answerMax; count++)
      size += sizeOf(this.#waiting[count] as TerminalOutput)
    this.#size -= size
    return this.#waiting.splice(0, count)
  }

  /** Texts go, oldest first; how documents and lines ended stays. */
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

import type { Json } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Replayed, TerminalRecord } from "../protocol/lecture.ts"
import type { TerminalOutput } from "../../machine/shell/terminal.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input } from "../../core/sim/recording.ts"
import { hostOf } from "../../core/sim/types.ts"
import { changesAfter, etcdRevision } from "../../world/cluster/observe.ts"
import { localOf, type History } from "./history.ts"

const eventsPerSlice = 500
const activityGrid = 100_000
/** The most output that is kept of one command, and of all. */
const commandCharactersMax = 50_000
const charactersMax = 1_000_000
const truncated = "\n… (output truncated)\n"

/**
 * Replays a branch in a scratch world, and reports what its terminals showed and when something happened. A recording
 * holds only the commands, so this is the only source of their output after it has been opened from a file or link.
 */
export async function replayBranch(
  history: History,
  branch: number,
  until: Micros,
  yieldToTasks: () => Promise<void>,
): Promise<Pick<Replayed, "terminal" | "activity">> {
  const inputs = history.branches.find(({ id }) => id === branch)?.inputs.filter(({ at }) => at <= until) ?? []
  const [first] = inputs
  if (!first) return { terminal: [], activity: [] }
  const world = await history.scratch(branch, (first.at - 1) as Micros, yieldToTasks)
  try {
    const shard = localOf(world)
    const { kernel } = shard
    const outputs = new OutputLog(inputs)
    const writes = new WriteLog(kernel)
    shard.onHandled = ({ at }, actor) => {
      outputs.add(kernel.takeOutputs(), at)
      if (actor === "etcd") writes.poll(at)
    }
    let yieldedAt = world.eventsHandled
    while (await world.advance(until, eventsPerSlice)) {
      if (world.eventsHandled - yieldedAt < eventsPerSlice) continue
      yieldedAt = world.eventsHandled
      await yieldToTasks()
    }
    outputs.add(kernel.takeOutputs(), until)
    const terminal = [...inputs.flatMap((input) => echoOf(input, kernel)), ...outputs.records]
    const times = [...inputs, ...terminal].map(({ at }) => at).concat(writes.times)
    return {
      terminal: terminal.toSorted((a, b) => a.at - b.at),
      activity: [...new Set(times.map((at) => (at - (at % activityGrid)) as Micros))].toSorted((a, b) => a - b),
    }
  } finally {
    world.close()
  }
}

function echoOf({ at, to, body: input }: Input, kernel: Kernel): TerminalRecord[] {
  if (input.type === "terminal/type") return [{ type: "text", at, run: input.run, text: input.text }]
  if (input.type === "terminal/interrupt") return [{ type: "text", at, run: input.run, text: "^C\n" }]
  if (input.type !== "terminal/line") return []
  const { run, line, shell } = input
  const host = kernel.hosts[hostOf(to) - 1]?.spec.name ?? "laptop"
  return [{ type: "line", at, run, line, ...(host !== "laptop" && { host }), ...(shell !== undefined && { shell }) }]
}

/** The output of the user's commands. Those of a scenario are left out. */
class OutputLog {
  readonly records: TerminalRecord[] = []
  /** How many characters each command has printed. */
  readonly #printed = new Map<string, number>()
  #total = 0

  constructor(inputs: readonly Input[]) {
    for (const { body } of inputs) if (body.type === "terminal/line") this.#printed.set(body.run, 0)
  }

  add(outputs: readonly Json[], at: Micros): void {
    for (const output of outputs as readonly (TerminalOutput | null)[]) {
      if (!output || !this.#printed.has(output.run)) continue
      const { run } = output
      if (output.type === "terminal/out") this.#print(run, output.text, at)
      else if (output.type === "terminal/clear") this.#print(run, "\x1b[H\x1b[J", at)
      else if (output.type === "terminal/end")
        this.records.push({ type: "end", at, run, ...(output.directory && { directory: output.directory }) })
    }
  }

  #print(run: string, text: string, at: Micros): void {
    const printed = this.#printed.get(run) ?? 0
    if (printed === Infinity) return
    const room = Math.min(commandCharactersMax - printed, charactersMax - this.#total)
    const fits = text.length <= room
    this.records.push({ type: "text", at, run, text: fits ? text : text.slice(0, room) + truncated })
    this.#printed.set(run, fits ? printed + text.length : Infinity)
    this.#total += Math.min(text.length, room)
  }
}

/** The times of the writes to etcd, without the renewals of Leases. */
class WriteLog {
  readonly times: Micros[] = []
  readonly #kernel: Kernel
  #revision: number

  constructor(kernel: Kernel) {
    this.#kernel = kernel
    this.#revision = etcdRevision(kernel)
  }

  poll(at: Micros): void {
    if (etcdRevision(this.#kernel) === this.#revision) return
    const { revision, changes } = changesAfter(this.#kernel, this.#revision)
    this.#revision = revision
    if (changes.some(({ key }) => !/^(master)?leases\//.test(key))) this.times.push(at)
  }
}

import type { Micros } from "../../base/time.ts"
import type { Deed, Findings, Measuring, Sight } from "../../resilience/failure-impact/contract.ts"
import { measure } from "../../resilience/failure-impact/measure.ts"
import { partsOf, type Part } from "../../resilience/failure-impact/parts.ts"
import { setUp } from "../../resilience/failure-impact/workload.ts"
import type { TerminalInput, TerminalOutput } from "../../shell/terminal.ts"
import type { Kernel } from "../../sim/kernel.ts"
import { actorId, type ActorId, type HostId } from "../../sim/types.ts"
import { seenIn } from "../../why/not/seen.ts"
import { inputOf } from "./actions.ts"
import { localOf, type Chronicle } from "../history/history.ts"
import type { Engine } from "../shards/sharded-world.ts"
import type { Survey, SurveyAnswer, SurveyOrder } from "../../protocol/survey.ts"

/** The number of events to run before yielding to other tasks. */
const eventsPerTurn = 200

/**
 * Measures which capabilities work by trying them in scratch worlds forked at the current time. The current world is
 * unaffected.
 */
export class Surveyor {
  readonly #chronicle: Chronicle
  /** Yields to other pending tasks. */
  readonly #turn: () => Promise<void>
  /** The series in progress: its start time and the components still to take down. */
  #row: { readonly at: Micros; readonly parts: AsyncGenerator<Survey> } | undefined

  constructor(chronicle: Chronicle, turn: () => Promise<void>) {
    this.#chronicle = chronicle
    this.#turn = turn
  }

  /** Handles a request. Calls must not overlap. */
  async tell({ id, of, address, part }: SurveyOrder): Promise<SurveyAnswer> {
    const { now } = this.#chronicle
    if (of === "now") return { type: "surveyed", id, at: now, survey: await this.now(address) }
    if (of !== "next") {
      await this.#row?.parts.return(undefined)
      this.#row = of === "first" ? { at: now, parts: this.#parts(part) } : undefined
    }
    const next = await this.#row?.parts.next()
    // No "next" follows a request for a single component, so release the series.
    if (part !== undefined) await this.#row?.parts.return(undefined)
    return { type: "surveyed", id, at: this.#row?.at ?? now, survey: next?.done === false ? next.value : undefined }
  }

  /**
   * Measures the current state. Traffic goes to `address`, a Service with Pods; without it, a test workload is deployed
   * first.
   */
  async now(address: string | undefined): Promise<Survey> {
    const world = await this.#fork()
    try {
      const door = address ?? (await this.#drive(world, setUp()))
      return { part: undefined, findings: await this.#drive(world, measure(door)) }
    } finally {
      world.close()
    }
  }

  /** Measures what still works while each component is down in turn, or only the named one. */
  async *#parts(only: string | undefined): AsyncGenerator<Survey> {
    const base = await this.#fork()
    try {
      const address = await this.#drive(base, setUp())
      const moment = await this.#chronicle.keepAside(base)
      try {
        for (const part of partsOf(await base.machines()).filter(({ name }) => only === undefined || name === only)) {
          const world = await base.fork(moment, base.inputs)
          const findings = await this.#without(world, part, address).finally(() => world.close())
          yield { part: { name: part.name, host: part.host, how: part.how, micros: part.micros }, findings }
        }
      } finally {
        await base.forget([moment])
      }
    } finally {
      base.close()
    }
  }

  async #without(world: Engine, part: Part, address: string | undefined): Promise<Findings> {
    await this.#drive(world, change(part.ends, part.micros))
    return this.#drive(world, measure(address))
  }

  #fork(): Promise<Engine> {
    return this.#chronicle.scratch(this.#chronicle.branch.id, this.#chronicle.now, this.#turn)
  }

  /** Runs a measurement: performs the actions it yields and passes back the resulting state. */
  async #drive<T>(world: Engine, measuring: Measuring<T>): Promise<T> {
    const lines = new Lines()
    let turn = measuring.next()
    while (!turn.done) {
      const { deeds, micros } = turn.value
      for (const deed of deeds) this.#give(world, deed)
      const until = (world.now + micros) as Micros
      while (await world.advance(until, eventsPerTurn)) await this.#turn()
      turn = measuring.next(await sightOf(world, lines))
    }
    return turn.value
  }

  #give(world: Engine, deed: Deed): void {
    if (deed.type === "line") {
      const { run, line, stdin } = deed
      const entered: TerminalInput = { type: "terminal/line", run, line, ...(stdin === undefined ? {} : { stdin }) }
      world.input(laptopIn(localOf(world).kernel), entered)
    } else {
      const input = inputOf(deed, localOf(world).kernel.hosts, world.inputs)
      if (!("refused" in input)) world.input(input.to, input.body)
    }
  }
}

/** The terminal of the laptop. */
const laptopIn = ({ hosts }: Kernel): ActorId =>
  actorId((hosts.findIndex(({ spec }) => spec.facts["role"] === "laptop") + 1) as HostId, 1)

/** Performs actions, then runs for `micros`. */
function* change(deeds: readonly Deed[], micros: Micros): Measuring<void> {
  yield { deeds, micros }
}

async function sightOf(world: Engine, lines: Lines): Promise<Sight> {
  const { kernel } = localOf(world)
  lines.add(kernel.takeOutputs() as unknown as readonly TerminalOutput[])
  const courses = await world.courses()
  return {
    ...seenIn(kernel, []),
    line: (run) => lines.of(run),
    flow: (id) => courses.find((course) => course.id === id),
  }
}

/** Collects the output and exit codes of commands on the laptop. */
class Lines {
  readonly #texts = new Map<string, string>()
  readonly #ended = new Map<string, number>()

  add(outputs: readonly TerminalOutput[]): void {
    for (const output of outputs) {
      if (output.type === "terminal/out") this.#texts.set(output.run, (this.#texts.get(output.run) ?? "") + output.text)
      else if (output.type === "terminal/end") this.#ended.set(output.run, output.exit)
    }
  }

  of(run: string): ReturnType<Sight["line"]> {
    const exit = this.#ended.get(run)
    return exit === undefined ? undefined : { exit, text: this.#texts.get(run) ?? "" }
  }
}

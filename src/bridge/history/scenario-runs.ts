import { equalJson, whyNotJson, type Json } from "../../base/json.ts"
import { because, type Reason } from "../../base/reason.ts"
import { directorOf } from "../../cluster/hosts.ts"
import { sightOfKernel } from "../../cluster/sight.ts"
import type { Topology } from "../../cluster/topology.ts"
import { ask, type Asked } from "../../scenarios/ask.ts"
import { studentSeed } from "../../scenarios/exam.ts"
import type { DirectorState } from "../../scenarios/performance.ts"
import { readPlay } from "../../scenarios/script/play.ts"
import { viewPlay, type Curtain, type PlayView } from "../../scenarios/view.ts"
import type { Kernel } from "../../sim/kernel.ts"
import type { ActorId, Body } from "../../sim/types.ts"
import { linesOfPlay, type Told } from "../../why/lines/plays.ts"
import type { Evaluated, PlayInput, PlayOrder, Reached } from "../../protocol/scenario.ts"

const directorIn = (kernel: Kernel): DirectorState | undefined =>
  kernel.overlook("director")[0] as DirectorState | undefined

/** Evaluates an expression in the world's current state. */
const askIn = (kernel: Kernel, text: string): Asked => ask(text, directorIn(kernel), sightOfKernel(kernel))

type Awaited = Omit<Reached, "holds"> & { holds: boolean }

/**
 * Handles the page's requests about scenario runs, and tracks what it was sent of the current one. `kernel` returns the
 * current world.
 */
export class Playbill {
  readonly #kernel: () => Kernel
  #told: PlayView | undefined
  /** How much of each run has been revealed to the player, by run key. */
  readonly #known = new Map<string, Curtain>()
  /** The pending `until` request, and whether its expression is true. */
  #awaited: Awaited | undefined
  /** The run and time of the last pause request that was honored. */
  #paused = ""

  constructor(kernel: () => Kernel) {
    this.#kernel = kernel
  }

  evaluate({ id, expressions }: Extract<PlayOrder, { readonly type: "evaluate" }>): Evaluated {
    return { type: "evaluated", id, values: expressions.map((text) => askIn(this.#kernel(), text)) }
  }

  /** Starts waiting for an expression. Returns a function that tests it, or undefined if it is already true. */
  expect({ id, when }: Extract<PlayOrder, { readonly type: "until" }>): (() => boolean) | undefined {
    const awaited: Awaited = { type: "reached", id, holds: false }
    const look = (): boolean => {
      const asked = askIn(this.#kernel(), when)
      awaited.holds = "value" in asked && asked.value === true
      return awaited.holds
    }
    this.#awaited = awaited
    return look() ? undefined : look
  }

  /** Takes the result of the `until` request. Call it once the run towards it has ended. */
  reached(): Reached | undefined {
    const reached = this.#awaited
    this.#awaited = undefined
    return reached
  }

  /**
   * The scenario run at the current time, without what is still hidden. Once revealed, it stays revealed after a
   * rewind.
   */
  get view(): PlayView | undefined {
    const kernel = this.#kernel()
    const state = directorIn(kernel)
    const name = nameOf(state)
    const view = state && viewPlay(state, kernel.now, this.#known.get(name))
    if (view && view.curtain !== "down") this.#known.set(name, view.curtain)
    return view
  }

  /** Reveals hidden faults without recording an input, for a player who is viewing the past. */
  lift(): void {
    this.#known.set(nameOf(directorIn(this.#kernel())), "lifted")
  }

  /** Returns the scenario run if it changed since it was last sent, or null if there no longer is one. */
  take(): PlayView | null | undefined {
    const { view } = this
    if (view === this.#told || (view && this.#told && equalJson(asJson(view), asJson(this.#told)))) return undefined
    this.#told = view
    return view ?? null
  }

  /** The event lines for the run's visible steps. */
  linesOf(play: PlayView): readonly Told[] {
    return linesOfPlay(play)
  }

  /** Whether the scenario has requested a pause since the last call. */
  pauses(): boolean {
    const performance = directorIn(this.#kernel())?.performance
    const paused = performance?.pausedAt === undefined ? "" : `${performance.number}/${performance.pausedAt}`
    const isNew = paused !== this.#paused && paused !== ""
    this.#paused = paused
    return isNew
  }
}

const nameOf = (state: DirectorState | undefined): string =>
  `${state?.performance?.number ?? 0}/${state?.performance?.begunAt ?? 0}`

const asJson = (view: PlayView): Json => view as unknown as Json

/** Validates an input and addresses it to the scenario runner, or returns why it is refused. */
export function inputOfPlay(
  input: PlayInput,
  topology: Topology,
): { readonly to: ActorId; readonly body: Body } | { readonly refused: Reason<"problem"> } {
  const script =
    input.type === "play/start" || input.type === "play/update"
      ? input.script
      : input.type === "play/fault"
        ? { timeline: [{ name: "fault", at: "0s", fault: input.fault }] }
        : undefined
  if (script) {
    const problem = whyNotJson(script, "", 30)
    const read = problem === undefined ? readPlay(script) : { problems: [{ path: "", message: problem }] }
    if ("problems" in read)
      return { refused: because("problem", { problem: `${read.problems[0]?.path}: ${read.problems[0]?.message}` }) }
  }
  // For an exam the page sends the scenario's seed, and the student's own is recorded.
  const body: PlayInput =
    input.type === "play/start" && input.student !== undefined
      ? { ...input, seed: studentSeed(input.student, input.seed ?? 0), hides: true }
      : input
  return { to: directorOf(topology), body }
}

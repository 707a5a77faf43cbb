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

/** What an expression gives in a world as it stands. */
const askIn = (kernel: Kernel, text: string): Asked => ask(text, directorIn(kernel), sightOfKernel(kernel))

type Awaited = Omit<Reached, "holds"> & { holds: boolean }

/** What the page asks of plays, and what it was told of the one that goes on. `kernel` gives the world as it stands. */
export class Playbill {
  readonly #kernel: () => Kernel
  #told: PlayView | undefined
  /** What the audience has seen of each play, by its name. */
  readonly #known = new Map<string, Curtain>()
  /** What the page waits for, and whether it has come true. */
  #awaited: Awaited | undefined
  /** When time was to stop last, of which play, as far as it was obeyed. */
  #paused = ""

  constructor(kernel: () => Kernel) {
    this.#kernel = kernel
  }

  evaluate({ id, expressions }: Extract<PlayOrder, { readonly type: "evaluate" }>): Evaluated {
    return { type: "evaluated", id, values: expressions.map((text) => askIn(this.#kernel(), text)) }
  }

  /** Begins to wait for an expression: gives the look whether it holds, where it can and does not yet. */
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

  /** What was waited for, once nothing runs towards it any more. */
  reached(): Reached | undefined {
    const reached = this.#awaited
    this.#awaited = undefined
    return reached
  }

  /** The play at the moment that is shown, as far as the audience may know: who has seen its end may look back with open eyes. */
  get view(): PlayView | undefined {
    const kernel = this.#kernel()
    const state = directorIn(kernel)
    const name = nameOf(state)
    const view = state && viewPlay(state, kernel.now, this.#known.get(name))
    if (view && view.curtain !== "down") this.#known.set(name, view.curtain)
    return view
  }

  /** Lifts the curtain without a trace in history: for who looks back. */
  lift(): void {
    this.#known.set(nameOf(directorIn(this.#kernel())), "lifted")
  }

  /** The play, where it is not as it was told; null where there is none any more. */
  take(): PlayView | null | undefined {
    const { view } = this
    if (view === this.#told || (view && this.#told && equalJson(asJson(view), asJson(this.#told)))) return undefined
    this.#told = view
    return view ?? null
  }

  /** What it has done and may be known. */
  linesOf(play: PlayView): readonly Told[] {
    return linesOfPlay(play)
  }

  /** Whether the play has asked for time to stand still since the last look. */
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

/** The input that tells the director something; or why it would not be taken. */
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

import { scenarioTextMax } from "../../../core/api/yaml-limits.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { because } from "../../../core/base/reason.ts"
import { micros, minutes, type Micros } from "../../../core/base/time.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { journalLimits } from "../../../world/cluster/journal/journal.ts"
import { branchesMax, inputsMax, lineMax, textsMax } from "../../../world/cluster/recording/limits.ts"
import { inputForScenario } from "../../history/scenario-runs.ts"
import type { RefusalReason } from "../../protocol/refusal.ts"
import type { ReplayWarning, WhatIfBranch } from "../../protocol/what-if.ts"
import type { RequestOf } from "../request-categories.ts"
import type { SessionState } from "../session-state.ts"
import { sizeOfInput } from "../terminal-input.ts"
import { Rehearsal } from "./rehearsal.ts"
import { manifestError, objectsNamedIn, setupsOf, type RecordedSetup } from "./setups.ts"
import { carryChange, changeName } from "./text-change.ts"
import { SetupTargets } from "./targets.ts"
import { resourcesIn } from "../../../world/cluster/served.ts"

const replayMinutesMax = 60

interface Replay {
  readonly name: string
  readonly setup: RecordedSetup
  /** The changed input, and all later ones. */
  readonly inputs: readonly Input[]
  readonly until: Micros
  readonly warnings: readonly ReplayWarning[]
}

interface Refusal {
  readonly refused: RefusalReason
}

const problemOf = (problem: string): Refusal => ({ refused: because("problem", { problem }) })
const sizeOf = (inputs: readonly Input[]): number => inputs.reduce((sum, input) => sum + sizeOfInput(input), 0)

/** Unwinds a rehearsal, which closes its copies on the way. */
class Cancelled extends Error {}

/**
 * Adds a branch with a changed setup, and fast-forwards it as far as the current one has run. A refused or cancelled
 * request changes nothing.
 */
export async function runWhatIf(
  state: SessionState,
  { id, key, text }: RequestOf<"what-if/run">,
  isCancelled: () => boolean,
): Promise<void> {
  const turn = async (): Promise<void> => {
    await state.soon()
    if (state.isStopped || isCancelled()) throw new Cancelled()
  }
  let replay: Replay | Refusal
  try {
    replay = await planReplay(state, new Rehearsal(state.history, turn), key, text)
    // A cancellation may still wait in the worker's message queue.
    await turn()
  } catch (error) {
    if (!(error instanceof Cancelled)) throw error
    if (!state.isStopped) state.env.respond({ type: "what-if/started", id, result: undefined })
    return
  }
  state.env.respond({ type: "what-if/started", id, result: "refused" in replay ? replay : await start(state, replay) })
}

async function start(state: SessionState, { name, setup, inputs, until, warnings }: Replay): Promise<WhatIfBranch> {
  const { history, observed, timing, outbox } = state
  const parent = history.branch
  const shared = parent.inputs.slice(0, setup.input.number - 1)
  const { id, end } = history.addAlternative([...shared, ...inputs], micros(setup.at - 1), name)
  state.textSize += sizeOf(inputs)
  state.drain()
  await observed.seek(end, id, () => state.soon().then(() => true))
  outbox.abandon()
  timing.halt(history.now)
  timing.runTo(until)
  return { branch: id, parent: parent.id, until, warnings }
}

async function planReplay(
  state: SessionState,
  rehearsal: Rehearsal,
  key: string,
  text: string,
): Promise<Replay | Refusal> {
  const { branch } = state.history
  const setups = setupsOf(branch)
  const setup = setups.find((each) => each.key === key)
  if (!setup) return { refused: because("what-if/gone") }
  const refused = exceededLimit(state, setup, text) ?? whyInvalid(state, setup, text)
  if (refused) return { refused }
  const name = changeName(setup, text)
  if (name === "") return { refused: because("what-if/same") }

  const changed = deepFreeze({ ...setup.input, body: setup.bodyWith(text) })
  const error = await rehearsal.commandError(changed)
  if (error !== undefined && error !== (await rehearsal.commandError(setup.input))) return problemOf(error)
  const delay = await delayOfClock(rehearsal, setup.input, changed)
  if (typeof delay !== "number") return delay

  const targets = new SetupTargets(branch.inputs, resourcesIn(state.history.local.kernel).registry.kinds)
  const carried = carryToLaterVersions(setup, text, setups, targets)
  const planned: Input[] = [changed]
  let at = changed.at
  for (const input of branch.inputs.slice(changed.number)) {
    at = micros(Math.max(at + 1, input.at + delay))
    // It comes at its time, whatever the commands and goals of this branch do.
    const after = input.after?.setup ? { setup: true } : {}
    planned.push({ ...input, at, after, body: carried.bodies.get(input) ?? input.body })
  }
  const { inputs, warnings } = await rehearsal.withOwnPods(planned)
  if (state.textSize + sizeOf(inputs) > textsMax)
    return { refused: because("world/full", { inputs: inputsMax, characters: textsMax }) }
  const until = micros(Math.max(at, Math.min(branch.end, setup.at + minutes(replayMinutesMax)) + delay))
  return { name, setup, inputs, until, warnings: [...carried.warnings, ...warnings] }
}

function exceededLimit(
  { history }: SessionState,
  { type, at }: RecordedSetup,
  text: string,
): RefusalReason | undefined {
  if (history.isFull) return because("branch/many", { max: branchesMax })
  if (!history.local.kernel.journal) return because("what-if/large", { max: journalLimits.nodes })
  if (history.branch.inputs.some((input) => input.at > at + minutes(replayMinutesMax)))
    return because("what-if/long", { minutes: replayMinutesMax })
  const max = type === "command" ? lineMax : scenarioTextMax
  return text.length > max ? because("text/long", { max }) : undefined
}

function whyInvalid(
  { history, topology }: SessionState,
  setup: RecordedSetup,
  text: string,
): RefusalReason | undefined {
  if (setup.type === "command") return text.trim() === "" ? because("what-if/empty") : undefined
  const { kernel } = history.local
  const problem = manifestError(text, kernel)
  // The first run may have had the same error, such as a kind that only Kustomize knows.
  if (problem !== undefined && problem !== manifestError(setup.text, kernel)) return because("problem", { problem })
  if (objectsNamedIn(text).length === 0) return because("what-if/empty")
  const body = setup.bodyWith(text)
  const checked = body.type === "play/start" ? inputForScenario(body, topology) : undefined
  return checked && "refused" in checked ? checked.refused : undefined
}

/** A scenario's clock starts once its workloads are ready. The user's later actions keep their times on that clock. */
async function delayOfClock(rehearsal: Rehearsal, original: Input, changed: Input): Promise<number | Refusal> {
  if (original.body.type !== "play/start") return 0
  const after = await rehearsal.clockStart(changed)
  if (!after.ok) return problemOf(after.error)
  const before = await rehearsal.clockStart(original)
  return before.ok ? after.value - before.value : 0
}

/** A later version of the same manifest would otherwise undo the change, with a rollout. */
function carryToLaterVersions(
  setup: RecordedSetup,
  text: string,
  setups: readonly RecordedSetup[],
  targets: SetupTargets,
): { readonly bodies: ReadonlyMap<Input, Input["body"]>; readonly warnings: readonly ReplayWarning[] } {
  const bodies = new Map<Input, Input["body"]>()
  const warnings: ReplayWarning[] = []
  const objects = new Set(targets.of(setup))
  for (const later of setups.filter(({ at }) => at > setup.at)) {
    if (!targets.of(later).some((key) => objects.has(key))) continue
    const merged = carryChange(setup.text, text, later.text)
    // Lines that merge can still end up in another object, or break the YAML.
    if (merged !== undefined && (merged === text || changeName(later, merged) === changeName(setup, text)))
      bodies.set(later.input, later.bodyWith(merged))
    else warnings.push({ type: "overwritten", at: later.at, title: later.title })
  }
  return { bodies, warnings }
}

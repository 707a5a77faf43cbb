import { translateMessage } from "../../../messages/format.ts"
import { headStart } from "../../../worker/protocol/time.ts"
import { randomId } from "../../platform/random-id.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { playSetup, sendToScenario } from "../engine/connection.ts"
import { world, type World } from "../engine/world.ts"
import { createCluster, type BootOptions } from "./open-cluster.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { PreparedCluster } from "../../../worker/protocol/protocol.ts"
import { hasPast, type ExamAttempt, type ScenarioStart } from "../../../worker/protocol/scenario.ts"

export interface StartOptions {
  /** The cluster's seed. */
  readonly seed: number
  readonly topology: JsonObject
  readonly start: ScenarioStart
  readonly activity: string
  /** The cluster's ID, by default a new one. */
  readonly id?: string
  readonly attempt?: ExamAttempt | undefined
  /** The setup as it ran at build time. It is shown without waiting for the engine. */
  readonly prepared?: PreparedCluster | undefined
  /** Called with the new cluster's ID before the user can act in it. */
  readonly onCreated?: (id: string) => void
}

/** Runs a scenario's setup in a new cluster. Resolves once its clock has started, and throws if it is refused. */
export async function startScenario(options: StartOptions, signal: AbortSignal): Promise<void> {
  await beginScenario(options, signal)
  // A prepared cluster is past its setup, and plays already.
  await (options.prepared ? worldReaches(isSetUp, signal) : runSetup(signal))
}

/** Creates a cluster that has recorded the start of a scenario, and is paused there. Throws if that is refused. */
export async function beginScenario(options: StartOptions, signal: AbortSignal): Promise<void> {
  const { seed, topology, start, activity, id = randomId(), attempt, onCreated } = options
  const started = startWithBoot(options)
  // Pausing after the first minute starts the scenario at the same simulated time on every computer.
  const paused = { until: headStart, resume: false }
  await createCluster({ id, seed, topology, activity, start: paused, ...started }, signal)
  onCreated?.(id)
  if (started) return

  await worldReaches(({ skipping, now }) => !skipping && now > 0, signal)
  const { refused: earlier } = world.getState()
  sendToScenario(start, attempt)
  await worldReaches(
    ({ scenarioRun, refused }) => scenarioRun !== undefined || (!!refused && refused !== earlier),
    signal,
  )
  const { scenarioRun, refused } = world.getState()
  if (!scenarioRun) throw new Error(refused?.message)
}

/** Plays the setup of the scenario that has begun. Resolves once its clock has started. */
export async function runSetup(signal: AbortSignal): Promise<void> {
  signal.throwIfAborted()
  playSetup()
  await worldReaches(isSetUp, signal)
}

/** The fields of a `boot` that starts the scenario too. Undefined if that takes a request of its own, as an exam does. */
function startWithBoot({ start, attempt, prepared }: StartOptions): Partial<BootOptions> | undefined {
  if (prepared) return { start: { until: prepared.frame.now, resume: true }, prepared }
  return hasPast(start.script) && !attempt ? { scenario: start } : undefined
}

const isSetUp = ({ scenarioRun }: World): boolean => scenarioRun !== undefined && scenarioRun.status !== "setting"

/** Whether the engine has hung, or the cluster has failed and was restarted from before its scenario. */
const hasLostSetup = ({ booted }: World): boolean => !booted || (booted.until !== undefined && !booted.runs)

async function worldReaches(holds: (state: World) => boolean, signal: AbortSignal): Promise<void> {
  await waitUntil([world], () => hasLostSetup(world.getState()) || holds(world.getState()), signal)
  signal.throwIfAborted()
  if (hasLostSetup(world.getState())) throw new Error(translateMessage("share>setupStopped"))
}

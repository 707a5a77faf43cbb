import { translateMessage } from "../../../messages/format.ts"
import { headStart } from "../../../worker/protocol/time.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { pace, sendToScenario } from "../engine/connection.ts"
import { world, type World } from "../engine/world.ts"
import { isRunningCluster } from "../saving/current-cluster.ts"
import { createCluster, type BootOptions } from "./open-cluster.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { PreparedCluster } from "../../../worker/protocol/protocol.ts"
import { hasPast, type ExamAttempt, type ScenarioStart } from "../../../worker/protocol/scenario.ts"

/** The playback speed during a scenario's setup: slow enough to watch, but fast enough that the wait is short. */
const setupSpeed = 30

export interface StartOptions {
  /** The cluster's seed. */
  readonly seed: number
  readonly topology: JsonObject
  readonly start: ScenarioStart
  readonly activity: string
  readonly attempt?: ExamAttempt | undefined
  /** The setup as it ran at build time. It is shown without waiting for the engine. */
  readonly prepared?: PreparedCluster | undefined
  /** Called with the new cluster's ID before the user can act in it. */
  readonly onCreated?: (id: string) => void
}

/** Runs a scenario's setup in a new cluster. Resolves once its clock has started, and throws if it is refused. */
export async function startScenario(options: StartOptions, signal: AbortSignal): Promise<void> {
  const { seed, topology, start, activity, attempt, onCreated } = options
  const started = startWithBoot(options)
  // Pausing after the first minute starts the scenario at the same simulated time on every computer.
  const contents = started ?? { start: { until: headStart, resume: false } }
  const id = await createCluster({ seed, topology, activity, ...contents }, signal)
  onCreated?.(id)
  if (started) return worldReaches(isSetUp, signal)

  await worldReaches(({ skipping, now }) => !skipping && now > 0, signal)
  const { refused: earlier } = world.getState()
  const refusalIn = ({ scenarioRun, refused }: World): World["refused"] =>
    scenarioRun || refused === earlier ? undefined : refused
  sendToScenario(start, attempt)
  // The engine runs a past at full speed by itself.
  pace(true, hasPast(start.script) ? 1 : setupSpeed)
  try {
    await worldReaches((state) => isSetUp(state) || refusalIn(state) !== undefined, signal)
  } finally {
    if (isRunningCluster(id)) pace(true, 1)
  }
  const refusal = refusalIn(world.getState())
  if (refusal) throw new Error(refusal.message)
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

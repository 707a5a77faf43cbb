// An experiment's warm-up is the time from applying its manifests to starting its clock. It is the same for all values
// and seeds, so that a setting cannot move the cycle of a periodic controller against the timeline.
import { micros, millis, nextOnGrid, plus, seconds, type Micros } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { World, type WorldCheckpoint } from "../../core/sim/world.ts"
import { bootedWorld } from "../cluster/boot-cache.ts"
import { headStart } from "../cluster/epoch.ts"
import { setupOf } from "../cluster/headless-cluster.ts"
import { scenarioRunnerOf } from "../cluster/hosts.ts"
import type { ScenarioFile } from "../cluster/scenario-file.ts"
import type { Topology } from "../cluster/topology.ts"
import { warmUpMax } from "../scenarios/inputs.ts"
import { runnerStateIn } from "../scenarios/run-state.ts"
import type { SettingValues } from "../scenarios/script/experiment.ts"
import { readScenario } from "../scenarios/script/scenario.ts"
import { workloadsTimeout } from "../scenarios/setup-phases.ts"
import type { ExperimentSource } from "./contract.ts"
import { readExperiment } from "./read-experiment.ts"
import { exceededLimit } from "./run-limits.ts"

const trialTimeout = seconds(180)
const marginMin = seconds(2)
const extraMarginMax = seconds(10)
const sliceDuration = millis(100)
const cacheSizeMax = 64

/**
 * Yields undefined between slices of work. When it yields a topology, pass that cluster after its first minute to the
 * next call of `next`.
 */
type Search<T> = Generator<Topology | undefined, T, WorldCheckpoint | undefined>

/** The setup alone, with one set of values. */
interface Trial {
  readonly duration: number
  /** False if it timed out or failed. */
  readonly isReady: boolean
}

const failedTrial: Trial = { duration: 0, isReady: false }

/** Trials are cached too, so that a search that was cancelled does not start from the beginning. */
const warmUps = new Map<string, Micros>()
const trials = new Map<string, Trial>()

function remember<T>(cache: Map<string, T>, key: string, value: T): T {
  cache.set(key, value)
  for (const oldest of [...cache.keys()].slice(0, -cacheSizeMax)) cache.delete(oldest)
  return value
}

/** A warm-up begins on a whole second, so that the timeline falls on the runner's ticks. */
export const warmUpBeginsAt = ({ now }: WorldCheckpoint): Micros => nextOnGrid(micros(0), seconds(1), now)

export const bootedCheckpoint = (topology: Topology): WorldCheckpoint =>
  bootedWorld(topology, setupOf(topology), headStart).checkpoint()

/** Does all the work of {@link findWarmUp} at once. */
export function warmUpOf(source: ExperimentSource): Micros {
  const search = findWarmUp(source)
  let step = search.next()
  while (!step.done) step = search.next(step.value && bootedCheckpoint(step.value))
  return step.value
}

/** Tries the first values and then, one setting at a time, both ends of each slider and every choice. */
export function* findWarmUp(source: ExperimentSource): Search<Micros> {
  const key = JSON.stringify([source.file, source.files])
  const known = warmUps.get(key)
  if (known !== undefined) return known
  const setup = readExperiment(source)
  const first = yield* tryValues(source, {})
  const bySetting: Trial[][] = []
  for (const { name, control, values } of "problems" in setup ? [] : setup.experiment.settings) {
    const tried = control === "slider" ? [...values.slice(0, 1), ...values.slice(-1)] : values
    const results: Trial[] = []
    for (const value of tried) results.push(yield* tryValues(source, { [name]: value }))
    bySetting.push(results)
  }
  return remember(warmUps, key, warmUpFor(first, bySetting))
}

const readyDurations = (results: readonly Trial[]): readonly number[] =>
  results.filter(({ isReady }) => isReady).map(({ duration }) => duration)

function warmUpFor(first: Trial, bySetting: readonly (readonly Trial[])[]): Micros {
  const all = [first, ...bySetting.flat()]
  // A value whose Pods never become ready must not make the Jobs and leaks of all other runs a minute older.
  const ready = readyDurations(all)
  const durations = ready.length > 0 ? ready : all.map(({ duration }) => duration)
  const base = first.isReady ? first.duration : Math.max(...durations)
  // The delays of several settings can add up, as those of an init container and of the server after it do.
  const delays = bySetting.map((results) => Math.max(base, ...readyDurations(results)) - base)
  const latest = delays.reduce((sum, delay) => sum + delay, base)
  // A value in the middle of a slider can be later than both ends, for example if it just misses a probe.
  const spread = ready.length > 0 ? Math.max(...ready) - Math.min(...ready) : 0
  const margin = marginMin + Math.min(extraMarginMax, spread / 4)
  return seconds(Math.ceil(Math.min(warmUpMax, latest + margin) / seconds(1)))
}

function* tryValues(source: ExperimentSource, values: SettingValues): Search<Trial> {
  const setup = readExperiment(source, values)
  if ("problems" in setup) return failedTrial
  const { scenario } = setup
  const read = readScenario(scenario.script)
  if (!("play" in read)) return failedTrial
  const { manifests, traffic } = read.play
  if (manifests.length === 0 && traffic.length === 0) return { duration: 0, isReady: true }
  const key = JSON.stringify([scenario.topology, scenario.seed, manifests, traffic])
  const known = trials.get(key)
  if (known) return known
  const trial = yield* simulateSetup(scenario, trialTimeout)
  if (trial) return remember(trials, key, trial)
  // The Pods never became ready. Users from outside still need an address, which can take longer than the timeout.
  const needsAddress = traffic.some(({ through }) => through !== undefined)
  const ordinary = needsAddress ? yield* simulateSetup(scenario, workloadsTimeout) : undefined
  return remember(trials, key, { duration: ordinary?.duration ?? workloadsTimeout, isReady: false })
}

/** Undefined if it has waited for the Pods for all of `trialTimeout`. */
function* simulateSetup({ topology, script, seed }: ScenarioFile, timeout: Micros): Search<Trial | undefined> {
  const booted = (yield topology) ?? bootedCheckpoint(topology)
  const world = new World(setupOf(topology), { from: booted })
  const kernel = world.kernels[0] as Kernel
  // The runner waits one second longer than the trial, so that the trial sees the timeout first.
  const start = { type: "play/start", script, seed, workloadsTimeout: plus(timeout, seconds(1)) } as const
  world.input(scenarioRunnerOf(topology), start, warmUpBeginsAt(booted))
  let events = 0
  while (exceededLimit(kernel, events) === undefined) {
    events += world.run(plus(world.now, sliceDuration), 200)
    world.takeOutputs()
    const run = runnerStateIn(kernel)?.runState
    if (run?.startedAt !== undefined) return { duration: run.startedAt - run.begunAt, isReady: true }
    if (run?.endedAt !== undefined) return { duration: run.endedAt - run.begunAt, isReady: false }
    if (run?.phase === "workloads" && world.now >= plus(run.since, trialTimeout)) return undefined
    yield undefined
  }
  return failedTrial
}

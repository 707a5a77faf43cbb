import { World, type WorldCheckpoint } from "../../core/sim/world.ts"
import { setupOf, HeadlessCluster } from "../cluster/headless-cluster.ts"
import { hasFailedStep, warningsOf } from "../scenarios/warnings.ts"
import { micros, millis, nextOnGrid, type Micros } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Saved } from "../../core/sim/recording.ts"
import type { CpuSpan, CpuTap } from "../../core/sim/types.ts"
import { warmUpMax } from "../scenarios/inputs.ts"
import { readerOfKernel } from "../cluster/cluster-reader.ts"
import type { ClusterReader } from "../scenarios/conditions/cluster-reader.ts"
import { scenarioRunnerOf } from "../cluster/hosts.ts"
import type { WorkLimit } from "../cluster/work-limit.ts"
import { savedAt } from "../cluster/recording/saved-at.ts"
import { proposedChanges } from "../changes/proposal.ts"
import { foldHistory } from "../history/fold.ts"
import { historyOfRun } from "../history/read-history.ts"
import { runnerStateIn, idleStreams, type RunnerState, type RunState } from "../scenarios/run-state.ts"
import { viewScenarioRun } from "../scenarios/view.ts"
import { SceneRecorder } from "../scenes/scene-recorder.ts"
import type { RowSources } from "./authored-rows.ts"
import type { CommandOutput, ExperimentRun, FigureRun, Proposal, RunEvidence } from "./contract.ts"
import { drawRun, sceneOfRun } from "./draw-run.ts"
import { figureRunOf } from "./figure-run.ts"
import { CpuRecorder } from "./cpu-spans.ts"
import { readMeasures } from "./measures.ts"
import { readNodeBins, type BinResource, type NodeBins } from "./node-bins.ts"
import { NoticeCollector } from "./not-simulated.ts"
import type { ExperimentSetup } from "./read-experiment.ts"
import { exceededLimit } from "./run-limits.ts"
import { bootedCheckpoint, warmUpBeginsAt, warmUpOf } from "./warm-up.ts"

interface RunOptions {
  readonly seed?: number
  /** For an author's commands. A reader's run and its grading have none. */
  readonly limit?: WorkLimit
  /**
   * By default it is found at once, which blocks the thread: see `findWarmUp`. With "untilReady", the clock starts when
   * the Pods are ready, as it did in 0.4.0.
   */
  readonly warmUp?: Micros | "untilReady"
  /** The step whose change `proposal` gives. */
  readonly changeStep?: string | undefined
}

const transcriptIn = (cluster: HeadlessCluster, commands: readonly string[]): readonly CommandOutput[] =>
  commands.map((line) => ({ line, output: cluster.command(line, { shell: "reader" }).output.trimEnd() }))

/** Simulates one run of an experiment in a cluster of its own, a slice at a time. */
export class ExperimentRunner {
  readonly #setup: ExperimentSetup
  readonly #world: World
  readonly #kernel: Kernel
  readonly #notices: NoticeCollector
  readonly #cpu: CpuRecorder
  readonly #scene: SceneRecorder
  readonly #changeStep: string | undefined
  #beforeChange: WorldCheckpoint | undefined
  #afterChange: WorldCheckpoint | undefined
  #events = 0

  /** `booted` is the scenario's cluster after its first minute. */
  constructor(setup: ExperimentSetup, booted: WorldCheckpoint, options: RunOptions = {}) {
    const { seed = setup.scenario.seed, limit, warmUp = warmUpOf(setup.source) } = options
    const { topology, script } = setup.scenario
    this.#setup = setup
    this.#changeStep = options.changeStep
    const recordsCpu = setup.plan.rows.some(({ spec }) => spec.throttling !== undefined)
    const cpuTap: CpuTap | undefined = recordsCpu ? (...work) => this.#cpu.record(...work) : undefined
    this.#world = new World({ ...setupOf(topology), meter: limit, cpuTap }, { from: booted })
    this.#kernel = this.#world.kernels[0] as Kernel
    this.#cpu = new CpuRecorder(this.#kernel, warmUpBeginsAt(booted) + warmUpMax + setup.plan.duration)
    this.#scene = new SceneRecorder(this.#kernel)
    this.#notices = new NoticeCollector(this.#kernel)
    this.#kernel.observer = this.#notices
    const start = { type: "play/start", script, seed } as const
    if (warmUp === "untilReady") this.#world.input(scenarioRunnerOf(topology), start)
    else this.#world.input(scenarioRunnerOf(topology), { ...start, warmUp }, warmUpBeginsAt(booted))
  }

  get isOver(): boolean {
    return this.#runner?.runState?.endedAt !== undefined || this.#exceededLimit !== undefined
  }

  advance(): void {
    // The runner ends a run on one of its ticks, and no request after that may be counted.
    const { now, nextAt } = this.#world
    this.#events += this.#world.run(nextAt <= now ? now : nextOnGrid(micros(0), millis(100), now), 200)
    this.#notices.collect(this.#world.takeOutputs())
    this.#cpu.noteStoppedContainers()
    this.#scene.sample()
    this.#noteChange()
  }

  /** Keeps the last moment before the change's step, and the first after its command has succeeded. */
  #noteChange(): void {
    const { runState } = this
    if (this.#changeStep === undefined || this.#afterChange || !runState) return
    const step = runState.steps.get(this.#changeStep)
    if (!step) this.#beforeChange = this.#world.checkpoint()
    else if (step.exitCode === 0) this.#afterChange = this.#world.checkpoint()
  }

  get kernel(): Kernel {
    return this.#kernel
  }

  /** Each distinct line in which a command, an Event, a status or a log has said that something is not simulated. */
  get notSimulated(): readonly string[] {
    return this.#notices.notices
  }

  /** By the Pod's key, such as "pods/default/api-x", in seconds of cluster time. Empty unless a row draws them. */
  get cpuSpans(): ReadonlyMap<string, readonly CpuSpan[]> {
    return this.#cpu.spansByPod
  }

  /** The requests on each node at the present moment. */
  nodeBins(resource: BinResource): NodeBins {
    return readNodeBins(this.#kernel, resource)
  }

  get now(): Micros {
    return this.#world.now
  }

  /** The cluster at the present moment. */
  get reader(): ClusterReader {
    return readerOfKernel(this.#kernel)
  }

  get runState(): RunState | undefined {
    return this.#runner?.runState
  }

  get result(): ExperimentRun {
    return this.#read().result
  }

  /** What a figure shows of the run. */
  get figure(): FigureRun {
    const { result, sources } = this.#read()
    if (!sources) return figureRunOf(result, undefined)
    const recorded = {
      kernel: this.#kernel,
      history: sources.history,
      recorder: this.#scene,
      threads: this.#cpu.threadsByPod,
    }
    const drawn = drawRun(this.#setup, result, sources)
    return result.status === "done" ? { ...drawn, scene: sceneOfRun(this.#setup, recorded) } : drawn
  }

  #read(): { readonly result: ExperimentRun; readonly sources?: RowSources } {
    const { chosen, plan } = this.#setup
    const runner = this.#runner
    const run = runner && viewScenarioRun(runner, this.#world.now)
    const error = run?.status === "broken" ? run.why : this.#exceededLimit
    const finished = error === undefined && this.isOver ? runner?.runState : undefined
    // Without one of its steps, a run shows another experiment, in which nothing may have gone wrong at all.
    const hasFailed = error !== undefined || (finished !== undefined && hasFailedStep(finished))
    const status = hasFailed ? "failed" : finished ? "done" : "running"
    const warnings = finished ? warningsOf(finished, { expectsFailures: true }) : []
    const texts = warnings.map(({ path, message }) => `${path}: ${message}`)
    const unmeasured = [
      ...texts.filter((text) => text.startsWith("experiment.")),
      ...(finished ? idleStreams(finished) : []).map((name) => `no request of ${name} ended during the run`),
    ]
    const result: ExperimentRun = {
      values: chosen.values,
      lines: chosen.lines,
      status,
      problems: error === undefined ? texts.filter((text) => !unmeasured.includes(text)) : [error],
      ...(unmeasured.length > 0 && { unmeasured }),
      readouts: [],
      goals: (run?.goals ?? []).map(({ name, title = name.replaceAll("-", " "), state }) => ({
        title,
        isMet: status === "done" && state === "passed",
      })),
    }
    const history = run && historyOfRun(this.#kernel, run)
    if (!history) return { result }
    const { readouts, series } = readMeasures(
      plan.measures,
      runner?.runState?.measurements?.values() ?? [],
      history,
      history.traffic,
    )
    const results = hasFailed ? readouts.map(({ label, unit }) => ({ label, unit, value: null })) : readouts
    const folded = foldHistory(history)
    const lanes = [...folded.lanes, ...[...series.values()].filter((each) => "spans" in each)]
    const plots = [...series.values()].filter((each) => "points" in each)
    return {
      result: { ...result, readouts: results, history: { ...folded, lanes, plots } },
      sources: { history, series, cpuSpans: this.cpuSpans, bins: (resource) => this.nodeBins(resource) },
    }
  }

  /** The run so far, as a cluster that the sandbox can open. */
  get saved(): Saved {
    const { recording, now } = this.#copy()
    return savedAt(recording, now)
  }

  /** The commands run one after another, in a copy of the cluster as it is now. */
  evidence(commands: readonly string[]): RunEvidence {
    const transcript = transcriptIn(this.#copy(), commands)
    const { plan, experiment } = this.#setup
    if (plan.rows.length === 0) return { transcript }
    const { actions, rows } = this.figure
    return { transcript, chart: { drawing: { actions, rows }, axis: experiment.figure.axis } }
  }

  /** What `changeStep` has changed, and what the commands print before it. Undefined unless its command has succeeded. */
  proposal(commands: readonly string[]): Proposal | undefined {
    if (!this.#beforeChange || !this.#afterChange) return undefined
    const before = this.#copy(this.#beforeChange)
    const changes = proposedChanges(before.kernel, this.#copy(this.#afterChange).kernel)
    // While the commands run, the timeline would make the change.
    before.sendToRunner({ type: "play/end" })
    return { changes, transcript: transcriptIn(before, commands) }
  }

  #copy(moment: WorldCheckpoint = this.#world.checkpoint()): HeadlessCluster {
    return new HeadlessCluster(this.#setup.scenario.topology, { moment, lines: 0 })
  }

  get #runner(): RunnerState | undefined {
    return runnerStateIn(this.#kernel)
  }

  get #exceededLimit(): string | undefined {
    return exceededLimit(this.#kernel, this.#events)
  }
}

/** Simulates a whole run at once. */
export function finishedRunner(setup: ExperimentSetup, options?: RunOptions): ExperimentRunner {
  const runner = new ExperimentRunner(setup, bootedCheckpoint(setup.scenario.topology), options)
  while (!runner.isOver) runner.advance()
  return runner
}

export const runExperiment = (setup: ExperimentSetup, options?: RunOptions): ExperimentRun =>
  finishedRunner(setup, options).result

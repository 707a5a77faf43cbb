// Takes a drill or exam as students would: with its solutions, with its wrong answers, and by doing nothing.
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { auditedRun, runTimeoutOf } from "../../world/cluster/batch-runner.ts"
import { bootForCheck, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { problemText, readSolution, warningText, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { TaskView } from "../../world/scenarios/task-view.ts"
import { runTimeline } from "./scenario-mistakes.ts"
import type { ScenarioRunView } from "../../world/scenarios/view.ts"
import { tryLazyRepairs, type LazyResult } from "../../world/cluster/lazy-repairs.ts"
import { builder } from "../../messages/builder.ts"

/** A file in the format of a solution. */
export interface Attempt {
  readonly file: string
  readonly text: string
  /** Reads a file that it refers to. */
  readonly readFile: (name: string) => string | undefined
  /** Whether it must pass. Otherwise it must not. */
  readonly isSolution: boolean
}

type Problems = readonly string[]

interface Row {
  readonly label: string
  readonly problems: Problems
}

interface Tried {
  readonly rows: readonly Row[]
  readonly warnings: readonly string[]
}

export interface Source {
  readonly file: string
  readonly source: string
}

const rowOf = (what: string, expected: string, problems: Problems): Row => ({
  label: `${what.padEnd(32)} ${expected.padEnd(18)}`,
  problems,
})

const lazyWarning = ({ repair, line }: LazyResult): string =>
  `${builder.check.lazy[repair]} ${builder.check.lazyAdvice}\n  ${line}`

/**
 * `own` is the file of an author's scenario. Another one that has a solution file is not tried by doing nothing. Lazy
 * repairs are tried only with the first seed.
 */
export function tryScenario(
  scenario: ScenarioFile,
  seed: number,
  attempts: readonly Attempt[],
  own?: Source,
  isFirst = true,
): Tried {
  const booted = bootForCheck(scenario.topology)
  const start = booted.fork()
  const hasTasks = scenario.script.tasks !== undefined
  const warnings: string[] = []
  const rows = attempts.map((attempt) =>
    rowOf(
      attempt.file,
      attempt.isSolution ? (hasTasks ? "gets all points" : "passes") : "does not pass",
      tryAttempt(start.fork(), scenario, seed, attempt, (error) => warnings.push(`${attempt.file}: ${error}`)),
    ),
  )
  const hasSolution = attempts.some(({ isSolution }) => isSolution)
  if (!own && hasSolution) return { rows, warnings: [] }

  start.sendToRunner({ type: "play/start", script: scenario.script, seed })
  start.runUntil(() => start.scenarioRun?.status !== "setting", runTimeoutOf(scenario.script), seconds(1))
  const failedSetup = ({ why, mistakeAt }: ScenarioRunView): Tried => {
    const problem = own && mistakeAt !== undefined ? warningText({ path: mistakeAt, message: why }, own) : why
    return { rows: [rowOf("the setup", "works", [problem])], warnings: [] }
  }
  if (start.scenarioRun?.status === "broken") return failedSetup(start.scenarioRun)
  const idle = hasTasks ? submit(start.fork()) : runToEnd(start.fork(), scenario)
  // Submitting at once skips the later steps.
  const whole = auditedRun(hasTasks && own ? runTimeline(start.fork(), scenario) : idle)
  if (whole?.status === "broken" && (whole.mistakeAt !== undefined || !hasSolution)) return failedSetup(whole)
  const tried = hasTasks ? tryTasks(start, tasksOf(idle), hasSolution) : judgeIdleDrill(idle, hasSolution)
  const triesLazily = own && isFirst && idle.scenarioRun?.status !== "passed"
  const lazy = triesLazily ? [...tryLazyRepairs(booted, scenario.script, seed)].filter(({ passes }) => passes) : []
  return {
    rows: [...tried.rows, ...rows],
    warnings: own
      ? [
          ...idle.warnings
            .filter(({ path }) => path.startsWith("timeline"))
            .map((each) => warningText(each, own, undefined)),
          ...warnings,
          ...[...tried.warnings, ...lazy.map(lazyWarning)].map((warning) => `${own.file}: ${warning}`),
        ]
      : [],
  }
}

/** `warn` gets the failed commands of a solution that passes nevertheless. */
function tryAttempt(
  cluster: HeadlessCluster,
  scenario: ScenarioFile,
  seed: number,
  attempt: Attempt,
  warn: (error: string) => void,
): Problems {
  const { file, text, readFile, isSolution } = attempt
  const read = readSolution(text, readFile, scenario)
  if ("problems" in read) return read.problems.map((problem) => problemText(file, problem))
  cluster.sendToRunner({ type: "play/start", script: read.script, seed })
  const { scenarioRun: run } = runToEnd(cluster, { ...scenario, script: read.script })
  if (!run || run.status === "broken") return [run?.why ?? "the scenario did not start"]
  const errors = run.steps.flatMap(({ name, problem }) => (problem === "" ? [] : [`step ${name}: ${problem.trim()}`]))
  if (!isSolution) return run.status === "passed" ? ["it passes"] : []
  if (run.status === "passed") for (const error of errors) warn(error)
  if (run.taskList) return withCauses(lostPoints(run.taskList.tasks), errors)
  const missed = run.goals.filter(({ state }) => state !== "passed")
  const reasons = missed.map(({ name, why, evidence }) => `goal ${name}: ${why || evidence || "not reached"}`)
  return run.status === "passed" ? [] : withCauses(reasons.length > 0 ? reasons : [`the run ${run.status}`], errors)
}

const withCauses = (failures: Problems, causes: Problems): Problems =>
  failures.length > 0 ? [...causes, ...failures] : []

/** A drill without a solution may be a demonstration, which passes by itself. */
function judgeIdleDrill({ scenarioRun: run }: HeadlessCluster, hasSolution: boolean): Tried {
  const passes = run?.status === "passed"
  if (hasSolution) return { rows: [rowOf("doing nothing", "does not pass", passes ? ["it passes"] : [])], warnings: [] }
  const warning = passes
    ? "it passes even if the student does nothing"
    : "nothing shows that it can be solved; put a NAME.solution.yaml beside it"
  return { rows: [rowOf("the setup", "works", [])], warnings: [warning] }
}

/** A student reads before the first command, while the timeline may still prepare tasks, and reviews after the last. */
const [readingTime, reviewTime] = [seconds(90), seconds(30)]

/** `graded` is the result of submitting at once, which has each task's solution with the values of this seed. */
function tryTasks(start: HeadlessCluster, graded: readonly TaskView[], hasSolutionFile: boolean): Tried {
  const free = graded.flatMap(({ name, points = 0 }) => (points > 0 ? [`task ${name} scores ${points}`] : []))
  const idleRow = rowOf("doing nothing", "scores 0", free)
  const solvable = graded.filter(({ review }) => review?.solution.length)
  const unsolved = hasSolutionFile ? [] : graded.filter((task) => !solvable.includes(task))
  const warnings = unsolved.map(({ name }) => `task ${name} has no solution, so nothing shows that it can be solved`)
  if (solvable.length === 0) return { rows: [idleRow], warnings }
  const cluster = start.fork()
  const left = (start.scenarioRun?.taskList?.deadline ?? 0) - start.now
  const wait = (time: Micros): void => cluster.run(Math.floor(Math.min(time, left / 4)) as Micros)
  wait(readingTime)
  const errors = solvable.flatMap(({ name, review }) =>
    (review?.solution ?? []).flatMap(({ line, node }) => {
      const { problem } = cluster.command(line, { host: node, shell: "student" })
      return problem === "" ? [] : [`task ${name}: ${line.split("\n")[0]}: ${problem}`]
    }),
  )
  wait(reviewTime)
  const solved = tasksOf(submit(cluster)).filter(({ name }) => solvable.some((task) => task.name === name))
  return {
    rows: [idleRow, rowOf("the tasks' solutions", "get all points", withCauses(lostPoints(solved), errors))],
    warnings,
  }
}

const tasksOf = ({ scenarioRun }: HeadlessCluster): readonly TaskView[] => scenarioRun?.taskList?.tasks ?? []

const lostPoints = (tasks: readonly TaskView[]): Problems =>
  tasks.flatMap(({ name, review }) =>
    review
      ? review.checks.flatMap(({ passed, text, why }) => (passed ? [] : [`task ${name} fails "${text}" ${why}`.trim()]))
      : [`task ${name} was not graded`],
  )

function runToEnd(cluster: HeadlessCluster, { script }: ScenarioFile): HeadlessCluster {
  cluster.runUntil(() => cluster.hasEnded, runTimeoutOf(script), seconds(2))
  return cluster
}

function submit(cluster: HeadlessCluster): HeadlessCluster {
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, minutes(5), seconds(2))
  return cluster
}

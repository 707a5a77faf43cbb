import { statSync, writeFileSync } from "node:fs"
import { basename, dirname, join } from "node:path"
import { formatDuration } from "../../core/base/duration.ts"
import type { Problem } from "../../core/base/shape/shape.ts"
import type { Micros } from "../../core/base/time.ts"
import { encodeLink } from "../../worker/history/link.ts"
import { replay } from "../../world/cluster/cluster.ts"
import { outcomesOf } from "../../world/cluster/outcomes.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import {
  problemsOfStep,
  problemText,
  readSolution,
  warningText,
  type ScenarioFile,
} from "../../world/cluster/scenario-file.ts"
import { runForAuthor } from "../../world/cluster/scenario-trial.ts"
import { BatchRunner, type RunResult } from "../../world/cluster/batch-runner.ts"
import type { HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { goalFeedback, type GoalFeedback } from "../diagnosis-text.ts"
import { studentScript } from "../../world/scenarios/student-copy.ts"
import type { Saved } from "../../core/sim/recording.ts"
import type { Command } from "../command.ts"
import { tryAuthorFile } from "../author-files.ts"
import { manifestProblems } from "../manifests.ts"
import { CliError, reasonOf, reportingErrors } from "../errors.ts"
import { integerFlag, parseFlags, seedMax } from "../flags.ts"
import { builtinScenario } from "../grade/builtin.ts"
import { isZipName } from "../../core/base/zip.ts"
import { scenarioInZip } from "../grade/scenario-in-zip.ts"
import { gradeFiles } from "../grade/grade-files.ts"
import { outputOptions, readOutput } from "../grade/output.ts"
import { writeStudentCopy } from "../grade/student-copy.ts"
import { checkRecordTarget } from "../record-target.ts"
import { incidentNotes, incidentReport, type IncidentReport } from "../../world/scenarios/incident/report.ts"
import { clockStartOf, type ScenarioRunView } from "../../world/scenarios/view.ts"
import type { ClusterHistory } from "../../world/history/contract.ts"
import { historyOfRun } from "../../world/history/read-history.ts"
import { loadExperimentSource } from "../../world/experiments/read-experiment.ts"
import { warmUpOf } from "../../world/experiments/warm-up.ts"
import { siblingFiles } from "./sibling-files.ts"
import { readJudgedScenario } from "../../world/cluster/judged-scenario.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import { attemptsBeside, checkScenario } from "../course/check-scenario.ts"

const usage = `Usage: orrery scenario run FILE [--seeds N] [--from SEED] [--with SOLUTION] [--json] [--record FILE]
       orrery scenario check FILE [--seeds N]
       orrery scenario grade SCENARIO RESULT... [--out FILE.csv] [--csv | --json]
       orrery scenario copy FILE --out DIR|FILE.zip`

/** `orrery scenario`: runs a scenario with one or more seeds, or grades students' results. */
export const scenarioCommand: Command = {
  name: "scenario",
  summary: "Run or check a scenario, or grade students' results",
  help: `${usage}

run: runs a scenario and reports whether its goals are met.

  --seeds N        Number of seeds to run (default: 1)
  --from SEED      First seed (default: the scenario's seed)
  --with SOLUTION  Also run the steps of this solution file
  --json           Print the results as JSON
  --record FILE    Save a recording of the first run that fails

Exits with 1 if a goal fails, and with 2 if a file is invalid.

check: checks one scenario as "orrery course check" does. Each
NAME.solution*.yaml beside it must pass. Doing nothing and each
NAME.wrong-*.yaml must not. It warns if a lazy repair, such as a restart, passes.

  --seeds N        Number of seeds to check (default: 3)

Exits with 1 if a check fails, and with 2 if a file is invalid.

grade: replays each RESULT (a result file, recording, link, folder or zip)
against SCENARIO and reports points, time, hints and forbidden actions. SCENARIO
is a file, its zip, or the name of a built-in drill, exam or incident, such as
no-names or ckad-a48213. For a whole course, see "orrery grade".

  --out FILE.csv   Also write the class sheet for a spreadsheet
  --csv            Print the class sheet as CSV, for programs
  --json           Print the class sheet as JSON

Exits with 1 if a result is flagged or unreadable, and with 2 if the scenario
is invalid.

copy: writes the students' copy of an exam and its manifests, to host or hand
out. It has no solutions, explanations, debrief or comments.

  --out PATH       A folder, or a file that ends in .zip`,
  run: (args) =>
    reportingErrors("scenario", () => {
      if (args[0] === "check") return check(args.slice(1))
      if (args[0] === "grade") return grade(args.slice(1))
      if (args[0] === "copy") return copy(args.slice(1))
      const options = read(args)
      const opened = open(options)
      return "scenario" in opened ? runScenario(options, opened) : fail(opened)
    }),
}

function check(args: readonly string[]): number {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: { seeds: { type: "string", default: "3" } },
  })
  const [file, extra] = positionals
  if (file === undefined || extra !== undefined) throw new CliError(`expected one scenario file\n${usage}`)
  const count = integerFlag("seeds", values.seeds, 1, 1_000)
  const opened = open({ file, solution: undefined })
  if (!("scenario" in opened)) return fail(opened)
  const { scenario, fileWarnings } = opened
  const [attempts, own] = [attemptsBeside(file), { file, source: textOf(file) }]
  const seeds = Array.from({ length: count }, (_, i) => scenario.seed + i)
  console.log(`${scenario.script.title || scenario.name} (${file})`)
  for (const warning of fileWarnings) console.error(`warning: ${warning}`)
  return checkScenario(seeds.map((seed) => ({ label: `seed ${seed}`, scenario, seed, attempts, own })))
}

function grade(args: readonly string[]): number | Promise<number> {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: outputOptions,
  })
  const [file, ...results] = positionals
  if (file === undefined || results.length === 0)
    throw new CliError(`expected a scenario file and at least one result\n${usage}`)
  const output = readOutput(values)
  const builtin = statSync(file, { throwIfNoEntry: false })?.isFile() ? undefined : builtinScenario(file)
  const given = isZipName(file) ? scenarioInZip(file) : builtin
  const opened = given ? { scenario: given } : open({ file, solution: undefined })
  return "scenario" in opened ? gradeFiles(opened.scenario, results, output) : fail(opened)
}

function copy(args: readonly string[]): number {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: { out: { type: "string" } },
  })
  const [file, extra] = positionals
  if (file === undefined || extra !== undefined || !values.out)
    throw new CliError(`expected one scenario file and --out\n${usage}`)
  const opened = open({ file, solution: undefined })
  if (!("scenario" in opened)) return fail(opened)
  for (const line of writeStudentCopy(file, values.out)) console.log(line)
  return 0
}

interface Options {
  readonly file: string
  readonly solution: string | undefined
  readonly seeds: number
  readonly from: number | undefined
  readonly json: boolean
  readonly record: string | undefined
}

function read(args: readonly string[]): Options {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      seeds: { type: "string", default: "1" },
      from: { type: "string" },
      with: { type: "string" },
      json: { type: "boolean", default: false },
      record: { type: "string" },
    },
  })
  const [verb, file, extra] = positionals
  if (verb !== "run" || file === undefined || extra !== undefined)
    throw new CliError(`expected "run" and one scenario file, or "check", "grade" or "copy"\n${usage}`)
  const seeds = integerFlag("seeds", values.seeds, 1, 100_000)
  const from = values.from === undefined ? undefined : integerFlag("from", values.from, 0, seedMax - seeds)
  if (values.record !== undefined) checkRecordTarget(values.record)
  return { file, solution: values.with, seeds, from, json: values.json, record: values.record }
}

interface Opened {
  readonly scenario: ScenarioFile
  readonly script: WrittenScript
  /** The warnings found by reading the file, without running it. */
  readonly fileWarnings: readonly string[]
}

/** Reads the scenario and solution files, or returns their problems, one per line. */
function open({ file, solution }: Pick<Options, "file" | "solution">): Opened | readonly string[] {
  try {
    const read = readJudgedScenario(textOf(file), siblingFiles(file))
    if ("problems" in read) return read.problems.map((problem) => problemText(file, problem))
    const manifestErrors = (read.scenario.script.manifests ?? []).flatMap((manifest) =>
      typeof manifest === "string" ? [] : manifestProblems(join(dirname(file), manifest.name), manifest.text),
    )
    if (manifestErrors.length > 0) return manifestErrors
    const fileWarnings = read.warnings.map((warning) => problemText(file, warning))
    if (solution === undefined) return { scenario: read.scenario, script: read.scenario.script, fileWarnings }
    const solved = readSolution(textOf(solution), siblingFiles(solution), read.scenario)
    return "problems" in solved
      ? solved.problems.map((problem) => problemText(solution, problem))
      : { scenario: read.scenario, script: solved.script, fileWarnings }
  } catch (error) {
    return [reasonOf(error)]
  }
}

/** Throws a readable error if the file cannot be read. */
function textOf(file: string): string {
  const read = tryAuthorFile(file)
  if (typeof read !== "string") throw new Error(`${file}: ${read.problem}`)
  return read
}

interface Verdict extends IncidentReport {
  readonly seed: number
  readonly verdict: string
  readonly points: number
  readonly pointsMax: number
  /** How long the run took, in simulated seconds. */
  readonly seconds: number
  readonly goals: readonly {
    readonly name: string
    readonly state: string
    readonly atSeconds: number | undefined
    readonly evidence: string
    readonly why: string
    /** For a task's check, the expected values, which a learner gets on request. */
    readonly expected?: string
  }[]
  readonly why: string
  /** Changes that `preserve` noticed, and that cost nothing. */
  readonly remarks?: readonly string[]
  /** The errors of steps that failed. */
  readonly problems?: readonly string[]
  /** A URL fragment that opens the page at the time of the failure. */
  readonly link?: string
  /** Only for the first seed and the first failure, because it is large. */
  readonly history?: ClusterHistory | undefined
}

async function runScenario(
  { file, solution, seeds, from, json, record }: Options,
  { scenario, script, fileWarnings }: Opened,
): Promise<number> {
  const warmUp = script.experiment && warmUpOf(loadExperimentSource(basename(file), siblingFiles(file)))
  const runner = new BatchRunner(scenario.topology, warmUp)
  const first = from ?? scenario.seed
  const verdicts: Verdict[] = []
  let commonWarnings: readonly Problem[] | undefined
  if (!json) console.log(`${"SEED".padEnd(11)}${"VERDICT".padEnd(9)}${"POINTS".padEnd(9)}${"TIME".padEnd(10)}WHY`)
  for (let seed = first; seed < first + seeds; seed++) {
    const result = runExplained(runner, studentScript(script), seed)
    // Keep only the warnings that occur with every seed. The others are due to chance, not to a mistake in the file.
    commonWarnings = (commonWarnings ?? result.warnings).filter(({ path }) =>
      result.warnings.some((each) => each.path === path),
    )
    const verdict = verdictOf(seed, result)
    const isFirstFailure = verdict.verdict !== "passed" && verdicts.every((each) => each.verdict === "passed")
    // Computing the outcomes takes a replay, so add them only for the first failure, which is the run that is printed
    // and recorded.
    const saved = isFirstFailure ? withOutcomes(savedOf(result), result) : savedOf(result)
    const link = verdict.verdict === "passed" ? undefined : await encodeLink({ saved, view: { plays: true } })
    const problems = stepProblems(result, solution === undefined ? [file] : [file, solution])
    verdicts.push({
      ...verdict,
      ...(problems.length > 0 ? { problems } : {}),
      ...(link?.ok ? { link: `#${link.value}` } : {}),
      ...(json && (seed === first || isFirstFailure) && { history: historyOfRun(result.kernel, result.scenarioRun) }),
    })
    if (!json) console.log(lineOf(verdict))
    if (!json) for (const note of incidentNotes(verdict)) console.log(`  ${note}`)
    if (!json) for (const remark of verdict.remarks ?? []) console.log(`  remark: ${remark}`)
    if (!json) for (const problem of problems) console.error(`  ${problem}`)
    if (isFirstFailure && record !== undefined) writeFileSync(record, JSON.stringify(writeSaved(saved)))
    if (isFirstFailure && !json)
      console.log(
        link?.ok
          ? `  To inspect the failure, append this to the sandbox's URL: #${link.value}`
          : `  To inspect the failure, use --record FILE and open the file in the sandbox (${link?.error})`,
      )
  }
  const passed = verdicts.filter(({ verdict }) => verdict === "passed").length
  const warnings = [...fileWarnings, ...warningLines(commonWarnings ?? [], file, solution)].filter(
    (line) => !verdicts[0]?.problems?.includes(line),
  )
  if (!json) for (const warning of warnings) console.error(`warning: ${warning}`)
  if (json)
    console.log(JSON.stringify({ scenario: scenario.name, file: basename(file), passed, verdicts, warnings }, null, 2))
  else console.log(`${scenario.name}: ${passed} of ${seeds} passed`)
  if (record !== undefined && passed === seeds) console.error(`No run failed, so ${record} was not written.`)
  return verdicts.some(({ verdict }) => verdict === "broken") ? 2 : passed === seeds ? 0 : 1
}

/** Runs a script, and gives each unmet goal its whole feedback. "Why?" is asked when the goal fails, while the cause is there. */
function runExplained(runner: BatchRunner, script: WrittenScript, seed: number): RunResult {
  const feedback = new Map<string, GoalFeedback>()
  let last: HeadlessCluster | undefined
  const result = runForAuthor(runner, script, seed, (cluster) => {
    last = cluster
    // The checks of tasks are explained together, once all are graded.
    const { goals = [], taskList } = cluster.scenarioRun ?? {}
    for (const { name, state } of taskList ? [] : goals)
      if (state === "failed" && !feedback.has(name)) feedback.set(name, goalFeedback(cluster, name))
  })
  const goals = result.scenarioRun.goals.map((goal) =>
    last && goal.state !== "passed" ? { ...goal, ...(feedback.get(goal.name) ?? goalFeedback(last, goal.name)) } : goal,
  )
  return { ...result, scenarioRun: { ...result.scenarioRun, goals } }
}

function warningLines(warnings: readonly Problem[], scenario: string, solution: string | undefined): readonly string[] {
  const own = { file: scenario, source: textOf(scenario) }
  const solved = solution === undefined ? undefined : { file: solution, source: textOf(solution) }
  return warnings.map((warning) => warningText(warning, own, solved))
}

/** The errors of failed steps, each with its position in the file that defines the step. */
const stepProblems = ({ scenarioRun: { steps } }: RunResult, files: readonly string[]): readonly string[] =>
  steps
    .filter(({ problem }) => problem !== "")
    .flatMap(({ name, problem }) =>
      files.flatMap((file) =>
        problemsOfStep(textOf(file), name, problem.trim()).map((each) => problemText(file, each)),
      ),
    )

function verdictOf(seed: number, { scenarioRun, until }: RunResult): Verdict {
  const { status, pointsMax, why } = scenarioRun
  const { points, goals } = status === "broken" ? withoutResult(scenarioRun) : scenarioRun
  const began = clockStartOf(scenarioRun)
  const goalResults = goals.map(({ name, state, decidedAt, evidence, why: reason, ...goal }) => ({
    name,
    state,
    atSeconds: decidedAt === undefined ? undefined : (decidedAt - began) / 1e6,
    evidence,
    why: reason,
    ...("expected" in goal && { expected: String(goal.expected) }),
  }))
  const failed = goalResults.find(({ state }) => state === "failed")
  const reason = failed
    ? `${failed.name}: ${failed.why || failed.evidence}`
    : status === "playing"
      ? "no result one simulated hour after the last step and deadline"
      : why
  const remarks = [...new Set(goals.flatMap((goal) => goal.remarks ?? []))]
  return {
    seed,
    verdict: status === "playing" ? "failed" : status,
    points,
    pointsMax,
    seconds: (until - began) / 1e6,
    ...incidentReport(scenarioRun),
    goals: goalResults,
    ...(remarks.length > 0 && { remarks }),
    why: reason,
  }
}

/** A broken run is not the one that its file describes, so what it has met so far proves nothing. */
const withoutResult = ({ goals }: ScenarioRunView): Pick<ScenarioRunView, "points" | "goals"> => ({
  points: 0,
  goals: goals.map((goal) => (goal.state === "passed" ? { ...goal, state: "open", decidedAt: undefined } : goal)),
})

const lineOf = ({ seed, verdict, points, pointsMax, seconds, why }: Verdict): string =>
  `${String(seed).padEnd(11)}${verdict.padEnd(9)}${`${points}/${pointsMax}`.padEnd(9)}${formatDuration((Math.round(seconds) * 1e6) as Micros).padEnd(10)}${why.replaceAll(/\s+/g, " ")}`.trimEnd()

/**
 * The recording up to the first goal failure or the last input, whichever is later. If no goal failed, it goes up to
 * the end of the run.
 */
function savedOf({ scenarioRun: { goals }, until, recording }: RunResult): Saved {
  const failures = goals.flatMap(({ state, decidedAt }) =>
    state === "failed" && decidedAt !== undefined ? [decidedAt] : [],
  )
  return savedAt(recording, Math.max(recording.inputs.at(-1)?.at ?? 0, Math.min(...failures, until)) as Micros)
}

/**
 * Adds the outcomes (command results and final state) against which another version of the engine can check its replay.
 */
function withOutcomes(saved: Saved, { recording }: RunResult): Saved {
  const world = replay(recording, saved.now)
  const kernel = "error" in world ? undefined : world.kernels[0]
  return kernel ? { ...saved, outcomes: outcomesOf(kernel, recording.inputs) } : saved
}

function fail(problems: readonly string[]): number {
  for (const problem of problems) console.error(problem)
  return 2
}

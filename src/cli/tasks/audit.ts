// Checks tasks by taking them as a learner would.
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import { boot, HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { readScenarioFile } from "../../world/cluster/scenario-file.ts"
import { Picker } from "../../teaching/practice/picker.ts"
import type { FilledTask } from "../../teaching/practice/tasks/fill.ts"
import type { Answer, Command } from "../../teaching/practice/tasks/format.ts"
import type { TaskSet } from "../../teaching/practice/tasks/generate.ts"
import { inNamespace, isSetUp } from "../../teaching/practice/tasks/setup.ts"
import { examClientName } from "../../core/base/exam-hosts.ts"
import { isIncomplete } from "../../machine/shell/index.ts"
import { hasExamHosts } from "../../teaching/practice/editions.ts"
import { BaseTerminal } from "../../world/cluster/base-terminal.ts"
import { typedSolution } from "../../world/scenarios/typed-solution.ts"
import { misspeltFields } from "./misspelt-fields.ts"

type Problems = readonly string[]

/**
 * Checks that doing nothing scores 0, and that the solutions score full points in a shuffled order. For a single task,
 * also that each wrong answer loses points and each other right answer does not. For several, that half of them can
 * be solved without the rest.
 */
export function auditTaskSet(set: TaskSet): Problems {
  const { code, tasks } = set
  const start = setUp(set)
  if (!(start instanceof HeadlessCluster)) return start

  const order = new Picker(code.seed, "tasks/order").shuffled(tasks)
  const only = tasks.length === 1 ? tasks[0] : undefined
  return [
    ...misspeltFields(set),
    ...solutionProblems(start, code.edition, order),
    ...(only
      ? auditAnswers(start, code.edition, only)
      : labelled("half of the solutions", auditSome(start, code.edition, order.slice(tasks.length / 2)))),
  ]
}

/** The first part of {@link auditTaskSet}: doing nothing scores 0, and the solutions score full points. */
export function auditSolutions(set: TaskSet): Problems {
  const start = setUp(set)
  return start instanceof HeadlessCluster ? solutionProblems(start, set.code.edition, set.tasks) : start
}

/**
 * Checks that the solutions score full points at the pace of a learner. After `delay`, progress deadlines have passed,
 * back-offs are long and Events have expired.
 */
export function auditSlowLearner(set: TaskSet, delay: Micros): Problems {
  const start = setUp(set)
  if (!(start instanceof HeadlessCluster)) return start
  const solve = (cluster: HeadlessCluster): Problems =>
    set.tasks.flatMap((task) => enter(cluster, set.code.edition, task, task.fields.solution))

  const startedLate = start.fork()
  startedLate.run(delay)
  const late = [...solve(startedLate), ...checksWith(false, submit(startedLate))]
  const early = solve(start)
  start.run(delay)
  return [
    ...labelled("started late", late),
    ...labelled("submitted late", [...early, ...checksWith(false, submit(start))]),
  ]
}

/** The share of its points that a single task gives for the first `count` commands of its solution. */
export function shareForFirstCommands(set: TaskSet, count: number): number | Problems {
  const cluster = setUp(set)
  if (!(cluster instanceof HeadlessCluster)) return cluster
  const errors = set.tasks.flatMap((task) =>
    enter(cluster, set.code.edition, task, task.fields.solution.slice(0, count)),
  )
  const [result] = submit(cluster).scenarioRun?.taskList?.tasks ?? []
  return result && errors.length === 0 ? (result.points ?? 0) / result.pointsMax : errors
}

/** The cluster as the learner first sees it. */
function setUp({ code, scenario }: TaskSet): HeadlessCluster | Problems {
  const file = readScenarioFile(scenario, () => undefined)
  if ("problems" in file) return file.problems.map(({ path, message }) => `${path}: ${message}`)
  const cluster = boot(file.scenario.topology)
  cluster.sendToRunner({ type: "play/start", script: file.scenario.script, seed: code.seed })
  cluster.runUntil(() => cluster.scenarioRun?.status !== "setting", minutes(3), seconds(1))
  const failures = cluster.scenarioRun?.steps.flatMap(({ name, problem }) => (problem ? [`${name}: ${problem}`] : []))
  if (failures?.length) return failures
  const finished = cluster.evaluate(isSetUp)
  return "value" in finished && finished.value === true ? cluster : ["the setup takes longer than two minutes"]
}

const labelled = (label: string, problems: Problems): Problems => problems.map((each) => `${label}: ${each}`)

function solutionProblems(start: HeadlessCluster, edition: number, tasks: readonly FilledTask[]): Problems {
  const solved = start.fork()
  return [
    ...labelled("doing nothing", checksWith(true, submit(start.fork()))),
    ...labelled("solution", [
      ...tasks.flatMap((task) =>
        hasExamHosts(edition)
          ? typeSolution(solved, edition, task)
          : enter(solved, edition, task, task.fields.solution),
      ),
      ...checksWith(false, submit(solved)),
    ]),
  ]
}

/** The tasks that are left unsolved must not take points from the others, nor get any. */
function auditSome(start: HeadlessCluster, edition: number, tasks: readonly FilledTask[]): Problems {
  const cluster = start.fork()
  const errors = tasks.flatMap((task) => enter(cluster, edition, task, task.fields.solution))
  const scores = (submit(cluster).scenarioRun?.taskList?.tasks ?? []).flatMap(({ name, points, pointsMax }) => {
    const expected = tasks.some(({ task }) => task.id === name) ? pointsMax : 0
    return points === expected ? [] : [`${name} scores ${points} instead of ${expected}`]
  })
  return [...errors, ...scores]
}

function auditAnswers(start: HeadlessCluster, edition: number, task: FilledTask): Problems {
  const { solution, wrong, right = [] } = task.fields
  const audit = (answer: Answer, judge: (failed: Problems) => Problems): Problems => {
    const missing = Object.keys(answer.edit ?? {}).find((text) => !solution.some(({ line }) => line.includes(text)))
    if (missing !== undefined) return [`the solution does not contain ${JSON.stringify(missing)}`]
    const cluster = start.fork()
    return [
      ...enter(cluster, edition, task, commandsOf(solution, answer)),
      ...judge(checksWith(false, submit(cluster))),
    ]
  }
  const losesPoints = (failed: Problems): Problems => (failed.length > 0 ? [] : ["scores full points"])
  return [
    ...wrong.flatMap((answer) => labelled(`wrong answer "${answer.why}"`, audit(answer, losesPoints))),
    ...right.flatMap((answer) =>
      labelled(
        `right answer "${answer.why}"`,
        audit(answer, (failed) => failed),
      ),
    ),
  ]
}

const commandsOf = (solution: readonly Command[], { run, edit = {} }: Answer): readonly Command[] =>
  run ??
  solution.map((command) => ({
    ...command,
    line: Object.entries(edit).reduce((line, [from, to]) => line.replaceAll(from, () => to), command.line),
  }))

/** Every command must succeed, also those of a wrong answer: a typing mistake would prove nothing. */
function enter(cluster: HeadlessCluster, edition: number, task: FilledTask, commands: readonly Command[]): Problems {
  for (const { line, node } of inNamespace(task, commands, edition)) {
    const { problem } = cluster.command(`set -e\n${line}`, { host: node })
    if (problem) return [`${task.task.id}: ${line.split("\n")[0]}: ${problem}`]
  }
  return []
}

/** Types the solution as the results show it, starting on the base machine. */
function typeSolution(cluster: HeadlessCluster, edition: number, task: FilledTask): Problems {
  const { solution, host = examClientName } = task.fields
  const terminal = new BaseTerminal(cluster)
  let command = ""
  for (const line of typedSolution(inNamespace(task, solution, edition), host).split("\n")) {
    command += command === "" ? line : `\n${line}`
    if (command === "" || isIncomplete(command)) continue
    const { output, code } = terminal.run(command)
    if (code !== 0) return [`${task.task.id}: ${command.split("\n")[0]}: exit ${code}: ${output.trim()}`]
    command = ""
  }
  return []
}

function submit(cluster: HeadlessCluster): HeadlessCluster {
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, minutes(2), seconds(2))
  return cluster
}

const checksWith = (passed: boolean, { scenarioRun }: HeadlessCluster): Problems =>
  (scenarioRun?.goals ?? [])
    .filter(({ state }) => (state === "passed") === passed)
    .map(({ name, why, evidence }) => `${name} ${passed ? "passes" : `fails: ${why} ${evidence}`}`)

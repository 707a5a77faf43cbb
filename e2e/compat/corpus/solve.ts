// Solves the built-in content with typed commands, as a learner would.
import { readFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { assert } from "../../../src/core/base/assert.ts"
import { listAt, textAt } from "../../../src/core/base/json-path.ts"
import { minutes, seconds, type Micros } from "../../../src/core/base/time.ts"
import { filesIn } from "../../../src/cli/lesson-folders.ts"
import { readScenarioFile, readSolution, type ScenarioFile } from "../../../src/world/cluster/scenario-file.ts"
import { boot, type HeadlessCluster } from "../../../src/world/cluster/headless-cluster.ts"
import { readTopology } from "../../../src/world/cluster/topology.ts"
import { readActions } from "../../../src/teaching/lessons/check/actions.ts"
import { Learner } from "../../../src/teaching/lessons/check/learner.ts"
import { perform } from "../../../src/teaching/lessons/check/perform.ts"
import { readLesson } from "../../../src/teaching/lessons/read/lesson.ts"
import { studentSeed } from "../../../src/world/scenarios/exam.ts"
import { readScenario } from "../../../src/world/scenarios/script/scenario.ts"

const student = "Student A"

/** Follows a lesson's solve.txt in a first attempt. Returns one cluster per branch: a rewind begins a new one. */
export function solveLesson(folder: string): readonly HeadlessCluster[] {
  const files = filesIn(folder)
  const lesson = readLesson(files)
  assert("steps" in lesson, `${folder} is valid`)
  const topology = readTopology(lesson.cluster)
  assert(!("error" in topology), `${folder} has a valid cluster`)
  const first = boot(topology)
  first.sendToRunner({ type: "play/start", script: lesson.script, seed: 1 })
  first.runUntil(() => first.scenarioRun?.status !== "setting", minutes(5))
  const branches = new Set<HeadlessCluster>()
  const { actions } = readActions(files, "solve.txt")
  const learner = Learner.begin(lesson, first, { actions })
  for (const action of actions) {
    perform(learner, action)
    branches.add(learner.stage)
  }
  learner.wait(minutes(20))
  assert(learner.isDone, `${folder} is solved`)
  return [...branches]
}

/** Takes a drill as an exam. It types the commands of the solution file at the times at which that file runs them. */
export function solveDrill(file: string): HeadlessCluster {
  const { scenario, stage: cluster } = startExam(file)
  const solution = readSolution(readFileSync(file.replace(/yaml$/, "solution.yaml"), "utf8"), beside(file), scenario)
  assert("script" in solution, `${file} has a valid solution`)
  const rehearsal = cluster.fork()
  rehearsal.sendToRunner({ type: "play/update", script: solution.script })
  rehearsal.runUntil(() => rehearsal.hasEnded, minutes(30), seconds(2))
  for (const step of listAt(solution.script, "timeline").slice(listAt(scenario.script, "timeline").length)) {
    const ran = rehearsal.scenarioRun?.steps.find(({ name }) => name === step["name"])
    assert(ran?.act === "line", `each step of the solution of ${file} runs a command`)
    if (ran.at > cluster.now) cluster.run((ran.at - cluster.now) as Micros)
    const host = textAt(step, "do", "run", "node").replace(/\{\{ *(\w+) *\}\}/, (_, param: string) =>
      textAt(cluster.scenarioRun?.params, param),
    )
    const stdin = textAt(step, "do", "run", "stdin")
    cluster.command(ran.line, { stdin: stdin || undefined, host: host || undefined, shell: "learner" })
  }
  return finish(cluster, file)
}

/** Types the model solution of each task of a timed exam, and submits. */
export function solveExam(file: string): HeadlessCluster {
  const { scenario, stage: cluster } = startExam(file)
  const read = readScenario(scenario.script)
  assert("play" in read && read.play.taskList, `${file} has tasks`)
  cluster.run(seconds(70))
  for (const { line, node } of read.play.taskList.tasks.flatMap(({ solution }) => solution))
    cluster.command(line, { host: node })
  cluster.run(seconds(30))
  cluster.sendToRunner({ type: "play/submit" })
  return finish(cluster, file)
}

const beside =
  (file: string) =>
  (name: string): string =>
    readFileSync(join(dirname(file), name), "utf8")

function startExam(file: string): { readonly scenario: ScenarioFile; readonly stage: HeadlessCluster } {
  const read = readScenarioFile(readFileSync(file, "utf8"), beside(file))
  assert("scenario" in read, `${file} is valid`)
  const { scenario } = read
  const cluster = boot(scenario.topology)
  const seed = studentSeed(student, scenario.seed)
  cluster.sendToRunner({ type: "play/start", script: scenario.script, seed, student, hides: true })
  cluster.runUntil(() => cluster.scenarioRun?.status !== "setting", minutes(5))
  return { scenario, stage: cluster }
}

function finish(cluster: HeadlessCluster, file: string): HeadlessCluster {
  cluster.runUntil(() => cluster.hasEnded, minutes(30), seconds(2))
  assert(
    cluster.scenarioRun?.status === "passed" && cluster.scenarioRun.points === cluster.scenarioRun.pointsMax,
    `${file} is solved`,
  )
  return cluster
}

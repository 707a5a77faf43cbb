import { readFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, expect, test } from "vitest"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { readDocuments } from "../../src/core/api/yaml.ts"
import { minutes, seconds } from "../../src/core/base/time.ts"
import { builtinLessons } from "../../src/cli/lesson-folders.ts"
import { problemText, readScenarioFile } from "../../src/world/cluster/scenario-file.ts"
import { boot, type HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import type { ShellCommand } from "../../src/world/scenarios/script/fields.ts"
import { readScenario } from "../../src/world/scenarios/script/scenario.ts"
import type { Task } from "../../src/world/scenarios/script/tasks.ts"

/** The weights of the domains in the CNCF's curricula (github.com/cncf/curriculum), in percent. */
const weights = {
  ckad: {
    "Application design and build": 20,
    "Application deployment": 20,
    "Application observability and maintenance": 15,
    "Application environment, configuration and security": 25,
    "Services and networking": 20,
  },
  cka: {
    Troubleshooting: 30,
    "Cluster architecture, installation and configuration": 25,
    "Workloads and scheduling": 15,
    "Services and networking": 20,
    Storage: 10,
  },
}

/** A variation of a task's model solution, and its score if that is less than full points. */
interface Answer {
  readonly edit?: Readonly<Record<string, string>>
  readonly run?: readonly string[]
  readonly points?: number
}
type Answers = Readonly<Record<string, Answer>>

const read = (file: string): string => readFileSync(join(builtinLessons, "exams", file), "utf8")

function answersTo(exam: string): Readonly<Record<"wrong" | "shortcut" | "other", Answers>> {
  const { documents, problem } = readDocuments(
    readFileSync(new URL(`exam-answers/${exam}.yaml`, import.meta.url), "utf8"),
  )
  expect(problem).toBeUndefined()
  return documents[0]?.value as unknown as Record<"wrong" | "shortcut" | "other", Answers>
}

function commandsOf({ name, solution }: Task, { edit = {}, run }: Answer = {}): readonly ShellCommand[] {
  let commands: readonly ShellCommand[] = run?.map((line) => ({ line })) ?? solution
  for (const [from, to] of Object.entries(edit)) {
    expect(commands.map(({ line }) => line).join("\n"), name).toContain(from)
    commands = commands.map((command) => ({ ...command, line: command.line.replaceAll(from, () => to) }))
  }
  return commands
}

function answer(cluster: HeadlessCluster, tasks: readonly Task[], answers: Answers = {}): HeadlessCluster {
  for (const task of tasks)
    for (const { line, node } of commandsOf(task, answers[task.name]))
      expect(cluster.command(line, { host: node }).problem, line).toBe("")
  cluster.run(seconds(30))
  return cluster
}

/** Submits the exam and returns the points of each task. */
function submit(cluster: HeadlessCluster): Readonly<Record<string, number | undefined>> {
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, minutes(1), seconds(2))
  return Object.fromEntries(cluster.scenarioRun?.taskList?.tasks.map(({ name, points }) => [name, points]) ?? [])
}

const maxPoints = ({ checks }: Task): number => checks.reduce((sum, { goal }) => sum + goal.points, 0)

/** Declares the tests of the practice exams. `thorough` adds other answers, each task alone, and a wait for the time limit. */
export function testExams({ seeds, thorough }: { readonly seeds: number; readonly thorough: boolean }): void {
  const exams = Object.keys(weights) as (keyof typeof weights)[]
  const runs = exams.flatMap((exam) => Array.from({ length: seeds }, (_, i) => [exam, i + 1] as const))
  describe.each(thorough ? sampleCases(runs, 1) : runs)("exam %s, seed %i", { timeout: 300_000 }, (exam, seed) => {
    const file = readScenarioFile(read(`${exam}.yaml`), read)
    if ("problems" in file) throw new Error(file.problems.map((each) => problemText(exam, each)).join("\n"))
    const { topology, script } = file.scenario
    const parsed = readScenario(script)
    const tasks = ("play" in parsed && parsed.play.taskList?.tasks) || []
    const points = (of: (task: Task) => number) => Object.fromEntries(tasks.map((task) => [task.name, of(task)]))
    let start: HeadlessCluster
    let broken: HeadlessCluster
    beforeAll(() => {
      start = boot(topology)
      start.sendToRunner({ type: "play/start", script, seed })
      start.runUntil(() => start.scenarioRun?.status !== "setting", minutes(2))
      broken = start.fork()
      broken.run(seconds(70))
    })

    test("is set up without errors, and weights the domains like the curriculum", () => {
      expect(broken.warnings).toEqual([])
      const sums: Record<string, number> = {}
      for (const task of tasks) sums[task.domain] = (sums[task.domain] ?? 0) + maxPoints(task)
      expect(sums).toEqual(weights[exam])
    })

    test("submitting at once scores nothing", () => {
      const cluster = start.fork()
      expect(submit(cluster)).toEqual(points(() => 0))
      expect(cluster.scenarioRun?.status).toBe("failed")
    })

    test("the model solutions score full points", () => {
      const cluster = answer(broken.fork(), tasks)
      expect(submit(cluster)).toEqual(points(maxPoints))
      expect(cluster.scenarioRun?.status).toBe("passed")
    })

    if (!thorough) return
    test("other valid solutions, in reverse order, score full points", () => {
      expect(submit(answer(broken.fork(), tasks.toReversed(), answersTo(exam).other))).toEqual(points(maxPoints))
    })

    test("a plausible mistake in each task loses its points", () => {
      const { wrong } = answersTo(exam)
      const cluster = answer(broken.fork(), tasks, wrong)
      expect(submit(cluster)).toEqual(points(({ name }) => wrong[name]?.points ?? 0))
      expect(cluster.scenarioRun?.status).toBe("failed")
    })

    test("a shortcut that only looks like a solution loses points", () => {
      const { shortcut } = answersTo(exam)
      const taken = tasks.filter(({ name }) => name in shortcut)
      expect(submit(answer(broken.fork(), taken, shortcut))).toEqual(points(({ name }) => shortcut[name]?.points ?? 0))
    })

    if (exam === "cka")
      test("the API server task does not depend on when the kubelet retries its watch", () => {
        const waiting = broken.fork()
        const repair = tasks.filter(({ name }) => name === "api-server")
        for (let i = 0; i < 4; i++) {
          waiting.run(seconds(29))
          expect(submit(answer(waiting.fork(), repair))["api-server"]).toBe(repair.map(maxPoints)[0])
        }
      })

    if (seed > 1) return
    test("doing nothing until the time limit scores nothing, and each task can still be solved alone before it", () => {
      const late = broken.fork()
      late.run(minutes(110))
      for (const task of tasks)
        expect(submit(answer(late.fork(), [task]))).toEqual(points((each) => (each === task ? maxPoints(task) : 0)))
      late.runUntil(() => late.hasEnded, minutes(10), seconds(2))
      expect(late.scenarioRun).toMatchObject({ status: "failed", points: 0 })
    })
  })
}

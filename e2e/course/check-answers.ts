// Model-written answers to the checks of the built-in course: wrong ones, and unusual valid ones.
import { readdirSync, readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { fileURLToPath } from "node:url"
import { assert, expect } from "vitest"
import { readDocuments } from "../../src/core/api/yaml.ts"
import { memoised } from "../../src/core/base/memo.ts"
import { minutes, seconds } from "../../src/core/base/time.ts"
import { builtinLessons, filesIn } from "../../src/cli/lesson-folders.ts"
import { boot, type HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import { readScenarioFile, readSolution, type ScenarioFile } from "../../src/world/cluster/scenario-file.ts"
import { readActions, type Action } from "../../src/teaching/lessons/check/actions.ts"
import { runAttempts } from "../../src/teaching/lessons/check/attempts.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"

export type Case = readonly [title: string, run: () => void]

/** Shell commands for a drill, or for one `goal` of a lesson or `task` of an exam. A wrong answer gets the feedback `says`. */
interface Answer {
  readonly goal?: string
  /** Lines of an attempt that the lesson's text cannot supply on the way to `goal`, such as a rewind. */
  readonly before?: string
  readonly task?: string
  readonly valid?: string
  readonly wrong?: string
  readonly says?: string
}

const inputs = fileURLToPath(new URL("../inputs/checks", import.meta.url))
const read = (...path: readonly string[]): string => readFileSync(join(...path), "utf8")

const kept = fileURLToPath(new URL("answers", import.meta.url))

function keptIn<T>(...path: readonly string[]): T {
  const { documents, problem } = readDocuments(read(kept, ...path))
  assert(!problem, `${join(...path)}:${problem?.line}: ${problem?.message}`)
  return documents[0]?.value as T
}

type TitledAnswer = readonly [name: string, answer: Answer, title: string]

const titled = (name: string, answers: readonly Answer[]): readonly TitledAnswer[] =>
  answers.map((answer, i) => [name, answer, `${name}: ${answer.valid ? "valid" : "wrong"} answer ${i + 1}`])

const answersIn = (file: string): readonly TitledAnswer[] =>
  Object.entries(keptIn<Record<string, readonly Answer[]>>(file)).flatMap(([name, answers]) => titled(name, answers))

/** One file for each lesson. An answer is typed after following the lesson up to its goal. */
const lessonAnswers = readdirSync(join(kept, "lessons")).flatMap((file) =>
  titled(basename(file, ".yaml"), keptIn("lessons", file)),
)

const started = memoised((path): { readonly scenario: ScenarioFile; readonly cluster: HeadlessCluster } => {
  const file = readScenarioFile(read(path), (name) => read(path, "..", name))
  assert("scenario" in file, `${path} is valid`)
  const cluster = boot(file.scenario.topology)
  cluster.sendToRunner({ type: "play/start", script: file.scenario.script, seed: 1 })
  cluster.runUntil(() => cluster.scenarioRun?.status !== "setting", minutes(2))
  return { scenario: file.scenario, cluster }
}, 3)

const builtin = (folder: string, name: string): string => join(builtinLessons, folder, `${name}.yaml`)

function withTimeline(path: string, solution: string): HeadlessCluster {
  const { scenario, cluster } = started(path)
  const solved = readSolution(solution, () => undefined, scenario)
  assert("script" in solved, "the solution is valid")
  const copy = cluster.fork()
  copy.sendToRunner({ type: "play/update", script: solved.script })
  return copy
}

/** Replaces `{{ expression }}` with its value. */
const filledIn = (cluster: HeadlessCluster, line: string): string =>
  line.replaceAll(/\{\{ (.*?) \}\}/g, (_, expression: string) => {
    const result = cluster.evaluate(expression)
    assert("text" in result, expression)
    return result.text
  })

function withCommands(path: string, { valid, wrong }: Answer): HeadlessCluster {
  const cluster = started(path).cluster.fork()
  cluster.run(seconds(40))
  expect(cluster.enter(`set -e\n${filledIn(cluster, valid ?? wrong ?? "")}`)).toBe("")
  return cluster
}

const feedbackOf = ({ scenarioRun }: HeadlessCluster): string =>
  scenarioRun?.goals.map(({ why, evidence }) => `${why} ${evidence}`.trim()).join("\n") ?? ""

function expectVerdict(cluster: HeadlessCluster, isValid: boolean, says = ""): void {
  cluster.runUntil(() => cluster.hasEnded, minutes(isValid ? 12 : 5), seconds(2))
  expect(cluster.scenarioRun?.status === "passed", feedbackOf(cluster)).toBe(isValid)
  expect(feedbackOf(cluster)).toContain(says)
}

function expectFullPoints(cluster: HeadlessCluster, expected: Readonly<Record<string, boolean>>, says = ""): void {
  cluster.run(minutes(2))
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, minutes(1), seconds(2))
  const tasks = cluster.scenarioRun?.taskList?.tasks.filter(({ name }) => name in expected) ?? []
  const isFull = Object.fromEntries(tasks.map(({ name, points, pointsMax }) => [name, points === pointsMax]))
  const checks = JSON.stringify(tasks.map(({ review }) => review?.checks))
  expect(isFull, checks).toEqual(expected)
  expect(feedbackOf(cluster)).toContain(says)
}

/** Takes a lesson as `script` says. Returns why that failed, or "". */
function takeLesson(name: string, script: string, more: Readonly<Record<string, string>>, commands = ""): string {
  const files = { ...filesIn(join(builtinLessons, name)), ...more, attempt: script }
  const lesson = readLesson(files)
  assert(!("problems" in lesson), `${name} is valid`)
  const actions = readActions(files, "attempt").actions.map((action): Action =>
    action.type === "command" && commands !== "" ? { ...action, command: `(\nset -e\n${commands}\n)` } : action,
  )
  const [[failure = ""] = []] = runAttempts(lesson, [{ file: "attempt", actions }], [1])
  // An attempt that is not named as a solution is reported if it completes the lesson.
  return failure === "passes" ? "" : failure
}

const givenDrills = readdirSync(join(inputs, "drills")).map((file): Case => {
  const [name = "", kind] = file.split(".")
  return [
    file,
    () => expectVerdict(withTimeline(builtin("scenarios", name), read(inputs, "drills", file)), kind === "valid"),
  ]
})

const givenExams = readdirSync(join(inputs, "exams")).map((file): Case => {
  const [name = "", kind] = file.split(".")
  const solution = read(inputs, "exams", file)
  const tasks = [...solution.matchAll(/^- name: (.+)-\d+$/gm)].map(([, task = ""]) => task)
  const expected = Object.fromEntries(tasks.map((task) => [task, kind === "valid"]))
  return [file, () => expectFullPoints(withTimeline(builtin("exams", name), solution), expected)]
})

const givenLessons = readdirSync(join(inputs, "lessons")).flatMap((name) =>
  ["solve-8.txt", "solve-9.txt"].map((file): Case => [
    `${name}/${file}`,
    () => {
      const files = filesIn(join(inputs, "lessons", name))
      const script = files[file] ?? ""
      const goal = /until (\S+)/.exec(script)?.[1]
      // A wrong answer is judged at once, without following the rest of the lesson.
      const failure = takeLesson(name, file === "solve-8.txt" ? script : script.replace(/^follow$/m, "wait"), files)
      expect(failure).toMatch(file === "solve-8.txt" ? /^$/ : new RegExp(`goal ${goal} is open: (?!no feedback)`))
    },
  ]),
)

const recovery: Case = [
  "deep-health.yaml recovers with a window of traffic",
  () => {
    const solution = read(inputs, "authoring", "deep-health.solution.yaml")
    expectVerdict(withTimeline(join(inputs, "authoring", "deep-health.yaml"), solution), true)
  },
]

const drills = answersIn("drills.yaml").map(([name, answer, title]): Case => [
  title,
  () => expectVerdict(withCommands(builtin("scenarios", name), answer), "valid" in answer, answer.says),
])

const exams = answersIn("exams.yaml").map(([name, answer, title]): Case => [
  `${title} to ${answer.task}`,
  () =>
    expectFullPoints(
      withCommands(builtin("exams", name), answer),
      { [answer.task ?? ""]: "valid" in answer },
      answer.says,
    ),
])

const lessons = lessonAnswers.map(([name, { goal, before = "", valid, wrong, says }, title]): Case => [
  `${title} to ${goal}`,
  () => {
    const ending = valid ? "wait" : `run 2m\nexpect-message ${says}`
    expect(takeLesson(name, `${before}follow until ${goal}\n$ COMMANDS\n${ending}`, {}, valid ?? wrong)).toBe("")
  },
])

export const answerCases: readonly Case[] = [
  ...givenDrills,
  ...givenExams,
  ...givenLessons,
  recovery,
  ...drills,
  ...exams,
  ...lessons,
]

import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { validScript } from "../../dev/testing/valid-script.ts"
import { boot, type HeadlessCluster } from "../cluster/headless-cluster.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { readScenario } from "./script/scenario.ts"

const task = (name: string, condition: string, points: number): JsonObject => ({
  name,
  title: name,
  text: name,
  checks: [{ text: name, expect: condition, points }],
})
const tasks = [
  task("object", "exists('Namespace', 'shop') && amount('1Ki') == 1024.0", 2),
  task("file", "file('laptop', 'answer').exists", 1),
]
const cluster = boot({ ...defaultTopology, nodes: 1 })

function start(): HeadlessCluster {
  const headless = cluster.fork()
  headless.sendToRunner({ type: "play/start", script: validScript({ minutes: 1, passPercent: 66, tasks }) })
  headless.run(seconds(1))
  return headless
}

test("only the state at the time limit counts", () => {
  const cluster = start()
  cluster.enter("kubectl create namespace shop; touch answer")
  cluster.run(seconds(50))
  expect(cluster.scenarioRun?.taskList?.tasks[0]).toMatchObject({ points: undefined, review: undefined })
  cluster.enter("rm answer")
  cluster.run(seconds(15))
  expect(cluster.scenarioRun).toMatchObject({ status: "passed", points: 2, pointsMax: 3 })
})

test("an early submission is graded after the cluster has settled, and can miss the pass mark", () => {
  const cluster = start()
  cluster.enter("touch answer")
  cluster.sendToRunner({ type: "play/submit" })
  cluster.run(seconds(29))
  expect(cluster.scenarioRun?.status).toBe("playing")
  cluster.run(seconds(5))
  expect(cluster.scenarioRun).toMatchObject({ status: "failed", taskList: { tasks: [{ points: 0 }, { points: 1 }] } })
})

test("a practice task can be checked again until it passes", () => {
  const practice = cluster.fork()
  const checks = [{ text: "It has an answer.", test: [{ run: "cat answer", say: "There is none." }] }]
  const script = { minutes: 10, practice: true, tasks: [{ ...tasks[1], checks }] }
  const check = (): void => {
    practice.run(seconds(1))
    practice.sendToRunner({ type: "play/submit" })
    practice.run(seconds(35))
  }
  practice.sendToRunner({ type: "play/start", script: validScript(script) })
  check()
  expect(practice.scenarioRun).toMatchObject({ status: "playing", goals: [{ state: "failed" }] })
  practice.enter("touch answer")
  check()
  expect(practice.scenarioRun).toMatchObject({ status: "passed", points: 1 })
})

test.each<[JsonObject, string]>([
  [{ tasks }, "tasks"],
  [{ minutes: 1, tasks, practice: true }, "practice"],
  [{ minutes: 1, tasks: tasks.slice(1), practice: true, exam: {} }, "practice"],
  [{ passPercent: 50 }, "passPercent"],
  [{ minutes: 1, tasks, goals: [] }, "goals"],
  [{ minutes: 1, tasks: [...tasks, ...tasks.slice(1)] }, "tasks[2].name"],
  [{ minutes: 1, tasks: [task("a", "1", 1)] }, "tasks[0].checks[0].expect"],
])("invalid script %# is refused", (script, path) => {
  expect(readScenario(script)).toMatchObject({ problems: [{ path }] })
})

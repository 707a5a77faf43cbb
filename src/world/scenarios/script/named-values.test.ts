import { expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { boot } from "../../cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../cluster/topology.ts"
import { readScenario } from "./scenario.ts"

function problemsOf(script: JsonObject): readonly string[] {
  const read = readScenario(script)
  return "problems" in read ? read.problems.map(({ path, message }) => `${path}: ${message}`) : []
}

test("a named value is lazy and current, and the let of a test step remembers @medium", () => {
  const cluster = boot(readTopology({ profile: 3, nodes: 1 }) as Topology)
  const goal = {
    name: "goal",
    let: { count: "web.replicas", absent: "pod('absent')", isLate: "elapsed > duration('5s')" },
    expect: "isLate && (count == 2 || absent.ready)",
    unless: [{ when: "count != 2", say: "It has {{ count }}." }],
    test: [
      {
        let: { before: "count" },
        run: "kubectl scale deploy web --replicas={{ count + 1 }}",
        expect: "count > before",
      },
    ],
  }
  cluster.sendToRunner({ type: "play/start", script: { let: { web: "deployment('web')" }, goals: [goal] } })
  cluster.enter("kubectl create deployment web --image=nginx:1.27")
  cluster.run(seconds(1))
  expect(cluster.scenarioRun?.goals[0]?.why).toBe("It has 1.")
  cluster.enter("kubectl scale deployment web --replicas=2")
  cluster.run(seconds(5))
  expect(cluster.scenarioRun?.status).toBe("passed")
})

test("a name is visible only after its definition, and only inside its goal, task or check", () => {
  const goals = [
    { name: "a", let: { early: "late", late: "true" }, expect: "late" },
    { name: "b", expect: "late" },
  ]
  expect(problemsOf({ goals })).toEqual([
    "goals[0].let.early: undeclared reference to 'late'",
    "goals[1].expect: undeclared reference to 'late'",
  ])
  const checks = [
    { text: "A", let: { own: "shared" }, expect: "own" },
    { text: "B", expect: "shared && own" },
  ]
  expect(
    problemsOf({ minutes: 1, tasks: [{ name: "a", title: "A", text: "A", let: { shared: "true" }, checks }] }),
  ).toEqual(["tasks[0].checks[1].expect: undeclared reference to 'own'"])
})

test("named values cannot nest more deeply than one expression", () => {
  const terms = " + 1".repeat(200)
  expect(problemsOf({ let: { a: `1${terms}`, b: `a${terms}` } })).toEqual([
    "let.b: an expression has at most 500 parts, with the named values that it uses",
  ])
})

// How goals and tasks are shown while a small scenario runs.
import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { validScript } from "../../dev/testing/valid-script.ts"
import { yamlObject } from "../../dev/testing/yaml-object.ts"
import { boot } from "../cluster/headless-cluster.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { readScenario } from "./script/scenario.ts"

const booted = boot({ ...defaultTopology, nodes: 1 })

function started(script: string) {
  const cluster = booted.fork()
  cluster.sendToRunner({ type: "play/start", script: validScript(yamlObject(script)) })
  cluster.run(seconds(5))
  return cluster
}

const late = `expect: "since('soon') > duration('1s')"`

test.each([
  ["expect: 'true', within: 5m", "9m", true],
  ["expect: 'true'", "9m", undefined],
  ["expect: 'false', within: 5m", "9m", undefined],
  [`${late}, within: 5m`, "9m", undefined],
  [`${late}, within: 5m`, "30s", true],
])("whether the goal {%s} awaits a fault, with the next step at %s", (goal, at, awaitsFault) => {
  const steps = `{name: soon, at: 1s, do: {kubectl: get nodes}}, {name: next, at: ${at}, do: {kubectl: cordon node-1}}`
  const { scenarioRun } = started(`timeline: [${steps}], goals: [{name: a, stable: 1m, ${goal}}]`)
  expect(scenarioRun?.goals.map((each) => [each.state, each.awaitsFault])).toEqual([["open", awaitsFault]])
})

test("an expression reads whether a step's command runs, and how it has ended", () => {
  const step = (name: string, at: string, kubectl: string) =>
    `{name: ${name}, at: ${at}, mayFail: true, do: {kubectl: ${kubectl}}}`
  const steps = [
    step("failed", "1s", "get pod absent"),
    step("open", "2s", "get nodes -w"),
    step("later", "9m", "get ns"),
  ]
  const cluster = started(`timeline: [${steps.join()}], goals: [{name: a, expect: 'false'}]`)
  expect(cluster.evaluate("['failed', 'open', 'later'].map(name, command(name).running)")).toMatchObject({
    value: [false, true, false],
  })
  expect(cluster.evaluate("command('failed').exitCode")).toMatchObject({ value: 1 })
})

test.each([
  ["test: [A, B]", "test: [A, C]", [0]],
  ["test: [A]", "test: [A, C]", []],
  ["test: [A], expect: 1 == 1", "test: [A], expect: 2 == 2", [0]],
  ["test: [A], expect: 1 == 1", "test: [A], expect: 1 == 1 && 2 == 2", []],
])("the checks {%s} and {%s} share the steps %j", (first, second, sharedSteps) => {
  const checks = `{text: a, ${first}}, {text: b, ${second}}`.replaceAll(/[ABC]/g, `{expect: "'$&' != ''"}`)
  const script = yamlObject(`minutes: 5, tasks: [{name: a, title: a, text: a, checks: [${checks}]}]`)
  expect(readScenario(validScript(script))).toMatchObject({ play: { taskList: { tasks: [{ sharedSteps }] } } })
})

// Files that authors wrote, and that Orrery once refused or showed wrongly.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, expect, test } from "vitest"
import { minutes } from "../../src/core/base/time.ts"
import { runTimeoutOf } from "../../src/world/cluster/batch-runner.ts"
import { boot } from "../../src/world/cluster/headless-cluster.ts"
import { problemText, readScenarioFile } from "../../src/world/cluster/scenario-file.ts"

const input = (name: string): string => readFileSync(join(import.meta.dirname, "../inputs/authoring", name), "utf8")

function read(text: string): Extract<ReturnType<typeof readScenarioFile>, { scenario: unknown }> {
  const file = readScenarioFile(text, input)
  assert("scenario" in file, JSON.stringify(file))
  return file
}

test("a node's size may be a number", () => {
  expect(read(input("node-size-number.yaml")).scenario.topology.nodeSize.cpu).toBe("2")
  expect(read(input("node-size-number.yaml").replace("cpu: 2", "cpu: 0.5")).scenario.topology.nodeSize.cpu).toBe("0.5")
})

test("a run is not given up before its goal's deadline", () => {
  expect(runTimeoutOf(read(input("two-hour-goal.yaml")).scenario.script)).toBe(minutes(180))
})

test("a task shows the value of a parameter, and leaves a Helm template alone @slow", () => {
  const { scenario, warnings } = read(input("midterm.yaml").replace("name: api", "name: {{ .Release.Name }}"))
  expect(warnings).toEqual([])
  const cluster = boot(scenario.topology)
  cluster.sendToRunner({ type: "play/start", script: scenario.script, seed: 1 })
  cluster.runUntil(() => cluster.scenarioRun?.status === "playing", minutes(2))
  const { params, taskList } = cluster.scenarioRun ?? {}
  expect(taskList?.tasks[1]?.text).toContain(`with ${Number(params?.["size"])} replicas`)
  expect(taskList?.tasks[1]?.text).toContain("metadata:\n  name: {{ .Release.Name }}")
})

test("a misspelt parameter and Markdown in a task get warnings with their lines", () => {
  const text = input("midterm.yaml").replace("{{ size }} rep", "{{ szie }} rep").replace("port 80 as", "port **80** as")
  expect(read(text).warnings.map((warning) => problemText("midterm.yaml", warning))).toEqual([
    "midterm.yaml:22:7: spec.tasks[1].text: {{ szie }} is shown as it is; did you mean size?",
    expect.stringMatching(/^midterm.yaml:33:11: spec.tasks\[2\].text: Orrery does not render bold text/),
  ])
})

test("kubectl, Kustomize and Helm name a no-break space @medium", () => {
  const cluster = boot(read(input("node-size-number.yaml")).scenario.topology)
  cluster.command("mkdir -p c/templates && cat > c/templates/a.yaml", { stdin: input("no-break-space.yaml") })
  cluster.command("echo '{apiVersion: v2, name: c, version: 1.0.0}' > c/Chart.yaml")
  cluster.command("echo 'resources: [templates/a.yaml]' > c/kustomization.yaml")
  for (const line of ["kubectl apply -f c/templates/a.yaml", "kubectl kustomize c", "helm template c c"])
    expect(cluster.command(line).problem, line).toContain("has a no-break space, U+00A0")
})

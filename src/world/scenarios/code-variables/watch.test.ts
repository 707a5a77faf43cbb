import { beforeAll, describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { validScript } from "../../../dev/testing/valid-script.ts"
import { boot, type HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { readScenarioFile, readSolution } from "../../cluster/scenario-file.ts"
import { defaultTopology } from "../../cluster/topology.ts"

const deployment = (fields = "", name = "api", tag = "1"): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: api, image: "example.com/api:${tag}", ports: [{containerPort: 80}], ${fields}}]
`
const crashes = `env: [{name: ORRERY_EXIT_CODE, value: "1"}]`
const withConfigMap = `${deployment("envFrom: [{configMapRef: {name: code}}]")}---
{apiVersion: v1, kind: ConfigMap, metadata: {name: code}, data: {ORRERY_EXIT_CODE: "1"}}`
const setCode = (value: string): string => `kubectl patch configmap code -p 'data: {ORRERY_EXIT_CODE: "${value}"}'`

const isDone = "exists('ConfigMap', 'done')"
const objection = (object: string, variable = "ORRERY_EXIT_CODE"): string =>
  `Changing ${variable} repairs nothing, because it stands for the code in the image: undo the change in ${object}`

let booted: HeadlessCluster
beforeAll(() => {
  booted = boot({ ...defaultTopology, nodes: 1 })
})

function start(script: JsonObject, cluster = booted.fork()): HeadlessCluster {
  const goals = "tasks" in script ? {} : { goals: [{ name: "goal", expect: isDone }] }
  cluster.sendToRunner({ type: "play/start", script: validScript({ ...goals, ...script }), warmUp: seconds(5) })
  cluster.run(seconds(10))
  return cluster
}

const startWith = (text: string, script: JsonObject = {}): HeadlessCluster =>
  start({ manifests: [{ name: "api.yaml", text }], ...script })

/** "passed", or why the goal is not, although its condition holds. */
function verdictAfter(cluster: HeadlessCluster, command: string, stdin?: string): string {
  expect(cluster.enter(`${command} && kubectl create configmap done`, stdin)).toBe("")
  cluster.run(seconds(5))
  const [goal] = cluster.scenarioRun?.goals ?? []
  return goal?.state === "passed" ? "passed" : (goal?.why ?? "")
}

describe("a learner passes no goal @medium", () => {
  let broken: HeadlessCluster
  beforeAll(() => {
    broken = startWith(deployment(crashes))
  })

  test.each([
    ["removing a variable", "kubectl set env deployment/api ORRERY_EXIT_CODE-", undefined, "api"],
    ["changing a variable", "kubectl set env deployment/api ORRERY_EXIT_CODE=0", undefined, "api"],
    ["emptying a variable", "kubectl set env deployment/api ORRERY_EXIT_CODE=", undefined, "api"],
    ["removing it along with the tag", "kubectl apply -f -", deployment("", "api", "3"), "api"],
    ["creating the workload again", "kubectl replace --force -f -", deployment(), "api"],
    ["copying the workload", "kubectl apply -f -", deployment("", "copy", "3"), "copy"],
  ])("by %s", (_how, command, stdin, name) => {
    expect(verdictAfter(broken.fork(), command, stdin)).toBe(`${objection(`Deployment default/${name}`)}.`)
  })

  test("by adding a variable where the author has none, until that is undone", () => {
    const cluster = startWith(deployment())
    expect(verdictAfter(cluster, "kubectl set env deployment/api ORRERY_CALLS=db=unused")).toContain(
      objection("Deployment default/api", "ORRERY_CALLS"),
    )
    cluster.enter("kubectl rollout undo deployment/api")
    cluster.run(seconds(5))
    expect(cluster.scenarioRun?.status).toBe("passed")
  })

  test("by editing a ConfigMap, even if it is changed back once the Pods run", () => {
    const cluster = startWith(withConfigMap)
    expect(verdictAfter(cluster, `${setCode("")} && kubectl rollout restart deployment/api`)).toContain(
      objection("Deployment default/api"),
    )
    cluster.enter(setCode("1"))
    cluster.run(seconds(10))
    expect(cluster.scenarioRun?.goals[0]?.why).toContain(objection("Pod default/api-"))
  })

  test("by keeping the Pods of a changed template", () => {
    const cluster = broken.fork()
    cluster.enter("kubectl set env deployment/api ORRERY_EXIT_CODE- && kubectl rollout status deployment/api")
    const restore = "kubectl rollout pause deployment/api && kubectl set env deployment/api ORRERY_EXIT_CODE=1"
    expect(verdictAfter(cluster, restore)).toContain(objection("Pod default/api-"))
  })

  test("by a change before or during a step's command", () => {
    const timeline = [
      { name: "scale", at: "1s", every: "1s", do: { kubectl: "scale deployment/api --replicas=1" } },
      { name: "wait", at: "0s", do: { run: { line: "sleep 600", shell: "other" } } },
    ]
    const cluster = startWith(deployment(crashes), { timeline })
    cluster.run(seconds(0.5))
    expect(verdictAfter(cluster, "kubectl set env deployment/api ORRERY_EXIT_CODE-")).toContain("repairs nothing")
  })

  test.each([
    ["Always", "true"],
    ["Never", "false"],
    ["AtEnd", "true"],
  ])("in the mode %s", (mode, condition) => {
    const goals = [
      { name: "goal", mode, expect: condition },
      { name: "end", mode: "Always", expect: "true", within: "8s" },
    ]
    const cluster = startWith(deployment(crashes), { goals })
    expect(verdictAfter(cluster, "kubectl set env deployment/api ORRERY_EXIT_CODE-")).toContain("repairs nothing")
    expect(cluster.scenarioRun?.goals[0]?.state).toBe("failed")
  })

  test("of an exam's task in that namespace", () => {
    const tasks = ["default", "other"].map((name) => ({
      name,
      title: name,
      text: name,
      preserve: { scope: [name] },
      checks: [{ text: name, expect: "true", points: 1 }],
    }))
    const cluster = startWith(withConfigMap, { tasks, minutes: 10 })
    cluster.enter(`${setCode("")} && kubectl rollout restart deployment/api && sleep 10 && ${setCode("1")}`)
    cluster.sendToRunner({ type: "play/submit" })
    cluster.run(seconds(40))
    expect(cluster.scenarioRun?.goals).toMatchObject([
      { state: "failed", why: expect.stringContaining(objection("Pod default/api-")) },
      { state: "passed" },
    ])
  })

  test("with an author's solution that changes a variable", () => {
    const spec = { manifests: [{ name: "api.yaml", text: deployment(crashes) }] }
    const file = { apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "crash" }, spec }
    const read = readScenarioFile(JSON.stringify(file), () => undefined)
    const solution = "timeline: [{name: unset, at: 0s, do: {kubectl: set env deployment/api ORRERY_EXIT_CODE-}}]"
    const solved = "problems" in read ? read : readSolution(solution, () => undefined, read.scenario)
    if ("problems" in solved) throw new Error(JSON.stringify(solved.problems))
    const { manifests = [], timeline = [] } = solved.script
    expect(verdictAfter(start({ manifests, timeline }), "true")).toContain("repairs nothing")
  })
})

describe("a goal still passes @medium", () => {
  const releases = {
    apply: { apply: { name: "release.yaml", text: deployment(crashes, "api", "2") } },
    command: { kubectl: "set env deployment/api ORRERY_EXIT_CODE=1" },
    "slow command": { run: { line: "sleep 3; kubectl set env deployment/api ORRERY_EXIT_CODE=1; sleep 600" } },
  }
  const released = (action: JsonObject): HeadlessCluster =>
    startWith(deployment(), { timeline: [{ name: "release", at: "0s", do: action }] })

  test.each(Object.entries(releases))("after the author's %s, and after its rollback", (_how, action) => {
    const cluster = released(action)
    expect(verdictAfter(cluster.fork(), "true")).toBe("passed")
    expect(verdictAfter(cluster.fork(), "kubectl rollout undo deployment/api")).toBe("passed")
    expect(verdictAfter(cluster, "kubectl apply -f -", deployment())).toBe("passed")
  })

  test("but not if the released image only loses its variable", () => {
    const command = "kubectl set env deployment/api ORRERY_EXIT_CODE-"
    expect(verdictAfter(released(releases.apply), command)).toContain("repairs nothing")
  })

  test.each([
    ["a lesson's code block", { givenManifests: [withConfigMap] }],
    ["the description", { description: `Apply this:\n\n\`\`\`yaml\n${withConfigMap}\n\`\`\`\n` }],
    [
      "a file that a step writes",
      {
        timeline: [{ name: "file", at: "0s", do: { run: { line: `cat > api.yaml <<'EOF'\n${withConfigMap}\nEOF` } } }],
      },
    ],
  ])("once the learner applies a manifest from %s, unless they have edited it", (_where, script) => {
    const cluster = start(script)
    expect(verdictAfter(cluster.fork(), "kubectl apply -f -", withConfigMap)).toBe("passed")
    expect(verdictAfter(cluster, "kubectl apply -f -", deployment())).toContain("repairs nothing")
  })

  test("after other changes, and with an unchanged copy", () => {
    const command =
      "kubectl set env deployment/api LEVEL=debug && kubectl run other --image=nginx && kubectl apply -f -"
    expect(verdictAfter(startWith(deployment(crashes)), command, deployment(crashes, "copy"))).toBe("passed")
  })

  test("after an example is applied, and after a one-off command in the author's image", () => {
    const command = "kubectl apply -f cinema.yaml && kubectl run once --image=example.com/api:1 --restart=Never -- true"
    expect(verdictAfter(startWith(deployment(crashes)), command)).toBe("passed")
  })

  test("while the ConfigMap with the variables is missing", () => {
    expect(verdictAfter(startWith(withConfigMap), "kubectl delete configmap code")).toBe("passed")
  })

  test("on profile 6", () => {
    const manifests = [{ name: "api.yaml", text: deployment(crashes) }]
    const cluster = start({ manifests }, boot({ ...defaultTopology, nodes: 1, profile: 6 }))
    expect(verdictAfter(cluster, "kubectl set env deployment/api ORRERY_EXIT_CODE-")).toBe("passed")
  })
})

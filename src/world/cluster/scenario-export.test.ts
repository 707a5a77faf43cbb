import { expect, it } from "vitest"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import type { ScenarioRunView } from "../scenarios/view.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { actorId, type ActorId, type Body, type HostId } from "../../core/sim/types.ts"
import { shop } from "../../dev/testing/scenario-fixtures.ts"
import type { WrittenScript } from "../scenarios/script/written.ts"
import { scenarioRunnerOf, laptopOf } from "./hosts.ts"
import { savedAt } from "./recording/saved-at.ts"
import { readScenarioFile } from "./scenario-file.ts"
import { writeScenario, writeSolution } from "./scenario-export.ts"
import { boot, type HeadlessCluster } from "./headless-cluster.ts"
import { BatchRunner } from "./batch-runner.ts"
import { defaultTopology } from "./topology.ts"

const laptop = actorId(laptopOf(defaultTopology), 1)
const runner = scenarioRunnerOf(defaultTopology)
const machine = (host: number): ActorId => actorId(host as HostId, 0)

/** A saved cluster with these inputs. Times are in seconds. */
function savedWith(...given: readonly (readonly [at: number, to: ActorId, body: object])[]): Saved {
  const inputs = given.map(([at, to, body], i) => ({ at: seconds(at), number: i + 1, to, body: body as Body }))
  return {
    version: 1,
    engine: "",
    seed: 1,
    epochMicros: 0,
    topology: {},
    branches: [{ id: 1, name: "main", forkedAt: 0 as Micros, shared: 0, inputs, end: seconds(200) }],
    branch: 1,
    now: seconds(200),
  }
}

const exported = (saved: Saved, from?: Micros): { readonly script: WrittenScript; readonly left: number } => {
  const { text, omitted } = writeScenario(saved, from)
  const read = readScenarioFile(text, () => undefined)
  if ("problems" in read) throw new Error(`${text}\n${JSON.stringify(read.problems)}`)
  return { script: read.scenario.script, left: omitted }
}

it("exports a user's actions as a scenario that repeats them at the same times @medium", () => {
  const { script, left: omitted } = exported(
    savedWith(
      [70, laptop, { type: "terminal/line", run: "1", line: "kubectl apply -f -", stdin: shop }],
      [75, laptop, { type: "terminal/line", run: "2", line: "kubectl get pods" }],
      [80, machine(3), { type: "host/crash" }],
      [90.5, laptop, { type: "terminal/line", run: "3", line: "kubectl scale deployment/web --replicas=4" }],
      [120, machine(3), { type: "host/restart" }],
      [130, machine(2), { type: "process/kill", process: "kubelet" }],
    ),
  )
  expect(omitted).toBe(1)
  const { scenarioRun: run } = new BatchRunner(defaultTopology).run(script, 1)
  const began = run.startedAt ?? 0
  expect(
    run.steps.map(({ act, at, recoveredAt, machines, line, problem }) => [
      act,
      Math.round((at - began) / 1e6),
      recoveredAt && Math.round((recoveredAt - began) / 1e6),
      machines,
      line,
      problem,
    ]),
  ).toEqual([
    ["apply", 10, undefined, [], "kubectl apply -f line-1.yaml", ""],
    ["NodeCrash", 20, 60, ["node-2"], "", ""],
    ["line", 31, undefined, [], "kubectl scale deployment/web --replicas=4", ""],
  ])
  expect(run).toMatchObject({ status: "passed", title: "What happened" })
})

it("lists the actions that a scenario cannot express in the file's header", () => {
  const { text, omitted } = writeScenario(
    savedWith(
      [62, laptop, { type: "terminal/line", run: "1", line: "kubectl edit deployment web" }],
      [64, laptop, { type: "terminal/edited", run: "1", text: "kind: Deployment" }],
      [66, laptop, { type: "terminal/line", run: "2", line: "kubectl exec -it web-1 -- \u0007\nsh" }],
      [67, laptop, { type: "terminal/type", run: "2", text: "rm index.html" }],
      [71, machine(3), { type: "terminal/line", run: "4", line: "ls /etc" }],
      [72, laptop, { type: "terminal/line", run: "5", line: "while true; do kubectl delete pod web; done" }],
      [73, laptop, { type: "terminal/interrupt", run: "5" }],
    ),
  )
  expect(omitted).toBe(3)
  expect(text.split("apiVersion")[0]).toMatchInlineSnapshot(`
    "# Omitted because a scenario cannot express these actions:
    #   4s: kubectl edit deployment web
    #   6s: kubectl exec -it web-1 -- sh
    #   13s: while true; do kubectl delete pod web; done, until Ctrl-C
    "
  `)
  expect(readScenarioFile(text, () => undefined)).not.toHaveProperty("problems")
})

it("exports a lesson's session without the goals and steps that only its text advances", () => {
  const lesson = {
    lesson: "pods",
    title: "Pods",
    marks: ["asked"],
    timeline: [{ name: "greet", when: "happened('asked')", do: { say: "Hello" } }],
    goals: [{ name: "done", since: "asked", expect: "answer('first') == 'a'" }],
  }
  const { script, left } = exported({
    ...savedWith(
      [61, runner, { type: "play/start", script: lesson, seed: 1 }],
      [64, laptop, { type: "terminal/line", run: "1", line: "kubectl run a --image=nginx" }],
    ),
    now: seconds(70),
  })
  expect([Object.keys(script), left]).toEqual([["title", "timeline", "stopWhen"], 1])
  expect(new BatchRunner(defaultTopology).run(script, 1).scenarioRun.status).toBe("passed")
})

it("exports a solution with the commands on nodes and the objects that kubectl edit saved", () => {
  const edited = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, uid: x, resourceVersion: '7'}, data: {b: c}}"
  const { steps, omitted } = writeSolution(
    savedWith(
      [65, laptop, { type: "terminal/line", run: "0", line: "kubectl delete pod early" }],
      [71, machine(3), { type: "terminal/line", run: "1", line: "journalctl -u kubelet", shell: "a" }],
      [72, machine(3), { type: "terminal/line", run: "2", line: "systemctl start kubelet", shell: "a" }],
      [73, laptop, { type: "terminal/line", run: "3", line: "kubectl -n default edit cm a", shell: "a" }],
      [75, laptop, { type: "terminal/edited", run: "3", text: edited }],
    ),
    seconds(70),
  )
  const stdin = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  b: c\n"
  expect(omitted).toEqual([])
  expect(steps).toMatchObject([
    { at: "2s", do: { run: { node: "node-2", line: "systemctl start kubelet" } } },
    { at: "5s", do: { run: { line: "kubectl replace -f -", stdin } } },
  ])
})

it("appends an instructor's faults to the running script, with their actual durations", () => {
  const start = {
    type: "play/start",
    seed: 7,
    script: {
      title: "A",
      timeline: [{ name: "hello", at: "1s", do: { say: "Hello" } }],
      goals: [{ name: "one", within: "5m", expect: "nodes().size() == 3" }],
    },
  }
  const fault = { kind: "KubeletDown", target: { names: ["node-1"] } }
  const { script } = exported(
    savedWith(
      [61, runner, start],
      [80, runner, { type: "play/fault", fault }],
      [95, runner, { type: "play/recover", cue: "by-hand-2" }],
    ),
    seconds(62),
  )
  expect(script).toMatchObject({
    title: "A",
    timeline: [{ name: "hello" }, { name: "by-hand-2", at: "18s", fault: { ...fault, duration: "15s" } }],
    goals: [{ name: "one" }],
  })
  expect(script.stopWhen).toBeUndefined()
})

it("replays interleaved instructor and learner actions with the same result @medium", () => {
  const cluster = boot(defaultTopology)
  const injectFault = (kind: string, node: string): string => {
    cluster.sendToRunner({ type: "play/fault", fault: { kind, target: { names: [node] } } })
    cluster.run(seconds(1))
    return cluster.scenarioRun?.steps.at(-1)?.name ?? ""
  }
  cluster.sendToRunner({
    type: "play/start",
    seed: 7,
    script: {
      title: "A",
      manifests: [{ name: "shop.yaml", text: shop }],
      timeline: [{ name: "hush", at: "2s", fault: { kind: "NodeCrash", target: { names: ["node-2"] } } }],
    },
  })
  cluster.runUntil(() => cluster.scenarioRun?.status === "playing", minutes(2))
  cluster.run(seconds(5))
  const first = injectFault("KubeletDown", "node-1")
  expect(cluster.enter("kubectl scale deployment/web --replicas=5")).toBe("")
  expect(cluster.enter("kubectl get pods -o name | head -1 | xargs kubectl delete --wait=false")).toBe("")
  const second = injectFault("Partition", "node-3")
  cluster.run(seconds(20))
  cluster.sendToRunner({ type: "play/recover", cue: second })
  cluster.run(seconds(20))
  for (const step of ["hush", first]) cluster.sendToRunner({ type: "play/recover", cue: step })
  cluster.run(seconds(60))
  const { script, left: omitted } = exported(savedAt(cluster.recording, cluster.now), cluster.scenarioRun?.startedAt)
  const again = new BatchRunner(defaultTopology).run(script, 7)
  const stepsOf = ({ steps, startedAt = 0 as Micros }: ScenarioRunView) =>
    steps.map(({ act, at, recoveredAt = 0, problem }) => [
      act,
      Math.round((at - startedAt) / 1e6),
      Math.round((recoveredAt - startedAt) / 1e6),
      problem,
    ])
  expect(omitted).toBe(0)
  expect(stepsOf(again.scenarioRun).filter(([act]) => act !== "line")).toEqual(
    stepsOf(cluster.scenarioRun as ScenarioRunView),
  )
})

it("keeps the method and body of traffic", () => {
  const flow = {
    id: "voters",
    target: "web",
    rate: 1,
    path: "/",
    timeoutMillis: 2_000,
    from: "inside",
    keepAlive: false,
  }
  const content = { method: "PUT", body: '{"vote": "a"}' }
  const { script } = exported(savedWith([100, machine(1), { type: "traffic/start", ...flow, ...content }]))
  expect(script.timeline).toMatchObject([{ do: { traffic: content } }])
})

it("replays traffic at its original times, and recreates the files written on the laptop @medium", () => {
  const flow = {
    id: "visitors",
    target: "web",
    arrivals: "even",
    path: "/",
    timeoutMillis: 2_000,
    from: "inside",
    keepAlive: false,
  }
  const configMap = (name: string): string => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}\n`
  const { script, left: omitted } = exported(
    savedWith(
      [62, laptop, { type: "terminal/line", run: "1", line: "kubectl apply -f -", stdin: shop }],
      [70, laptop, { type: "terminal/line", run: "2", line: "mkdir more && cd more", shell: "a" }],
      [71, laptop, { type: "terminal/line", run: "3", line: "cat > typed.yaml", shell: "a" }],
      [72, laptop, { type: "terminal/type", run: "3", text: configMap("typed") }],
      [73, laptop, { type: "terminal/eof", run: "3" }],
      [74, laptop, { type: "terminal/line", run: "4", line: "cat > here.yaml <<EOF", shell: "a" }],
      [75, laptop, { type: "terminal/type", run: "4", text: configMap("here") }],
      [76, laptop, { type: "terminal/type", run: "4", text: "EOF\n" }],
      [77, laptop, { type: "terminal/line", run: "5", line: "vim edited.yaml", shell: "b" }],
      [79, laptop, { type: "terminal/edited", run: "5", text: configMap("edited") }],
      [80, laptop, { type: "terminal/line", run: "6", line: "kubectl apply -f typed.yaml -f here.yaml", shell: "a" }],
      [81, laptop, { type: "terminal/line", run: "7", line: "kubectl apply -f edited.yaml", shell: "b" }],
      [
        82,
        laptop,
        { type: "terminal/line", run: "8", line: "while true; do kubectl delete configmap here; done", shell: "b" },
      ],
      [83, laptop, { type: "terminal/interrupt", run: "8" }],
      [100, machine(1), { type: "traffic/start", rate: 10, ...flow }],
      [130, machine(1), { type: "traffic/rate", id: "visitors", rate: 20 }],
      [150, machine(1), { type: "traffic/stop", id: "visitors" }],
    ),
  )
  expect(omitted).toBe(1)
  const again = boot(defaultTopology)
  again.sendToRunner({ type: "play/start", script, seed: 1 })
  const evaluate = (expression: string): string => {
    const result = again.evaluate(expression)
    return "text" in result ? result.text : result.error
  }
  again.runUntil(() => again.scenarioRun?.startedAt !== undefined, minutes(2))
  again.run(seconds(38))
  expect(evaluate("traffic('visitors').sent")).toMatch(/no traffic named/)
  again.runUntil(() => again.scenarioRun?.endedAt !== undefined, minutes(5))
  expect(again.scenarioRun?.steps.map(({ problem }) => problem).join("")).toBe("")
  expect(evaluate("['typed', 'here', 'edited'].filter(name, exists('ConfigMap', name))")).toBe("typed, here, edited")
  expect(evaluate("traffic('visitors').sent")).toBe("700")
})

it("includes the actions before the first manual fault, so that Pods get the same names @medium", () => {
  const cluster = boot(defaultTopology)
  const pods = (each: HeadlessCluster): string => {
    const result = each.evaluate("pods('app=web').map(p, p.name + ' on ' + p.node)")
    return "text" in result ? result.text : result.error
  }
  cluster.run(seconds(4))
  expect(cluster.enter("kubectl apply -f -", shop)).toBe("")
  cluster.run(seconds(10))
  cluster.sendToRunner({ type: "play/start", script: { title: "By hand" } })
  cluster.sendToRunner({
    type: "play/fault",
    fault: { kind: "KubeletDown", target: { names: ["node-1"] }, duration: "5s" },
  })
  const [name = ""] = pods(cluster).split(" ")
  expect(cluster.enter(`kubectl delete pod ${name} --wait=false`)).toBe("")
  cluster.run(seconds(20))
  const { text, omitted } = writeScenario(savedAt(cluster.recording, cluster.now), cluster.scenarioRun?.startedAt)
  const read = readScenarioFile(text, () => undefined)
  if ("problems" in read) throw new Error(JSON.stringify(read.problems))
  const again = boot(defaultTopology)
  again.sendToRunner({ type: "play/start", script: read.scenario.script, seed: read.scenario.seed })
  again.runUntil(() => again.scenarioRun?.endedAt !== undefined, minutes(5))
  expect({ omitted, problems: again.scenarioRun?.steps.map(({ problem }) => problem) }).toEqual({
    omitted: 0,
    problems: ["", "", ""],
  })
  expect(pods(again)).toBe(pods(cluster))
})

it("keeps the numbers of the running script", () => {
  const script = { title: "A", minutes: 7, goals: [{ name: "one", within: "5m", expect: "nodes().size() == 3" }] }
  const { text } = writeScenario(savedWith([60, runner, { type: "play/start", seed: 7, script }]))
  expect(text).toMatch(/^ {2}minutes: 7$/m)
})

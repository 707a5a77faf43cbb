import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../cluster/headless-cluster.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { runScript } from "../../dev/testing/fault-lab.ts"
import { shop } from "../../dev/testing/scenario-fixtures.ts"
import type { WrittenScript } from "./script/written.ts"

const manifest = `${shop}---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  containers:
  - {name: main, image: registry.k8s.io/pause:3.10}
  - {name: side, image: busybox, command: [sh, -c, "echo 42 > /tmp/id; echo started; sleep 9999"]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
`
const widget = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: a, labels: {tier: gold}}\nspec: {size: 3}"

const cluster = boot(defaultTopology)
cluster.enter("kubectl apply -f -", manifest)
cluster.run(seconds(30))

const run = (steps: readonly JsonObject[], goal: JsonObject): HeadlessCluster => runScript(cluster, steps, goal)

describe("a goal", () => {
  test.each([
    "objects('deploy', '', '*').map(d, d.metadata.name).filter(n, n in ['web', 'coredns']) == ['web', 'coredns']",
    "file('client:side', '/tmp/id').text == '42\\n' && !file('client', '/tmp/id').exists",
    "file('node/control-plane', '/etc/kubernetes/manifests/etcd.yaml').text.contains('etcd')",
    "file('k8s-app=kube-dns', '/etc/coredns/Corefile', 'kube-system').exists",
    "!file('component=etcd', '/nothing', 'kube-system').exists",
    "logs('client:side') == 'started\\n'",
    "reaches('client', 'web') && reaches('laptop', 'http://web') && !reaches('client', 'web:81')",
    "pods('app=web').all(p, reaches('node/node-1', p.ip))",
    "http('client', 'web').body.contains('nginx') && http('client', 'http://web/no').status == 404",
    "http('client', 'wep').error == 'Could not resolve host: wep'",
  ])("reads %s", (expression) => {
    expect(run([], { expect: expression, mode: "Always", within: "1s" }).scenarioRun?.goals).toMatchObject([
      { state: "passed" },
    ])
  })

  test.each([
    [{ apply: { name: "a.yaml", text: widget } }, "get('Widget', 'a').spec.size == 3"],
    [{ apply: { name: "a.yaml", text: widget } }, "objects('widgets', 'tier=gold').size() == 1"],
    [{ run: "echo hi > answer.txt" }, "file('laptop', 'answer.txt').exists"],
    [{ run: { node: "node-2", line: "hostname > /tmp/a" } }, "file('node/node-2', '/tmp/a').text == 'node-2\\n'"],
    [{ kubectl: "scale deployment/web --replicas=0" }, "!reaches('client', 'web')"],
  ])("passes only after step %#", (action, expression) => {
    const { scenarioRun: scenario } = run([{ at: "3s", do: action }], { expect: expression })
    expect(scenario).toMatchObject({ status: "passed", steps: [{ problem: "" }] })
    expect(scenario?.goals[0]?.decidedAt).toBeGreaterThan(scenario?.steps[0]?.at ?? Infinity)
  })

  test("is not violated while a new Pod is probed for the first time @medium", () => {
    const goal = { mode: "Always", within: "20s", expect: "pods('app=web').all(p, !p.ready || reaches(p.name, 'web'))" }
    expect(run([{ at: "2s", do: { kubectl: "scale deployment/web --replicas=4" } }], goal).scenarioRun?.status).toBe(
      "passed",
    )
  })
})

test("a lesson's text reads logs without a goal", () => {
  expect(cluster.evaluate("logs('client:side')")).toMatchObject({ value: "started\n" })
})

describe("a step", () => {
  test.each([
    ["node-1", "cat: /no: No such file"],
    ["node-2", "node-2 is powered off"],
    ["registry", "there is no node registry"],
  ])("reports a command that fails on %s", (node, problem) => {
    const steps = [
      { at: "0s", fault: { kind: "NodeCrash", target: { names: ["node-2"] } } },
      { at: "1s", do: { run: { node, line: "cat /no" } } },
    ]
    expect(run(steps, { expect: "elapsed > duration('5s')" }).scenarioRun?.steps[1]?.problem).toContain(problem)
  })

  test.each([
    [{ at: "0s" }, 4],
    [{ at: "0s", times: 2 }, 2],
    [{ when: "elapsed < duration('5s')" }, 3],
  ])("with every and %j runs %i times", (trigger, times) => {
    const step = { ...trigger, every: "2s", do: { run: "echo x >> count; sleep 3" } }
    const cluster = run([step], { expect: "since('step-0') > duration('7s')" })
    expect(cluster.evaluate("file('laptop', 'count').text")).toMatchObject({ value: "x\n".repeat(times) })
  })
})

describe("warnings", () => {
  test.each([
    [{ expect: "pods('app=wep').all(p, p.ready)" }, "goals[0].expect", "no Pod with labels app=wep"],
    [{ expect: "endpoints('wep').ready == 0" }, "goals[0].expect", "no Service wep"],
    [
      { expect: "get('deploy', 'web').spec.replica == 3", within: "1s", unless: [{ when: "true", say: "Scale it." }] },
      "goals[0].expect",
      "replica",
    ],
    [
      { expect: "false", within: "1s", unless: [{ when: "get('deploy', 'wep').spec.paused", say: "Resume it." }] },
      "goals[0].unless[0].when",
      "no deploy wep",
    ],
  ])("name the mistake in %j", (goal, path, message) => {
    expect(run([], goal).warnings).toEqual([{ path, message: expect.stringContaining(message) }])
  })

  test("are not given for objects that appear later", () => {
    const goal = { expect: "pods('run=late').size() == 1 && get('Pod', 'late').spec.nodeName != ''" }
    expect(run([{ at: "1s", do: { kubectl: "run late --image=nginx" } }], goal).warnings).toEqual([])
  })
})

describe("the start of a scenario", () => {
  const started = (script: WrittenScript): HeadlessCluster => {
    const headless = cluster.fork()
    headless.sendToRunner({ type: "play/start", script, seed: 1 })
    headless.runUntil(() => headless.scenarioRun?.status !== "setting", seconds(200))
    return headless
  }

  test.each([
    ["elapsed >= duration('5s')", 5],
    ["false", 120],
  ])("waits for openWhen: %s", (openWhen, wait) => {
    const cluster = started({ openWhen })
    expect((cluster.now - (cluster.scenarioRun?.startedAt ?? 0)) / seconds(1)).toBeCloseTo(wait, 0)
  })

  test("opens at a pause, which would otherwise stop the clock behind the notice", () => {
    const cluster = started({ openWhen: "false", timeline: [{ name: "look", at: "3s", do: { pause: true } }] })
    expect(cluster.now - (cluster.scenarioRun?.startedAt ?? 0)).toBeLessThan(seconds(4))
  })

  test("starts each request stream after its Service's rules @medium", () => {
    const text = shop.replaceAll("web", "store")
    const cluster = started({
      manifests: [{ name: "store.yaml", text }],
      traffic: [
        { name: "many", to: "svc/store", rps: 20 },
        { name: "few", to: "svc/store", rps: 1 },
      ],
    })
    expect(cluster.reader.traffic).toMatchObject({ many: { failed: 0 }, few: { failed: 0 } })
  })
})

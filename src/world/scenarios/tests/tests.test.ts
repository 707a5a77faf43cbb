import { beforeAll, describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { openCluster } from "../../cluster/cluster.ts"
import { epochMicros } from "../../cluster/epoch.ts"
import { boot, type HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../cluster/topology.ts"
import { World } from "../../../core/sim/world.ts"
import { shop } from "../../../dev/testing/scenario-fixtures.ts"
import { validScript } from "../../../dev/testing/valid-script.ts"
import type { RunnerState } from "../run-state.ts"
import { readScenario } from "../script/scenario.ts"

const topology = readTopology({ profile: 3, nodes: 2 }) as Topology
let shopCluster: HeadlessCluster

beforeAll(() => {
  shopCluster = boot(topology)
  shopCluster.enter("kubectl apply -f -", shop)
  shopCluster.run(seconds(15))
})

function started(script: JsonObject, ...commands: readonly string[]): HeadlessCluster {
  const cluster = shopCluster.fork()
  for (const command of commands) expect(cluster.enter(command)).toBe("")
  cluster.sendToRunner({ type: "play/start", script: validScript(script) })
  cluster.run(seconds(1))
  return cluster
}

const goalOf = (cluster: HeadlessCluster) => cluster.scenarioRun?.goals[0]
const tested = (steps: readonly JsonObject[], ...commands: readonly string[]) =>
  goalOf(started({ goals: [{ name: "goal", test: steps }] }, ...commands))
const valueIn = (cluster: HeadlessCluster, expression: string): unknown => {
  const result = cluster.evaluate(expression)
  return "value" in result ? result.value : result.error
}
const withLiveness = (probe: string): string =>
  `kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: web, livenessProbe: ${probe}}]}}}' && kubectl rollout status deployment web`

describe("survives @slow", () => {
  const after = (survives: string, condition: string, ...commands: readonly string[]) =>
    goalOf(started({ goals: [{ name: "goal", expect: condition, test: [{ survives }] }] }, ...commands))
  const rolledOut = "workload('Deployment', 'web').rolledOut"

  test.each(["NewPods", "Reboot", "Time"])("a healthy cluster survives %s", (disruption) => {
    expect(after(disruption, rolledOut)?.state).toBe("passed")
  })

  test("new Pods reveal a deleted ConfigMap", () => {
    const change =
      "kubectl create configmap c --from-literal=A=b && kubectl set env deployment/web --from=configmap/c && kubectl rollout status deployment web && kubectl delete configmap c"
    expect(after("NewPods", "true", change)?.why).toBe(
      "Deployment default/web is not ready again after its Pods are replaced.",
    )
  })

  test("new Pods lose a label that was added by hand", () => {
    const goal = after("NewPods", "pods('a=b').size() > 0", "kubectl label pods -l app=web a=b")
    expect(goal?.why).toBe("This works only until the Pods are replaced.")
  })

  test("a reboot reveals a disabled kubelet", () => {
    const goal = after("Reboot", "true", "ssh node-2 systemctl disable kubelet")
    expect(goal?.why).toBe("Node node-2 is not ready again after the machines reboot.")
  })

  test("a node outside the goal's scope may fail", () => {
    const goals = [{ name: "goal", preserve: { scope: ["node-1"] }, test: [{ survives: "Reboot" }] }]
    expect(goalOf(started({ goals }, "ssh node-2 systemctl disable kubelet"))?.state).toBe("passed")
  })

  test("an earlier step does not get the feedback of a disruption", () => {
    const goal = tested([{ run: "false" }, { survives: "Time" }, { run: "true", say: "Later." }])
    expect(goal?.why).toBe("Later.")
  })

  test.each([
    ["/tmp/fix", "This works only until the machines reboot."],
    ["/root/fix", ""],
  ])("after a reboot, a file at %s gets the feedback %j", (path, why) => {
    expect(after("Reboot", `file('node/node-1', '${path}').exists`, `ssh node-1 touch ${path}`)?.why).toBe(why)
  })

  test("a cluster whose machines cannot reboot says so", () => {
    const cluster = boot(readTopology({ profile: 2, nodes: 1 }) as Topology)
    cluster.sendToRunner({ type: "play/start", script: { goals: [{ name: "goal", test: [{ survives: "Reboot" }] }] } })
    cluster.run(seconds(2))
    expect(goalOf(cluster)?.why).toContain("needs cluster profile 3")
  })

  test("a kubelet that is enabled again starts at the next boot", () => {
    const toggle = (verb: string): string => `ssh node-2 'systemctl ${verb} kubelet; reboot'; sleep 70`
    expect(valueIn(started({}, toggle("disable"), toggle("enable")), "node('node-2').ready")).toBe("True")
  })

  test("time reveals a liveness probe that starts late", () => {
    const goal = after("Time", rolledOut, withLiveness("{httpGet: {port: 81}, initialDelaySeconds: 90}"))
    expect(goal?.why).toBe("Deployment default/web does not keep running for the next few minutes.")
  })
})

describe("steps", () => {
  const hang = [
    {
      let: { victim: "workload('Deployment', 'web').pods[0].name" },
      fault: { kind: "ServerHang", target: { names: ["{{ victim }}"] } },
      expect: "pods().exists(p, p.name == victim && p.restarts > 0)",
      within: "45s",
      say: "Not restarted.",
    },
  ]
  test.each([
    ["{httpGet: {port: 80}}", "passed"],
    ["{exec: {command: [curl, -f, localhost]}}", "passed"],
    ["{tcpSocket: {port: 80}}", "open"],
    ['{exec: {command: ["true"]}}', "open"],
  ])("a hung server with the liveness probe %s leaves the goal %s @slow", (probe, state) => {
    expect(tested(hang, withLiveness(probe))).toMatchObject({ state, why: state === "open" ? "Not restarted." : "" })
  })

  test("a new Pod has the chosen namespace and labels, and runs commands @medium", () => {
    const policy = `echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]}}' > p.yaml; sed -i '1i ---' p.yaml; kubectl apply -f p.yaml`
    const steps = [
      { pod: { labels: { app: "web" } }, expect: "reaches('new', 'http://web') && endpoints('web').ready == 3" },
      { pod: { namespace: "other", labels: { app: "web" } }, expect: "!reaches('new', 'web.default')", say: "Open." },
      { pod: {}, run: "hostname", expect: "output.startsWith('orrery-test-')" },
    ]
    expect(tested(steps, policy, "kubectl config set-context --current --namespace=none")?.state).toBe("passed")
    expect(tested(steps)).toMatchObject({ state: "open", why: "Open.", evidence: "test[1]: false" })
  })

  test("commands use the original kubeconfig, and can read the learner's", () => {
    const steps = [
      { run: "kubectl config get-contexts mine", fails: true },
      { run: "kubectl --kubeconfig ~/.kube/config.learner config get-contexts mine" },
    ]
    expect(tested(steps, "kubectl config set-context mine")?.state).toBe("passed")
  })

  test("a check repeats a failed test, which can read the kubeconfig that the learner has exported since", () => {
    const steps = [{ run: "kubectl --kubeconfig ~/.kube/config.active config get-contexts mine" }]
    const cluster = started(
      { goals: [{ name: "goal", test: steps }] },
      "cp ~/.kube/config mine.conf && kubectl --kubeconfig mine.conf config set-context mine",
    )
    cluster.command("export KUBECONFIG=mine.conf", { shell: "learner" })
    cluster.run(seconds(4))
    expect(goalOf(cluster)?.state).toBe("open")
    cluster.sendToRunner({ type: "play/check", goal: "goal" })
    cluster.run(seconds(1))
    expect(goalOf(cluster)?.state).toBe("passed")
  })

  test("a Pod that cannot start is reported instead of the author's feedback", () => {
    const goal = tested([{ pod: { serviceAccount: "nobody" }, say: "Unrelated." }])
    expect(goal?.why).toMatch(/^A new Pod cannot start in the namespace default: .*"nobody" not found/)
  })

  test("commands run on the laptop or a node, and must succeed or fail as stated", () => {
    const goal = tested([
      { run: "hostname", node: "node-2", expect: "output.trim() == 'node-2'" },
      { run: "kubectl get deployment web -o yaml", expect: "yaml(output)[0].spec.replicas == 3" },
      { run: "kubectl get pod none", fails: true, expect: "output.contains('NotFound')" },
      { run: "echo no; exit 3" },
      { wait: "1s", say: "It printed {{ output.trim() }}." },
    ])
    expect(goal).toMatchObject({ why: "It printed no.", evidence: "test[3]: exit code 3: no" })
  })

  test("a test leaves no trace @medium", () => {
    const steps = [
      { traffic: { name: "test", to: "web", rps: 5 }, pod: { namespace: "other" } },
      { fault: { kind: "NodeCrash", target: { names: ["node-1"] } }, run: "touch trace; kubectl delete service web" },
      { expect: "traffic('test').failed > 0" },
    ]
    const cluster = started({ goals: [{ name: "goal", test: steps }] })
    expect(cluster.scenarioRun?.status).toBe("passed")
    cluster.run(minutes(1))
    const untouched = "exists('Service', 'web') && !exists('Namespace', 'other') && node('node-1').ready == 'True'"
    expect(valueIn(cluster, `${untouched} && !file('laptop', 'trace').exists`)).toBe(true)
    expect(cluster.flows).toEqual({})
  })

  test.each([
    [{ name: "a" }, "goals[0].expect: is missing"],
    [{ name: "a", mode: "Always", test: [{ wait: "1s" }] }, "goals[0].test: requires the mode Eventually or AtEnd"],
    [{ name: "a", test: [{ wait: "1s", within: "1s" }] }, "goals[0].test[0].within: requires expect"],
    [{ name: "a", test: [{ wait: "15m" }] }, "goals[0].test: must take less than 15m"],
    [{ name: "a", test: [{ say: "Hello" }] }, "goals[0].test[0]: needs one of"],
    [{ name: "a", expect: "output == ''", test: [{ run: "ls" }] }, "goals[0].expect: "],
  ])("%j is refused", (goal, message) => {
    const read = readScenario({ goals: [goal] })
    expect("problems" in read && `${read.problems[0]?.path}: ${read.problems[0]?.message}`).toContain(message)
  })
})

describe("goals", () => {
  const needsMap = [{ run: "kubectl get configmap fix", say: "No fix." }]

  test("a failed test is repeated after a change, and a replay in any slices gives the same history @medium", () => {
    const cluster = started({ goals: [{ name: "goal", within: "5m", test: needsMap }] })
    expect(goalOf(cluster)).toMatchObject({ state: "open", why: "No fix.", holdsSince: undefined })
    cluster.enter("kubectl create configmap fix")
    cluster.run(seconds(4))
    expect(goalOf(cluster)).toMatchObject({ state: "passed", why: "" })

    // A replay has the later input in its queue during the first test.
    const hashes = [Infinity, 7].map((slice) => {
      const world = new World(openCluster(topology, { epochMicros, shards: 1 }).setup)
      world.addInputs(cluster.recording.inputs)
      while (world.now < cluster.now) world.run(cluster.now, slice)
      const runner = world.kernels[0]?.inspect("director")[0] as RunnerState
      expect(runner.runState?.goals.get("goal")?.decidedAt).toBe(goalOf(cluster)?.decidedAt)
      return world.hash()
    })
    expect(hashes[0]).toBe(hashes[1])
  })

  test("a goal fails if its test still does at the deadline", () => {
    const cluster = started({ goals: [{ name: "goal", within: "5s", test: needsMap }] })
    cluster.run(seconds(5))
    expect(goalOf(cluster)).toMatchObject({ state: "failed", why: "No fix." })
  })

  test("AtEnd goals and the checks of tasks are tested at the end", () => {
    const goals = [
      { name: "last", mode: "AtEnd", test: needsMap },
      { name: "first", expect: "true" },
    ]
    expect(started({ goals }).scenarioRun).toMatchObject({ status: "failed", points: 1, why: "last" })

    const checks = [
      { text: "a", test: [{ run: "kubectl delete service web" }] },
      { text: "b", test: [{ run: "kubectl delete service web" }, ...needsMap] },
    ]
    const exam = started({ minutes: 5, tasks: [{ name: "task", title: "Task", text: "Do it.", checks }] })
    exam.sendToRunner({ type: "play/submit" })
    exam.run(seconds(34))
    expect(exam.scenarioRun?.taskList?.tasks[0]?.review?.checks).toMatchObject([
      { passed: true, why: "" },
      { passed: false, why: "No fix." },
    ])
  })
})

describe("functions @slow", () => {
  test("traffic over a window recovers after an outage", () => {
    const cluster = started({ traffic: [{ name: "users", to: "web", rps: 5 }] })
    cluster.enter("kubectl set selector service web app=none; sleep 5; kubectl set selector service web app=web")
    const success = "traffic('users', duration('10s')).success"
    expect(valueIn(cluster, success)).toBeLessThan(0.7)
    cluster.run(seconds(15))
    expect(valueIn(cluster, success)).toBe(1)
    expect(valueIn(cluster, "traffic('users').success")).toBeLessThan(0.9)
  })

  test("schedules are compared by their run times", () => {
    const like = (spec: string, schedule: string): unknown =>
      valueIn(shopCluster, `runsLike({'spec': {${spec}}}, '${schedule}')`)
    expect(like("'schedule': '45 4 */1 * *'", "45 4 * * *")).toBe(true)
    expect(like("'schedule': '@every 1m'", "* * * * *")).toBe(true)
    expect(like("'schedule': '* * * * 1-5'", "* * * * *")).toBe(false)
    expect(like("'schedule': '45 4 1-30 * *'", "45 4 * * *")).toBe(false)
    expect(like("'schedule': '45 4 * * *', 'timeZone': 'Asia/Tokyo'", "45 4 * * *")).toBe(false)
    expect(like("'schedule': '45 4 * * *', 'suspend': true", "45 4 * * *")).toBe(false)
    expect(valueIn(shopCluster, "nextRuns({'spec': {'schedule': '30 6 * * mon'}}, 1)")).toMatchObject([
      { time: "06:30", weekday: "Mon", gap: minutes(7 * 24 * 60) },
    ])
  })

  test("access to named objects, Pod Security, environments and workloads", () => {
    const cluster = shopCluster.fork()
    cluster.enter("kubectl create role r --verb=get --resource=secrets --resource-name=db")
    cluster.enter("kubectl create rolebinding r --role=r --user=jane; kubectl run stray --image=nginx -l app=web")
    const access =
      "[can('jane', 'get', 'secrets'), can('jane', 'get', 'secrets', 'default', 'db'), canAny('jane', 'list,get', 'secrets', '*')]"
    expect(valueIn(cluster, access)).toEqual([false, true, true])
    expect(valueIn(cluster, "violations(pods()[0].object, 'baseline')")).toEqual([])
    expect(valueIn(cluster, "violations(pods()[0].object, 'restricted')")).toContain("runAsNonRoot != true")
    expect(valueIn(cluster, "env('app=web').KUBERNETES_SERVICE_PORT")).toBe("443")
    const web = "[workload('Deployment', 'web')].map(w, [w.pods.size(), w.rolledOut])[0]"
    expect(valueIn(cluster, web)).toEqual([3, true])
    cluster.enter("kubectl set image deployment web web=nginx:none")
    expect(valueIn(cluster, "workload('Deployment', 'web').rolledOut")).toBe(false)
  })
})

test.each([
  ["clusterDomain", "open"],
  ["noSuchField", "passed"],
])("has() waits for a file: a step that expects no %s leaves the goal %s @slow", (field, state) => {
  const lacksField = `!has(yaml(file('node/node-1', '/var/lib/kubelet/config.yaml').text)[0].${field})`
  const cluster = started({ goals: [{ name: "goal", test: [{ expect: lacksField }] }] })
  cluster.run(seconds(2))
  expect(cluster.scenarioRun?.goals[0]?.state).toBe(state)
})

import { beforeAll, expect, test } from "vitest"
import { seconds } from "../core/base/time.ts"
import { boot, type HeadlessCluster } from "../world/cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../world/cluster/topology.ts"
import type { WrittenScript } from "../world/scenarios/script/written.ts"
import { goalFeedback } from "./diagnosis-text.ts"

let start: HeadlessCluster

beforeAll(() => {
  start = boot(readTopology({ profile: 4, nodes: 1 }) as Topology)
  start.enter(
    "kubectl create deployment web --image=orrery.dev/server:1 && kubectl create configmap old --from-literal=A=1",
  )
  start.enter("kubectl expose deployment web --port=80 --target-port=8080")
  start.enter("helm repo add demo https://charts.orrery.example")
  start.run(seconds(10))
})

function after(script: WrittenScript, commands: readonly string[]): HeadlessCluster {
  const cluster = start.fork()
  cluster.sendToRunner({ type: "play/start", script })
  cluster.run(seconds(3))
  for (const command of commands) cluster.enter(command)
  return cluster
}

const review = (...commands: readonly string[]): string =>
  goalFeedback(after({ goals: [{ name: "goal", expect: "false" }] }, commands), "goal").why

const patch = (spec: string) => `kubectl patch deployment web -p 'spec: {template: {spec: {${spec}}}}'`
const policy = (rule: string) =>
  `printf 'apiVersion: networking.k8s.io/v1\\nkind: NetworkPolicy\\nmetadata: {name: p}\\nspec: {ingress: [${rule}]}' | kubectl apply -f -`
const mount = (subPath: string) =>
  patch(
    `volumes: [{name: v, configMap: {name: old}}], containers: [{name: server, volumeMounts: [{name: v, mountPath: /a, subPath: ${subPath}}]}]`,
  )
const podAt = (path: string) => `kubectl run p --image=nginx --dry-run=client -o yaml | ssh node-1 'cat > ${path}'`
const editKubelet = "ssh node-1 'echo maxPods: 50 >> /var/lib/kubelet/config.yaml'"
const manifest = "kubectl create namespace a --dry-run=client -o yaml > a.yaml"
const nodeReader = "kubectl create clusterrole r --verb=get --resource=nodes"
const badRelease = "kubectl rollout status deployment web; kubectl set image deployment web '*=ngnix'; sleep 5"
const podOn = (label: string) =>
  `kubectl run p --image=nginx --overrides='{"spec":{"nodeSelector":{"${label}":"linux"}}}'`
const install = "helm install shop demo/nginx --set replicaCount=2"

/** What the review says, the mistake, and the same change done right. */
const cases: readonly (readonly [string, readonly string[], readonly string[]])[] = [
  [
    "printed an error",
    ["kubectl scale deployment wbe --replicas=2"],
    ["kubectl scale deployment web --replicas=2 && kubectl get deployment wbe"],
  ],
  [
    "Revision 1 worked",
    [badRelease, "kubectl rollout restart deployment web; sleep 5", "kubectl rollout undo deployment web; sleep 9"],
    [badRelease, "kubectl rollout undo deployment web"],
  ],
  ["requires the node label os", [podOn("os")], [podOn("kubernetes.io/os")]],
  ["not applied a.yaml", [manifest], [manifest, "kubectl apply -f a.yaml", "kubectl get ns a -o yaml > backup.yaml"]],
  ["has not been restarted", [editKubelet], [editKubelet, "ssh node-1 systemctl restart kubelet"]],
  ["does not read /root/p.yaml", [podAt("/root/p.yaml")], [podAt("/etc/kubernetes/manifests/p.yaml")]],
  [
    "also reads",
    ["ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.{yaml,bak}"],
    ["ssh control-plane cp /etc/kubernetes/manifests/kube-scheduler.yaml /root"],
  ],
  [
    "names the Role default/view",
    ["kubectl create rolebinding b --role=view --user=u"],
    ["kubectl create rolebinding b --clusterrole=view --user=u"],
  ],
  [
    "takes a ClusterRoleBinding",
    [nodeReader, "kubectl create rolebinding b --clusterrole=r --user=u"],
    [nodeReader, "kubectl create clusterrolebinding b --clusterrole=r --user=u"],
  ],
  [
    "refers to your new Secret s",
    ["kubectl create secret generic s --from-literal=B=1"],
    ["kubectl create secret generic s --from-literal=B=1", "kubectl set env deployment/web --from=secret/s"],
  ],
  ["declares the volume v", [patch("volumes: [{name: v, emptyDir: {}}]")], [mount("A")]],
  [
    "in separate items",
    [policy("{from: [{namespaceSelector: {}}, {podSelector: {matchLabels: {a: b}}}]}")],
    [policy("{from: [{namespaceSelector: {}, podSelector: {matchLabels: {a: b}}}]}")],
  ],
  ["a Service's port", [policy("{ports: [{port: 80}]}")], [policy("{ports: [{port: 8080}]}")]],
  [
    "full name",
    ["kubectl create service externalname a --external-name=web.default"],
    ["kubectl create service externalname a --external-name=example.com"],
  ],
  ["does not use these: replicas.", [`${install},replicas=2`], [`${install},resources.limits.cpu=1`]],
  [
    "defaults: replicaCount",
    [install, "helm upgrade shop demo/nginx --set service.port=81"],
    [install, "helm upgrade shop demo/nginx --reuse-values --set service.port=81"],
  ],
]

test.each(cases)('says "%s" of a mistake, and nothing of the right change @medium', (expected, wrong, right) => {
  expect(review(...wrong)).toContain(expected)
  expect(review(...right)).toBe("")
})

test("in a set of tasks, a check gets its own message and only its own task's review", () => {
  const unless = [{ when: "deployment('web').replicas == 1", say: "Still one." }]
  const tasks = ["default", "other"].map((name) => ({
    name,
    title: name,
    text: `Work in ${name}.`,
    checks: [{ text: "Done.", expect: "false", unless }],
  }))
  const cluster = after({ minutes: 5, tasks }, [patch("volumes: [{name: v, emptyDir: {}}]")])
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, seconds(60))
  expect(goalFeedback(cluster, "default-1").why).toContain("Still one. Deployment web declares the volume v")
  expect(goalFeedback(cluster, "other-1").why).toBe("Still one.")
})

test("tells a check that fails on a requirement of the whole task from one that fails by itself", () => {
  const guard = { expect: "deployment('web').replicas == 2", within: "0s", say: "Not two." }
  const checks = ["false", "true", "true"].map((condition) => ({ text: "Done.", expect: condition, test: [guard] }))
  const cluster = after({ minutes: 5, tasks: [{ name: "a", title: "A", text: "Work.", checks }] }, [])
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, seconds(60))
  expect(cluster.scenarioRun?.taskList?.tasks[0]?.review?.checks).toMatchObject([
    { isBlocked: false },
    { isBlocked: true, repeats: false },
    { repeats: true },
  ])
})

function submitted(checks: readonly object[], command: string): HeadlessCluster {
  const tasks = [{ name: "a", title: "A", text: "Work.", checks, preserve: {} }]
  const cluster = after({ minutes: 5, tasks } as WrittenScript, [command])
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.hasEnded, seconds(60))
  return cluster
}

const isReady = "node('node-1').ready == 'True'"
const reboot = { node: "node-1", run: "reboot", wait: "60s" }
const disableKubelet = "ssh node-1 systemctl disable kubelet"
const passedIn = ({ scenarioRun }: HeadlessCluster): readonly boolean[] =>
  scenarioRun?.goals.map(({ state }) => state === "passed") ?? []

test.each([
  [
    "has found the mistake in its test",
    { text: "Lasts.", points: 2, test: [reboot, { expect: isReady, within: "0s" }] },
    true,
  ],
  ["has an unrelated test", { text: "Job.", test: [{ run: "kubectl get job a" }] }, false],
  ["only uses the flag --restart", { text: "Pod.", test: [{ run: "kubectl run a --restart=Never" }] }, false],
  ["stopped before its reboot", { text: "Job.", test: [{ run: "kubectl get job a" }, reboot] }, false],
  ["names the same object", { text: "Cordoned.", points: 2, expect: "node('node-1').unschedulable" }, true],
  ["is about something else", { text: "Two.", points: 2, expect: "deployment('web').replicas == 2" }, false],
])("a violation after a failed check that %s", (_, failing, isSpared) => {
  const checks = [{ text: "Ready.", expect: isReady }, failing]
  expect(passedIn(submitted(checks, disableKubelet))).toEqual([isSpared, false])
})

test.each([
  ["an expected value that is withheld", { expect: isReady, within: "0s" }, "rebooted `node-1`. The readiness"],
  ["a later command", { run: "kubectl get job a" }, "rebooted `node-1` and then ran `kubectl get job a`. That failed"],
  ["only the author's words", { expect: "false", within: "0s", say: "No." }, "rebooted `node-1`."],
])("a review says that the test has rebooted a node, also with %s @medium", (_, step, expected) => {
  const cluster = submitted([{ text: "Lasts.", test: [reboot, step] }], disableKubelet)
  expect(goalFeedback(cluster, "a-1").why).toContain(`In a copy of the cluster, the check ${expected}`)
})

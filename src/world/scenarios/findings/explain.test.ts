import { beforeAll, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { shop } from "../../../dev/testing/scenario-fixtures.ts"
import { boot, type HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../cluster/topology.ts"

let shopCluster: HeadlessCluster

beforeAll(() => {
  shopCluster = boot(readTopology({ profile: 3, nodes: 1 }) as Topology)
  shopCluster.enter("kubectl apply -f -", shop)
  shopCluster.run(seconds(15))
})

function after(goal: JsonObject, command = "true"): HeadlessCluster {
  const cluster = shopCluster.fork()
  const script = {
    let: { web: "deployment('web')" },
    marks: ["done"],
    goals: [{ name: "goal", since: "done", ...goal }],
  }
  cluster.sendToRunner({ type: "play/start", script })
  expect(cluster.enter(command)).toBe("")
  cluster.sendToRunner({ type: "play/mark", name: "done" })
  cluster.run(seconds(4))
  return cluster
}

const feedback = (goal: JsonObject, command?: string): string => after(goal, command).feedbackOn("goal")

test.each([
  ["web.rolledOut && web.ready >= 5", "Deployment `web` has 3 replicas, but should have at least 5."],
  [
    "[web.object.spec].all(s, !(2 < s.replicas))",
    "In Deployment `web`, `spec.replicas` is 3, but should be at most 2.",
  ],
  [
    "web.containers.all(c, c.name != 'web' || amount(c.resources.limits.cpu) == amount('100m'))",
    "In container `web` of Deployment `web`, `resources.limits.cpu` is not set, but should be `100m`.",
  ],
  [
    "web.containers.exists(c, c.name == 'helper' && has(c.command))",
    "For one of the containers of Deployment `web`, the `name` should be `helper`. Found: `web`.",
  ],
  ["!exists('svc', 'web')", "Service `web` exists in the namespace `default`, but should not."],
  ["endpoints('web').ready == 4", "Service `web` has 3 ready endpoints, but should have 4. Its selector is `app=web`."],
  [
    "!reaches('app=web', 'web:80')",
    "A request from a Pod labelled `app=web` to `web:80` got through, but should fail.",
  ],
  ["file('laptop', 'note').text == 'a'", "The file `note` on the laptop does not exist."],
  [
    "can('jane', 'get,list', 'pods')",
    "The user `jane` is not allowed to get or list `pods` in the namespace `default`. No binding of its own gives it a permission there.",
  ],
  [
    "web.replicas * 2 == 8",
    "The desired number of replicas of Deployment `web` is 3, which the check does not accept.",
  ],
  [
    "web.containers[0].ports.filter(p, p.containerPort == 81) != []",
    "For one of the entries in `ports` of container `web` of Deployment `web`, the `containerPort` should be 81. Found: 80.",
  ],
  ["nodes().filter(n, n.unschedulable) != []", "Node `node-1` is not cordoned."],
  [
    "nodes().map(n, n.name) == ['node-2']",
    "Among the worker nodes, the check finds `node-1`, but should find exactly `node-2`.",
  ],
])("explains %s", (condition, expected) => {
  expect(feedback({ expect: condition })).toBe(expected)
})

test.each([
  "elapsed > duration('1h')",
  "events('Killing').size() > 0",
  "events('Killing').size() > 0 || has(web.podSpec.nodeName)",
  "web.object.metadata.managedFields.exists(m, m.manager == 'a')",
  "[1].map(x, x > 0, x) == []",
])("has nothing to tell a learner about %s", (condition) => {
  expect(feedback({ expect: condition })).toBe("")
})

test.each([
  ["create configmap settings -n kube-public", "ConfigMap `settings` is in the namespace `kube-public`."],
  ["create secret generic settings", "There is a Secret of that name, which is another kind."],
  ["create configmap setings", "There is one with a similar name, `setings`."],
])("notices the near miss %s", (command, nearMiss) => {
  expect(feedback({ expect: "has(get('ConfigMap', 'settings').data)" }, `kubectl ${command}`)).toBe(
    `There is no ConfigMap \`settings\` in the namespace \`default\`. ${nearMiss}`,
  )
})

test("does not blame the Pods that a stuck rollout has not replaced", () => {
  const condition = "web.rolledOut && web.pods.filter(p, p.ready).all(p, p.object.spec.containers[0].image != 'nginx')"
  const text = feedback({ expect: condition }, "kubectl set image deployment/web web=nginx:typo")
  expect(text).toContain("The rollout of Deployment `web` is not complete.")
  expect(text).not.toContain("`image`")
})

test("says that a Service with a wrong selector has no endpoints, and lists no addresses @medium", () => {
  const condition = "web.pods.filter(p, p.ip in endpoints('web').addresses).size() >= 3"
  expect(feedback({ expect: condition }, "kubectl set selector service web app=wbe")).toMatch(
    /^Service `web` has no ready endpoints\. Its selector is `app=wbe`, and the labels of Pod `web-\S+` are `app=web`\.$/,
  )
})

test("demands none of several alternatives", () => {
  const text = feedback({ expect: "web.replicas == 1 || web.podSpec.dnsPolicy == 'None'" })
  expect(text).toContain("`spec.template.spec.dnsPolicy` is `ClusterFirst`")
  expect(text).not.toContain("should")
})

test("does not give away the answer that belongs in a file", () => {
  expect(feedback({ expect: "file('laptop', 'answer').text.trim() == 'node-1'" }, "echo node-2 > answer")).toBe(
    "The file `answer` on the laptop says `node-2`, which the check does not accept.",
  )
})

test("adds what a test did in the copy to its author's message", () => {
  const step = { run: "kubectl delete service web", expect: "exists('Service', 'web')", within: "0s", say: "No." }
  expect(feedback({ test: [step] })).toBe(
    "No. In a copy of the cluster, the check ran `kubectl delete service web`. There is no Service `web` in the namespace `default`.",
  )
  expect(feedback({ test: [{ run: "kubectl get job a" }] })).toContain("That failed with `Error from server (NotFound)")
})

test("a failed goal keeps the finding of that moment", () => {
  const cluster = after({ mode: "Never", expect: "web.replicas > 2" })
  cluster.enter("kubectl scale deployment web --replicas=1")
  expect(cluster.feedbackOn("goal")).toContain("is 3, but should be at most 2.")
})

test("gives up on named values that stand for a huge condition @medium", () => {
  const doubling = Array.from({ length: 19 }, (_, i) => [`v${i + 1}`, `v${i} && v${i} && v${i}`] as const)
  expect(feedback({ let: { v0: "web.replicas == 1", ...Object.fromEntries(doubling) }, expect: "v19" })).toBe("")
})

test("blames no single position of a list that the check has put together", () => {
  const goal = { expect: "(get('Pod', 'p').spec.containers[0].command + ['x']).exists(word, word.contains('flag'))" }
  expect(feedback(goal, "kubectl run p --image=busybox:1.37 --command -- sleep 100")).not.toContain("command[0]")
})

import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { evidenceText, keyText } from "../../../dev/testing/path-evidence.ts"
import { objectWith } from "../../../dev/testing/stored-cluster.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { AuditEntry } from "../../../kubernetes/apiserver/audit.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import { shortUser } from "../../diagnosis/rules/access/role-evidence.ts"
import { budgetGate } from "./budget.ts"
import { unsentTrack } from "./connection.ts"
import { refusalEvidence } from "../../diagnosis/rules/access/refusal-evidence.ts"

/** `objects` are by their keys. */
const contextWith = (objects: Record<string, JsonObject>, machines: readonly object[] = []) =>
  ({
    machines,
    refusal: () => undefined,
    blockersOf: () => [],
    object: (key: string) => objects[key],
    list: (plural: string) =>
      Object.entries(objects).flatMap(([key, each]) => (key.startsWith(`${plural}/`) ? [each] : [])),
  }) as unknown as DiagnosisContext

const named = (kind: string, name: string, rest = "") => objectWith(kind, { name }, yamlObject(rest))

test.each([
  [
    'violates PodSecurity "restricted:latest": runAsNonRoot != true (pod or container "c" must set securityContext.runAsNonRoot=true), host namespaces (hostPID=true)',
    [
      "✗ runAsNonRoot (c): not-so | requires: true",
      "✗ host namespaces: hostPID=true | allows: no",
      "Pod web: spec.containers[c].securityContext.runAsNonRoot",
    ],
  ],
  [
    'violates PodSecurity "baseline:latest": privileged (container "c" must not set securityContext.privileged=true)',
    ["✗ privileged (c): true | forbids: true", "Pod web: spec.containers[c].securityContext.privileged"],
  ],
  [
    "exceeded quota: q, requested: cpu=500m,limits.memory=1Gi, used: cpu=800m,limits.memory=3Gi, limited: cpu=1,limits.memory=2Gi",
    [
      "✗ cpu: 500m | left-of: 200m",
      "✗ limits.memory: 1Gi | left-of: 0",
      "Pod web: spec.containers.resources.requests.cpu",
    ],
  ],
  [
    "exceeded quota: q, requested: pods=1, used: pods=2, limited: pods=2",
    ["✗ pods: 1 | left-of: 0", "ResourceQuota q: spec.hard[pods]"],
  ],
  [
    "failed quota: q: must specify limits.cpu for: a,b; memory for: b",
    [
      "✗ limits.cpu (a,b): not-set | spec.hard: limits.cpu",
      "✗ memory (b): not-set | spec.hard: memory",
      "Pod web: spec.containers[a].resources.limits.cpu",
    ],
  ],
  [
    "[minimum cpu usage per Container is 100m, but request is 50m, maximum memory usage per Pod is 1Gi.  No limit is specified]",
    [
      "✗ requests.cpu: 50m | min.cpu: 100m",
      "✗ limits.memory: not-set | max.memory: 1Gi",
      "Pod web: spec.containers.resources.requests.cpu",
    ],
  ],
  [
    'Pod "web" is invalid: spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1',
    ["✗ requests.cpu: 2 | default-limit: 1", "Pod web: spec.containers[0].resources.requests[cpu]"],
  ],
  [
    'serviceaccount "robot" not found',
    ["✗ serviceAccountName: robot | all-of: default", "Pod web: spec.serviceAccountName"],
  ],
  [
    "no PriorityClass with name high was found",
    ["✗ priorityClassName: high | all-of: none", "Pod web: spec.priorityClassName"],
  ],
  ['namespaces "shop" not found', ["✗ namespace: shop | all-of: none", "Pod web: metadata.namespace"]],
  ["ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no latest", ["✗ message: no latest"]],
  ['admission webhook "a.io" denied the request: no', ["✗ answers: no"]],
  [
    'failed calling webhook "a.io": timeout',
    ["✗ error: timeout", "MutatingWebhookConfiguration hook: webhooks[a.io].clientConfig"],
  ],
  [
    'Pod "web" is invalid: spec.nodeName: Invalid value: "b": field is immutable',
    ['✗ spec.nodeName: "b" | immutable: "a"', "Pod web: spec.nodeName"],
  ],
  [
    'Pod "web" is invalid: [spec.a: Required value, spec.b[0]: Unsupported value: "x": supported values: "y", "z"]',
    ["✗ spec.a: Required value", '✗ spec.b[0]: Unsupported value: "x": supported values: "y", "z"', "Pod web: spec.a"],
  ],
  [
    `Pod "web" is invalid: spec: Invalid value: {${"a".repeat(60)}}: wrong\nmore`,
    ["✗ spec: Invalid value: wrong", "Pod web: spec"],
  ],
  ['strict decoding error: unknown field "spec.x"', ["✗ spec.x: unknown field", "Pod web: spec.x"]],
  [
    "cannot unmarshal string into Go struct field PodSpec.spec.priority of type int32",
    ["✗ spec.priority: string, not int32", "Pod web: spec.priority"],
  ],
  ["something else", ["✗ error: something else"]],
])("a refusal's evidence is read from its message: %s", (message, expected) => {
  const ctx = contextWith({
    "pods/shop/web": named("Pod", "web", "spec: {nodeName: a}"),
    "limitranges/shop/r": named("LimitRange", "r", 'spec: {limits: [{default: {cpu: "1"}}]}'),
    "serviceaccounts/shop/default": named("ServiceAccount", "default"),
    "mutatingwebhookconfigurations/hook": named("MutatingWebhookConfiguration", "hook", "webhooks: [{name: a.io}]"),
  })
  const card = { kind: "Pod", name: "web" }
  const fieldAt = (path: string) => ({ ...card, namespace: "shop", path })
  expect(evidenceText(refusalEvidence(message, { card, namespace: "shop", fieldAt }, ctx))).toEqual(expected)
})

describe("a refused eviction", () => {
  const budget = (name: string, app: string, allowed = 0, limit = "minAvailable: 1") =>
    named(
      "PodDisruptionBudget",
      name,
      `spec: {selector: {matchLabels: {app: ${app}}}, ${limit}}, status: {disruptionsAllowed: ${allowed}}`,
    )

  test.each([
    [
      429,
      [budget("a", "db"), budget("b", "web")],
      ["✗ minAvailable: 1 | healthy: none-to-spare", "PodDisruptionBudget b: spec.minAvailable"],
    ],
    [
      429,
      [budget("a", "web", 0, "maxUnavailable: 0")],
      ["✗ maxUnavailable: 0 | healthy: none-to-spare", "PodDisruptionBudget a: spec.maxUnavailable"],
    ],
    [500, [budget("a", "web", 1), budget("b", "web")], ["✗ all-of: a, b", "PodDisruptionBudget a: spec.selector"]],
    [429, [budget("a", "web", 1)], []],
    [500, [budget("a", "web")], []],
  ])("with code %i shows the budgets that still refuse it: %#", (code, budgets, expected) => {
    const ctx = contextWith({
      "pods/shop/web": objectWith("Pod", { labels: { app: "web" } }, { spec: {}, status: {} }),
      ...Object.fromEntries(budgets.map((each, i) => [`poddisruptionbudgets/${i}`, each])),
    })
    const { evidence, sentences } = budgetGate({ namespace: "shop", name: "web", code } as AuditEntry, ctx)
    expect(evidenceText(evidence)).toEqual(expected)
    expect(sentences.map(keyText).includes("no-cause-now")).toBe(expected.length === 0)
  })
})

describe("a request that has reached no API server", () => {
  const objects = {
    "configmaps/kube-public/cluster-info": yamlObject('data: {kubeconfig: "server: https://lb:6443"}'),
    "nodes/cp": yamlObject(
      'metadata: {name: cp, labels: {node-role.kubernetes.io/control-plane: ""}}, status: {addresses: [{address: 10.0.0.1}]}',
    ),
    "nodes/worker": named("Node", "worker"),
  }
  const machine = (condition: string, server: object) => ({
    name: "cp",
    condition,
    processes: [{ name: "kube-apiserver", ...server }],
  })
  const running = machine("up", { condition: "running" })

  test.each([
    ["localhost:8080", "refused", running, ["refused", "no-kubeconfig", "✗ server: not-set | api-server-at: lb:6443"]],
    [
      "worker:6443",
      "timeout",
      running,
      ["no-answer", "no-connection", "✗ server: worker:6443 | api-server-at: lb:6443"],
    ],
    ["worker:6443", "tls", running, ["TLS", "no-connection", "✓ server: worker:6443", "✗ error: oops"]],
    ["10.0.0.1:6443", "timeout", running, ["no-answer", "no-connection", "✓ server: 10.0.0.1:6443", "✗ error: oops"]],
    ["cp:6443", "timeout", machine("down", { condition: "running" }), ["no-answer", "no-connection", "not/machine"]],
    [
      "lb:6443",
      "refused",
      machine("up", { condition: "ended", error: "bad flag" }),
      ["refused", "no-connection", "✗ state: process", "✗ last-log: bad flag"],
    ],
  ])("at %s, with the error %s: %#", (server, code, state, expected) => {
    const request = { id: "a", server, error: { code, message: "oops" } } as Parameters<typeof unsentTrack>[0]
    const [gate, ...later] = unsentTrack(request, contextWith(objects, [state])).gates
    expect([gate!.word!, ...gate!.sentences].map(keyText).concat(evidenceText(gate?.evidence))).toEqual(expected)
    expect(later.map(({ state: each }) => each)).toEqual(["unreached", "unreached", "unreached"])
  })
})

test("a ServiceAccount's user is shortened to its namespace and name", () => {
  expect(["system:serviceaccount:shop:ci", "system:node:a"].map(shortUser)).toEqual(["shop/ci", "system:node:a"])
})

// The words of causes on cards, from hand-built objects.
import { expect, test } from "vitest"
import { problemOnCard } from "../../dev/testing/card-problem.ts"
import { yamlObject } from "../../dev/testing/yaml-object.ts"

const entry = (plural: string, ...parts: string[]) =>
  [
    `${plural}/shop/web`,
    yamlObject("metadata: {name: web, namespace: shop, uid: web, labels: {app: web}}", ...parts),
  ] as const
const node = ["nodes/a", {}] as const
const onNode = (container = "") => `spec: {nodeName: a, containers: [{name: c, image: "nginx:x", ${container}}]}`

const unpack = 'rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:x": '
const resolve = `${unpack}failed to resolve reference "docker.io/library/nginx:x": `

test.each([
  [`${resolve}docker.io/library/nginx:x: not found`, "Image nginx:x not found"],
  [
    `Back-off pulling image "nginx:x": ErrImagePull: ${resolve}pull access denied`,
    "Image nginx:x is private or does not exist",
  ],
  [`${resolve}failed to do request: dial tcp 10.0.8.20:443: i/o timeout`, "Cannot reach the registry"],
  [`${unpack}no match for platform in manifest: not found`, "Cannot pull nginx:x"],
])("a card reduces the pull error %s to its cause", (message, words) => {
  const status = `status: {containerStatuses: [{name: c, state: {waiting: {reason: ErrImagePull, message: '${message}'}}}]}`
  expect(problemOnCard([entry("pods", onNode(), status), node])).toBe(words)
})

test.each([
  ["Unhealthy", 'exec: "curl": executable file not found in $PATH', 'Its probe runs "curl", which is not a program'],
  [
    "Unhealthy",
    'exec: "/check": stat /check: no such file or directory',
    'Its probe runs "/check", which is not a program',
  ],
  ["Unhealthy", 'exec: "/check": permission denied', undefined],
  ["Failed", 'exec: "curl": executable file not found in $PATH', undefined],
])("the Event %s, %j, gives the card %j", (reason, error, words) => {
  const pod = entry(
    "pods",
    onNode("readinessProbe: {}"),
    "status: {containerStatuses: [{name: c, state: {running: {}}}]}",
  )
  const eventOf = (uid: string) =>
    entry("events", `reason: ${reason}, message: 'Readiness probe errored: ${error}', involvedObject: {uid: ${uid}}`)
  expect(["web", "other"].map((uid) => problemOnCard([pod, node, eventOf(uid)]))).toEqual([words, undefined])
})

test("a card starts with the reason that ruled out most nodes", () => {
  const message =
    "0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 Insufficient cpu. preemption: 0/4 nodes are available."
  const status = `status: {conditions: [{type: PodScheduled, status: "False", message: "${message}"}]}`
  expect(problemOnCard([entry("pods", "spec: {containers: [{name: c}]}", status)])).toBe(
    "No node fits: 3 Insufficient cpu, 1 untolerated taint",
  )
})

test.each([
  ["exceeded quota: team, requested: pods=1, used: pods=2, limited: pods=2", "exceeded quota"],
  ['error looking up service account default/app: serviceaccount "app" not found', 'serviceaccount "app" not found'],
])("a card reduces the refusal %s to its cause", (refusal, cause) => {
  const condition = `{type: ReplicaFailure, status: "True", message: 'pods "web-x2k4q" is forbidden: ${refusal}'}`
  const replicaSet = entry("replicasets", `spec: {replicas: 1}, status: {conditions: [${condition}]}`)
  expect(problemOnCard([replicaSet])).toBe(`Cannot create Pods: ${cause}`)
})

test.each([
  ["off", "off"],
  ["unable to compute: a: no request of Pod b", "Cannot scale: no request"],
])("an autoscaler that reports %j says %j", (message, words) => {
  const status = `status: {conditions: [{type: ScalingActive, status: "False", message: "${message}"}]}`
  expect(problemOnCard([entry("horizontalpodautoscalers", status)])).toBe(words)
})

test("a RoleBinding names its missing role", () => {
  const binding = entry("rolebindings", "kind: RoleBinding, roleRef: {kind: Role, name: reader}")
  expect(problemOnCard([binding])).toBe('Role "reader" not found')
  expect(problemOnCard([binding, ["roles/shop/reader", {}]])).toBeUndefined()
})

test.each([
  ["ports: [{port: 1, targetPort: 81}]", [80, 443], "Sends to port 81, but its Pods listen on 80, 443"],
  ["ports: [{port: 1, targetPort: http}]", [80], "Its Pods have no port named http"],
  ["ports: [{port: 1, targetPort: 81}, {port: 2, targetPort: 80}]", [80], undefined],
  ["ports: [{port: 1, targetPort: 81}]", [], undefined],
  ["ports: [{port: 1, targetPort: 81}], clusterIP: None", [80], undefined],
])("a Service with %s, whose Pod listens on %j", (spec, listening, words) => {
  const service = entry("services", `spec: {selector: {app: web}, ${spec}}`)
  const problemIf = (isReady: string) =>
    problemOnCard(
      [service, entry("pods", onNode(), `status: {conditions: [{type: Ready, status: "${isReady}"}]}`), node],
      {
        listeningPorts: () => listening,
        loopbackPorts: () => [],
      },
    )
  expect([problemIf("True"), problemIf("False")]).toEqual([words, undefined])
})

import { readFileSync } from "node:fs"
import { beforeAll, describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { validScript } from "../../../dev/testing/valid-script.ts"
import { boot, type HeadlessCluster } from "../../cluster/headless-cluster.ts"
import { defaultTopology } from "../../cluster/topology.ts"
import { readScenario } from "../script/scenario.ts"

const votingApp = {
  name: "voting-app.yaml",
  text: readFileSync(new URL("../fixtures/voting-app.yaml", import.meta.url), "utf8"),
}
const voters = { name: "voters", to: "svc/vote", rps: 2, body: "vote=a" }

let booted: HeadlessCluster
beforeAll(() => {
  booted = boot(defaultTopology)
})

function start(script: JsonObject): HeadlessCluster {
  const cluster = booted.fork()
  cluster.sendToRunner({ type: "play/start", script: validScript(script), seed: 1 })
  cluster.runUntil(() => cluster.scenarioRun?.status === "playing", minutes(3), seconds(1))
  return cluster
}

test.each([
  [{ ...voters, method: "GET" }, "requires the method POST, PUT or PATCH"],
  [{ name: "voters", rps: 2, body: "vote=b" }, "cannot change in running traffic: set it together with to"],
])("the body of %j is refused", (traffic, message) => {
  expect(readScenario({ timeline: [{ name: "vote", at: "0s", do: { traffic } }] })).toEqual({
    problems: [{ path: "timeline[0].do.traffic.body", message }],
  })
})

describe("the voting app @medium", () => {
  test("loses votes, but no page views, while Redis is down", () => {
    const cluster = start({ manifests: [votingApp], traffic: [voters, { name: "readers", to: "svc/vote", rps: 2 }] })
    cluster.run(seconds(15))
    expect(cluster.flows["voters"]?.failed).toBe(0)
    expect(cluster.enter("kubectl logs deployment/worker | grep \"Processing vote for 'a'\"")).toBe("")
    cluster.enter("kubectl scale deployment/redis --replicas=0")
    cluster.run(seconds(15))
    expect(cluster.flows["voters"]?.failed).toBeGreaterThan(10)
    expect(cluster.flows["readers"]?.failed).toBe(0)
  })

  test.each([
    ["passed", [{ name: "fix", at: "15s", do: { kubectl: "scale deployment/redis --replicas=1" } }]],
    ["failed", []],
  ])("has the goal that users can vote, which ends as %s", (status, solution) => {
    const expression = "traffic('voters', duration('5s')).success == 1.0"
    const cluster = start({
      manifests: [votingApp],
      traffic: [voters],
      timeline: [{ name: "outage", at: "0s", do: { kubectl: "scale deployment/redis --replicas=0" } }, ...solution],
      goals: [{ name: "users-can-vote", since: "outage", within: "40s", stable: "5s", expect: expression }],
    })
    cluster.runUntil(() => cluster.hasEnded, minutes(2), seconds(1))
    expect(cluster.scenarioRun?.status).toBe(status)
  })
})

const server = `require("http").createServer((request, response) => {
  let body = ""
  request.on("data", (part) => (body += part))
  request.on("end", () => {
    console.log(request.method, request.url, request.headers["content-type"], body)
    response.end()
  })
}).listen(80)`
const echo = `
apiVersion: v1
kind: Pod
metadata: {name: echo, labels: {app: echo}}
spec: {containers: [{name: echo, image: "node:22-alpine", command: [node, -e, ${JSON.stringify(server)}]}]}
---
{apiVersion: v1, kind: Service, metadata: {name: echo}, spec: {selector: {app: echo}, ports: [{port: 80}]}}
---`
const ingress = `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: front}
spec:
  ingressClassName: nginx
  rules: [{http: {paths: [{path: /items, pathType: Prefix, backend: {service: {name: echo, port: {number: 80}}}}]}}]`
const gateway = `
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: front}
spec: {gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: front}
spec:
  parentRefs: [{name: front}]
  rules: [{matches: [{method: PUT, path: {value: /items}}], backendRefs: [{name: echo, port: 80}]}]`
const nginx = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: front}, data: {default.conf: "server { location / { proxy_pass http://echo; } }"}}
---
apiVersion: v1
kind: Pod
metadata: {name: front, labels: {app: front}}
spec:
  volumes: [{name: config, configMap: {name: front}}]
  containers: [{name: nginx, image: "nginx:1.27", volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]}]
---
{apiVersion: v1, kind: Service, metadata: {name: front}, spec: {selector: {app: front}, ports: [{port: 80}]}}`

test.each([
  [
    { to: "ingress/front", body: "a=1" },
    ["ingress-nginx"],
    ingress,
    "POST /items application/x-www-form-urlencoded a=1",
  ],
  [{ to: "gateway/front", method: "PUT", body: "[1]" }, ["gateway"], gateway, "PUT /items application/json [1]"],
  [{ to: "svc/front", method: "PATCH", body: "{}" }, [], nginx, "PATCH / application/json {}"],
])("%j reaches the Pod behind the proxy @medium", (flow, addons, front, line) => {
  const manifests = [{ name: "echo.yaml", text: echo + front }]
  const cluster = start({ addons, manifests, traffic: [{ name: "users", rps: 1, ...flow }] })
  expect(cluster.enter(`kubectl logs echo | grep -xF '${line}'`)).toBe("")
})

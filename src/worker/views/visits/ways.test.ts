import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { ObjectIndex } from "../graph/object-index.ts"
import { AddressBook } from "./address-book.ts"
import { backendWith } from "./proxies.ts"
import { sourcesIn, type TerminalRequests } from "./sources.ts"
import { wayTo } from "./ways.ts"

const backend = (name: string) => `{backend: {service: {name: ${name}}}}`
const objects = {
  "nodes/a": "",
  "nodes/b": "",
  "ingressclasses/nginx": "",
  "pods/shop/web": "metadata: {labels: {app: web}}, spec: {containers: []}, status: {podIP: 10.244.0.1}",
  "pods/shop/done": "spec: {containers: []}, status: {podIP: 10.244.0.1, phase: Succeeded}",
  "pods/shop/proxy":
    "metadata: {labels: {app: proxy}}, spec: {nodeName: a, containers: [{image: ingress-nginx/controller, ports: [{hostPort: 80}]}]}, status: {}",
  "services/shop/web":
    "spec: {type: LoadBalancer, clusterIP: 10.96.0.1, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}, status: {loadBalancer: {ingress: [{ip: 1.1.1.1}]}}",
  "services/shop/twin": "spec: {selector: {app: web}}",
  "services/shop/proxy":
    "spec: {type: LoadBalancer, selector: {app: proxy}}, status: {loadBalancer: {ingress: [{ip: 2.2.2.2}]}}",
  "ingresses/shop/in": `kind: Ingress, spec: {ingressClassName: nginx, rules: [{host: shop.test, http: {paths: [${backend("web")}, ${backend("proxy")}]}}]}`,
  "ingresses/shop/unserved": `kind: Ingress, spec: {ingressClassName: alb, rules: [{http: {paths: [${backend("web")}, ${backend("twin")}]}}]}`,
}

const all = new Map(
  Object.entries(objects).map(([key, text]) => [
    key,
    yamlObject(`metadata: {name: ${key.split("/").at(-1)}, namespace: shop}`, text),
  ]),
)
const pods = [...all].flatMap(([key, each]) => (key.startsWith("pods/") ? [each] : []))
const index = { all, pods, podsIn: () => pods, ancestry: () => [] } as unknown as ObjectIndex
const hosts = ["a", "b", "unregistered"].map((name, i) => ({
  actors: [],
  spec: { name, facts: { role: "worker", address: `10.0.0.${i + 1}` } },
}))
const kernel = { hosts, now: seconds(100), inspect: () => [], owns: () => true } as unknown as Kernel
const book = new AddressBook(kernel, index)
const [balancer, service] = ["balancer:services/shop/web", "services/shop/web"]

test.each([
  ["10.244.0.1", 80, "", [], [["pods/shop/web"]]],
  ["10.96.0.1", 80, "", [], [[service]]],
  ["10.96.0.2", 80, "", [], []],
  ["10.0.0.2", 30_080, "", [], [["port:b:30080"], [service]]],
  ["10.0.0.2", 80, "shop.test", [], [["b"]]],
  ["10.0.0.1", 80, "shop.test", [], [["ingresses/shop/in"]]],
  ["10.0.0.1", 81, "shop.test", [], [["a"]]],
  ["1.1.1.1", 80, "", [], [[balancer], ["port:a:30080", "port:b:30080"], [service]]],
  ["1.1.1.1", 80, "", ["a"], [[balancer], ["port:b:30080"], [service]]],
  ["1.1.1.1", 80, "", ["a", "b"], [[balancer]]],
  ["1.1.1.1", 81, "", [], [[balancer]]],
  ["2.2.2.2", 80, "shop.test", [], [["balancer:services/shop/proxy"], ["ingresses/shop/in"]]],
  ["2.2.2.2", 80, "other.test", [], [["balancer:services/shop/proxy"]]],
])("the way to %s:%i for the host %j, with the unhealthy nodes %j", (address, port, host, unhealthy, stages) => {
  expect(wayTo(book, { addresses: [address], port, host }, () => unhealthy).stages).toEqual(stages)
})

test("a proxy's request is drawn through a Service only if no other of the route has the Pod", () => {
  expect(["in", "unserved"].map((name) => backendWith(book, `ingresses/shop/${name}`, "pods/shop/web"))).toEqual([
    service,
    undefined,
  ])
})

test.each([
  [80, false, 0, "web", "none"],
  [443, false, 1, "web", "earlier"],
  [8_080, true, 1, "web:8080", "most"],
])("the terminal's requests to port %i are lost as its latest one was", (port, hasFailed, lost, target, expected) => {
  const requests: TerminalRequests = {
    destination: { addresses: [], host: "web", port },
    tally: { served: 9, lost },
    hasFailed,
    lastSentAt: seconds(1),
  }
  expect(sourcesIn({ kernel, book: () => book, unhealthy: () => [] }, requests)).toMatchObject([
    { id: "terminal", target, lost: expected },
  ])
})

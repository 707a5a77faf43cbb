// Breaks one link of a working application, and compares the path of a request with what its client has seen.
import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { sampleCases } from "../../dev/testing/sample-cases.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { pathText } from "../../messages/path-text.ts"
import { Picker } from "../../teaching/practice/picker.ts"
import { seed } from "../../tooling/test-tiers.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { outcomeOf, pathOfCommand } from "../fixtures/paths.ts"

openCatalogue()

const picker = new Picker(seed, "broken link")
const [name = "", other = ""] = picker.shuffled(["shop", "cart", "search", "billing"])
const [port = 0, ...otherPorts] = picker.shuffled([80, 81, 3000, 8443])
// ingress-nginx also accepts the Service's target port.
const wrongPort = otherPorts.find((each) => each !== 80) ?? 0
const namespace = picker.shuffled(["default", "team"])[0] ?? ""

/** Each value is one end of a link. */
const working = {
  host: name,
  calledPort: port,
  selector: name,
  targetPort: 80 as number | string,
  image: "nginx:1.27",
  probePath: "/",
  key: "mode",
  cpu: "100m",
  replicas: 2,
  allowed: "client",
  allowedPort: 80,
  path: "/",
  ingressClass: "nginx",
  ingressHost: `${name}.example`,
  backend: name,
  backendPort: port,
}
type Links = typeof working

function manifest(links: Links) {
  const labels = { app: name }
  const container = {
    name: "web",
    image: links.image,
    ports: [{ name: "http", containerPort: 80 }],
    env: [{ name: "MODE", valueFrom: { configMapKeyRef: { name: "settings", key: links.key } } }],
    resources: { requests: { cpu: links.cpu } },
    readinessProbe: { httpGet: { path: links.probePath, port: 80 }, periodSeconds: 2 },
  }
  const from = [{ podSelector: { matchLabels: { app: links.allowed } } }, { ipBlock: { cidr: "10.0.0.0/16" } }]
  const backend = { service: { name: links.backend, port: { number: links.backendPort } } }
  const specs = [
    [
      "apps/v1",
      "Deployment",
      {
        replicas: links.replicas,
        strategy: { type: "Recreate" },
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [container] } },
      },
    ],
    ["v1", "Service", { selector: { app: links.selector }, ports: [{ port, targetPort: links.targetPort }] }],
    [
      "networking.k8s.io/v1",
      "NetworkPolicy",
      { podSelector: { matchLabels: labels }, ingress: [{ from, ports: [{ port: links.allowedPort }] }] },
    ],
    [
      "networking.k8s.io/v1",
      "Ingress",
      {
        ingressClassName: links.ingressClass,
        rules: [{ host: links.ingressHost, http: { paths: [{ path: "/", pathType: "Prefix", backend }] } }],
      },
    ],
  ] as const
  return specs
    .map(([apiVersion, kind, spec]) => JSON.stringify({ apiVersion, kind, metadata: { name, namespace }, spec }))
    .join("\n")
}

function apply(cluster: HeadlessCluster, links: Links) {
  expect(cluster.command("kubectl apply -f -", { stdin: manifest(links) }).problem).toBe("")
  cluster.run(seconds(40))
}

const base = boot(defaultTopology)
base.command(`kubectl apply -f /opt/addons/ingress-nginx.yaml`)
base.command(
  `kubectl create namespace ${namespace}; kubectl -n ${namespace} create configmap settings --from-literal=mode=a`,
)
base.command(
  `kubectl -n ${namespace} run client --labels=app=client --image=curlimages/curl:8.10.1 --command -- sleep infinity`,
)
base.run(seconds(40))
apply(base, working)

const clients = {
  "a Pod": ({ host, calledPort, path }: Links) =>
    `kubectl -n ${namespace} exec client -- curl -fsS -m 3 ${host}:${calledPort}${path}`,
  "the Ingress": ({ path }: Links) => `curl -fsS -m 20 -H 'Host: ${name}.example' node-1${path}`,
}
type Client = keyof typeof clients

const template = `Deployment ${name}, spec.template.spec.containers[web]`
const rule = `Ingress ${name}, spec.rules[0]`
/** `only` is the client whose way has the link. The other one must not notice. */
const breaks: readonly { change: Partial<Links>; stop: string; only?: Client }[] = [
  { change: { host: other }, stop: "name", only: "a Pod" },
  { change: { calledPort: wrongPort }, stop: `service: Service ${name}, spec.ports[0].port`, only: "a Pod" },
  { change: { selector: `${name}s` }, stop: `pods: Service ${name}, spec.selector[app]` },
  { change: { targetPort: "web" }, stop: `port: Service ${name}, spec.ports[0].targetPort` },
  { change: { targetPort: 8080, allowedPort: 8080 }, stop: `port: Service ${name}, spec.ports[0].targetPort` },
  { change: { image: "nginx:1.72" }, stop: `pods: ${template}.image` },
  { change: { probePath: "/healthz" }, stop: `pods: ${template}.readinessProbe.httpGet.path` },
  { change: { key: "MODE" }, stop: `pods: ${template}.env[MODE].valueFrom.configMapKeyRef.key` },
  { change: { cpu: "64" }, stop: `pods: ${template}.resources.requests[cpu]` },
  { change: { replicas: 0 }, stop: `pods: Deployment ${name}, spec.replicas` },
  { change: { allowed: other }, stop: `policy: NetworkPolicy ${name}, spec.ingress[0].from`, only: "a Pod" },
  { change: { allowedPort: 8080 }, stop: `policy: NetworkPolicy ${name}, spec.ingress[0].ports` },
  { change: { path: "/missing" }, stop: "response" },
  { change: { ingressClass: "traefik" }, stop: `route: Ingress ${name}, spec.ingressClassName`, only: "the Ingress" },
  { change: { ingressHost: `${other}.example` }, stop: `route: ${rule}.host`, only: "the Ingress" },
  { change: { backend: other }, stop: `service: ${rule}.http.paths[0].backend.service.name`, only: "the Ingress" },
  {
    change: { backendPort: wrongPort },
    stop: `service: ${rule}.http.paths[0].backend.service.port`,
    only: "the Ingress",
  },
]

function send(cluster: HeadlessCluster, client: Client, links: Links) {
  let problem = ""
  const path = pathOfCommand(cluster, () => (problem = cluster.command(clients[client](links)).problem))
  const text = path ? pathText(path) : ""
  expect(text, "every word is in the catalogue").not.toMatch(/path[/>]|not\/|cause\/|undefined/)
  expect(outcomeOf(path) === "complete", text).toBe(problem === "")
  return outcomeOf(path)
}

function expectStopAndRepair({ change, stop, only }: (typeof breaks)[number]) {
  const [cluster, links] = [base.fork(), { ...working, ...change }]
  apply(cluster, links)
  for (const client of Object.keys(clients) as Client[])
    expect(send(cluster, client, links), client).toBe((only ?? client) === client ? `stopped at ${stop}` : "complete")
  apply(cluster, working)
  expect(send(cluster, only ?? "a Pod", working)).toBe("complete")
}

describe("a request stops at the broken link, and goes on after the repair", () => {
  test.each(sampleCases(breaks, 4))("$change", expectStopAndRepair)
  test.each(breaks)("$change @slow", expectStopAndRepair)
})

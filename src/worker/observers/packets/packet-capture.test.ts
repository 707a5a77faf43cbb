import { describe, expect, it } from "vitest"
import type { RequestPath } from "../../protocol/request-path.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { actorId, type ActorId, type HostId } from "../../../core/sim/types.ts"
import { Laptop } from "../../../dev/testing/laptop.ts"
import { PacketCapture } from "./packet-capture.ts"

const manifests = `
{apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {nodeName: node-1, containers: [{name: sh, image: "busybox:1.36", command: [sleep, "36000"]}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  nodeName: node-2
  containers:
  - {name: server, image: "orrery.dev/server:1", readinessProbe: {httpGet: {path: /, port: 8080}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, targetPort: 8080, nodePort: 30080}]}}
`

const ingress = `
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}
---
{apiVersion: v1, kind: Pod, metadata: {name: proxy}, spec: {nodeName: node-1, hostNetwork: true, containers: [{name: controller, image: "registry.k8s.io/ingress-nginx/controller:v1.12.1"}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: nginx
  rules: [{host: shop.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
`

const gateway = `
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: public}, spec: {gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec: {parentRefs: [{name: public}], rules: [{matches: [{path: {value: /cart}}], backendRefs: [{name: web, port: 80}]}]}
`

function webCluster(isCaptured = true): {
  laptop: Laptop
  capture: PacketCapture
  trace: (line: string) => RequestPath
} {
  const laptop = new Laptop({ nodes: 2 })
  laptop.run(40)
  const kernel = laptop.world.kernels[0] as Kernel
  const capture = new PacketCapture(kernel)
  capture.capturesAll = true
  if (!isCaptured) kernel.tap = undefined
  laptop.exec("kubectl apply -f -", 30, manifests)
  const trace = (line: string): RequestPath => {
    laptop.exec(line, 4)
    return capture.commands.at(-1)?.path as RequestPath
  }
  return { laptop, capture, trace }
}

const fromClient = (url: string): string => `kubectl exec client -- wget -qO- -T 2 ${url}`
const outline = ({ hops, connections }: RequestPath, connection = connections.length - 1): string =>
  hops.flatMap((hop) => (hop.connection === connection ? `${hop.kind}@${hop.place.host}` : [])).join(" ")
const lastHop = ({ hops }: RequestPath): RequestPath["hops"][number] | undefined => hops.at(-1)

describe("the path of a request", () => {
  it("leads through DNS and a Service to another node and back, by the node's real rules and routes @medium", () => {
    const { laptop, trace } = webCluster()
    const path = trace(fromClient("web"))
    expect(path).toMatchObject({ title: "GET web/", client: "client", outcome: "succeeded", result: "200" })
    expect(path.connections.map(({ kind }) => kind)).toEqual(["dns", "request"])
    expect(outline(path)).toBe(
      "send@node-1 vethOut@node-1 bridgeOut@node-1 dnat@node-1 routeVia@node-1 link@node-2 bridgeIn@node-2 " +
        "vethIn@node-2 socket@node-2 respond@node-2 link@node-1 unnat@node-1 receive@node-1",
    )
    const printed = laptop.exec("iptables-save; ip route", 1, undefined, "node-1")
    const rules = path.hops.filter(({ place }) => place.host === "node-1").flatMap((hop) => hop.rules)
    expect(rules.length).toBeGreaterThan(8)
    for (const rule of rules) expect(printed).toContain(rule)
    const [serviceIp, podIp] = ["service web -o jsonpath={.spec.clusterIP}", "pod web -o jsonpath={.status.podIP}"].map(
      (what) => laptop.exec(`kubectl get ${what}`, 1).replace("[0]", ""),
    )
    expect(path.hops.findLast(({ kind }) => kind === "dnat")).toMatchObject({
      before: { destination: `${serviceIp}:80` },
      after: { destination: `${podIp}:8080` },
    })
    expect(lastHop(path)?.after.source).toBe(`${serviceIp}:80`)
  })

  it("shows the masquerading of a node port, and its reversal @medium", () => {
    const path = webCluster().trace("curl -s node-1:30080")
    expect(outline(path)).toMatch(
      /^send@laptop link@node-1 dnat@node-1 routeVia@node-1 masquerade@node-1 link@node-2 .* unnat@node-1 link@laptop receive@laptop$/,
    )
    expect(lastHop(path)?.after.destination).toBe(path.hops.find(({ kind }) => kind === "send")?.before.source)
  })

  it("stops at the hop that failed @medium", () => {
    const { laptop, trace } = webCluster()
    const failure = (url: string): unknown => lastHop(trace(fromClient(url)))
    expect(failure("10.244.1.200")).toMatchObject({ kind: "unreachable", failed: true })
    expect(failure("web:81")).toMatchObject({ kind: "noRoute", place: { host: "node-1" } })
    laptop.exec(
      `kubectl patch service web --type json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":81}]'`,
    )
    expect(failure("web")).toMatchObject({ kind: "noSocket", place: { name: "web" } })
    laptop.exec("kubectl label pod web app=other --overwrite")
    expect(failure("web")).toMatchObject({ kind: "rejected", rules: [expect.stringContaining("has no endpoints")] })
    laptop.machine("node-2", { type: "host/crash" })
    expect(failure("10.244.2.2")).toMatchObject({ kind: "hostDown", place: { host: "node-2" } })
  })

  it("lists each search domain of a name that does not exist @medium", () => {
    const path = webCluster().trace(fromClient("nowhere"))
    expect(path).toMatchObject({ outcome: "failed", result: "NXDOMAIN" })
    expect(path.connections.map(({ title }) => title)).toEqual(
      expect.arrayContaining(["DNS A and AAAA nowhere.svc.cluster.local", "DNS A and AAAA nowhere"]),
    )
  })

  it("names the NetworkPolicy that drops or allows it @medium", () => {
    const { laptop, trace } = webCluster()
    const apply = (name: string, rules: string): string =>
      laptop.exec(
        "kubectl apply -f -",
        5,
        `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: {podSelector: {}, ingress: ${rules}}}`,
      )
    apply("deny", "[]")
    const dropped = trace(fromClient("web"))
    expect(outline(dropped)).toMatch(
      /^send@node-1 vethOut@node-1 bridgeOut@node-1 dnat@node-1 routeVia@node-1 link@node-2 noDnat@node-2 routeLocal@node-2 denied@node-2$/,
    )
    expect(lastHop(dropped)?.rules).toEqual(["NetworkPolicy deny"])
    expect(dropped.connections.at(-1)?.attempts).toBe(2)
    apply("allow", "[{}]")
    const allowed = trace(fromClient("web"))
    expect(allowed.result).toBe("200")
    expect(allowed.hops.filter(({ kind }) => kind === "allowed").map(({ rules }) => rules)).toEqual([
      ["NetworkPolicy allow"],
    ])
  })

  it("follows an Ingress controller to its backend @medium", () => {
    const { laptop, trace } = webCluster()
    laptop.exec("kubectl apply -f -", 60, ingress)
    const path = trace("curl -s -H 'Host: shop.example' node-1")
    expect(path.result).toBe("200")
    expect(path.connections.at(-1)?.kind).toBe("upstream")
    expect(path.hops.find(({ kind }) => kind === "proxyRule")?.rules).toEqual([
      "host: shop.example, path: / (Prefix) → Service web:80",
    ])
    expect(lastHop(path)).toMatchObject({ kind: "receive", place: { host: "laptop" } })
    expect(outline(trace("curl -s node-1"))).toContain("proxyNoRule@node-1 respond@node-1")
  })

  it("follows a cloud load balancer and a Gateway's route @medium", () => {
    const { laptop, trace } = webCluster()
    laptop.exec("kubectl apply -f /opt/addons/gateway.yaml", 30)
    laptop.exec("kubectl apply -f -", 60, gateway)
    const path = trace("curl -s $(kubectl get gateway public -o jsonpath='{.status.addresses[0].value}')/cart")
    expect(outline(path, 0)).toMatch(
      /^send@laptop link@cloud balancer@cloud .* proxyRule@\S+ respond.* unnat@cloud link@laptop receive@laptop$/,
    )
    expect(path.hops.find(({ kind }) => kind === "proxyRule")).toMatchObject({
      about: { kind: "HTTPRoute", object: "default/shop" },
      rules: [expect.stringContaining("/cart")],
    })
    expect(outline(path)).toContain("socket@node-2")
  })

  it("is recorded for a sample of the users' requests, also on open connections @medium", () => {
    const { laptop, capture } = webCluster()
    const users = laptop.world.kernels[0]?.hosts
      .flatMap(({ actors }) => actors)
      .find((actor) => actor?.program === "traffic")
    const flow = {
      id: "shop",
      target: "node-1:30080",
      from: "outside",
      rate: 100,
      method: "HEAD",
      path: "/",
      timeoutMillis: 1_000,
      keepAlive: true,
    } as const
    laptop.world.input(users?.id as ActorId, { type: "traffic/start", ...flow })
    laptop.run(2)
    const paths = capture.requests.filter(({ origin }) => origin === "user").map(({ path }) => path)
    expect(paths.length).toBeLessThanOrEqual(11)
    expect(capture.requests.find(({ origin }) => origin === "user")?.summary.title).toMatch(/^HEAD /)
    expect(outline(paths[0] as RequestPath)).toMatch(/^send@users link@node-1 dnat.* receive@users$/)
    expect(outline(paths[5] as RequestPath)).toMatch(/^sendReused@users link@node-1 link@node-2 .* receive@users$/)
  })

  it("ends a routing loop @medium", () => {
    const { laptop, trace } = webCluster()
    for (const [host, other] of [
      ["node-1", "node-2"],
      ["node-2", "node-1"],
    ]) {
      const via = laptop
        .exec(`kubectl get node ${other} -o jsonpath={.status.addresses[0].address}`, 1)
        .replace("[0]", "")
      laptop.exec(`ip route add 10.9.9.0/24 via ${via}`, 1, undefined, host)
    }
    expect(lastHop(trace(fromClient("10.9.9.9")))?.kind).toBe("loop")
  })

  it("is recorded for the kubelet's probes", () => {
    const probe = webCluster().capture.requests.findLast(
      ({ origin, summary }) => origin === "probe" && summary.title.endsWith(":8080/"),
    )
    expect(outline(probe?.path as RequestPath)).toBe("sendProbe@node-2 socket@node-2 respond@node-2 receive@node-2")
  })

  it("of a goal's probe is not offered as the learner's", () => {
    const { laptop, capture } = webCluster()
    const task = { type: "probe", host: "node-1", port: 30_080, path: "/goal", hostHeader: "" } as const
    laptop.machine("laptop", { type: "agent/request", id: "goal", by: actorId(1 as HostId, 99), task })
    laptop.run(2)
    expect(capture.requests.find(({ summary }) => summary.title.endsWith("/goal"))?.origin).toBe("program")
    expect(capture.commands.at(-1)).toBeUndefined()
  })

  it("does not change the history @medium", () => {
    const [captured, plain] = [true, false].map((isCaptured) => {
      const { laptop, trace } = webCluster(isCaptured)
      for (const line of [fromClient("web"), "curl -s node-1:30080"]) trace(line)
      return laptop.world.hash()
    })
    expect(captured).toBe(plain)
  })
})

// Causes that are slow to create in a running cluster, on hand-built facts.
import { expect, test } from "vitest"
import type { JsonObject } from "../core/base/json.ts"
import { seconds } from "../core/base/time.ts"
import { diagnose } from "../teaching/diagnosis/diagnose.ts"
import { keyOf } from "../teaching/diagnosis/rule.ts"
import type { RuntimeFacts } from "../teaching/diagnosis/facts/runtime-facts.ts"
import { openCatalogue } from "./catalogue.ts"
import { findingsText } from "./explanation-text.ts"

openCatalogue()

const healthy: RuntimeFacts = {
  listeningPorts: () => undefined,
  loopbackPorts: () => [],
  caller: () => undefined,
  nameServer: () => undefined,
  log: () => [],
  demoServer: () => undefined,
  probeWorkers: () => [],
  degradations: () => [],
  policyDrop: () => undefined,
  recentDrops: [],
  proxyTargets: () => undefined,
  lacksRoute: () => false,
  tunnelFault: () => undefined,
  blockingRule: () => undefined,
  isForwardingOff: () => false,
  kubeletServer: () => undefined,
  networkFaults: [],
  failedRequests: [],
}

function why(key: string, objects: readonly JsonObject[], runtime?: Partial<RuntimeFacts>): string {
  const all = new Map(objects.map((object) => [keyOf(object), object]))
  return findingsText(
    diagnose(key, {
      now: seconds(600),
      epochMicros: 0,
      machines: [],
      ...(runtime && { runtime: { ...healthy, ...runtime } }),
      object: (each) => all.get(each),
      list: (plural) => [...all].flatMap(([each, object]) => (each.startsWith(`${plural}/`) ? [object] : [])),
      decision: () => undefined,
      refusal: () => undefined,
    }),
  )
}

const ready = { type: "Ready", status: "True" }
const node = (name: string, spec: JsonObject = {}, conditions: readonly JsonObject[] = []): JsonObject => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name },
  spec,
  status: { conditions: [ready, ...conditions] },
})
const inShop = (apiVersion: string, kind: string, name: string, rest: JsonObject): JsonObject => ({
  apiVersion,
  kind,
  metadata: { namespace: "shop", name, labels: { app: name, "kubernetes.io/service-name": name } },
  ...rest,
})
const pod = (name: string, nodeName: string, url = ""): JsonObject =>
  inShop("v1", "Pod", name, {
    spec: { nodeName, containers: [{ name, env: [{ name: "URL", value: url }] }] },
    status: { phase: "Running", podIP: `10.244.${nodeName.at(-1)}.2`, conditions: [ready] },
  })
const shop = (service: JsonObject = {}, url = "http://api"): readonly JsonObject[] => [
  { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } },
  node("node-1"),
  node("node-2"),
  pod("web", "node-1", url),
  pod("api", "node-2"),
  inShop("v1", "Service", "api", {
    spec: { clusterIP: "10.96.0.5", selector: { app: "api" }, ports: [{ port: 80 }], ...service },
  }),
  inShop("discovery.k8s.io/v1", "EndpointSlice", "api", {
    addressType: "IPv4",
    ports: [{ port: 80 }],
    endpoints: [{ addresses: ["10.244.2.2"], conditions: { ready: true }, targetRef: { name: "api" } }],
  }),
]

test.each<[string, Partial<RuntimeFacts>, string]>([
  [
    "stale rules",
    { proxyTargets: () => ["10.244.2.9"] },
    "rules on node-1 are stale: they send Service api to 10.244.2.9",
  ],
  ["a lost route", { lacksRoute: () => true }, "node-1 has no route to the Pods on node-2"],
  [
    "a blocked overlay port",
    { tunnelFault: (node, other) => ({ node, other, port: 8472, rule: "-P INPUT DROP" }) },
    "stops the overlay's VXLAN packets (UDP port 8472)",
  ],
  [
    "packet loss",
    { networkFaults: [{ id: "loss", from: ["node-2"], to: ["*"], effect: { type: "loss", percent: 30 } }] },
    "30% packet loss at node-2",
  ],
  [
    "throttling",
    {
      degradations: ({ metadata }) =>
        metadata.name === "api" ? [{ kind: "throttled", uid: "", container: "api" }] : [],
    },
    "api is throttled by its CPU limit",
  ],
])("finds %s one call away from a ready Pod", (_name, runtime, text) => {
  expect(why("pods/shop/web", shop(), runtime)).toContain(text)
})

test("finds a local traffic policy without a local endpoint", () => {
  expect(why("pods/shop/web", shop({ internalTrafficPolicy: "Local" }))).toContain("no endpoint on node-1")
})

test("finds a wrong namespace in a URL, but takes no outside host for a Service", () => {
  expect(why("pods/shop/web", shop({}, "http://api.staging"))).toContain("is in the namespace shop, not in staging")
  for (const url of ["https://api.com", "http://api.example", "http://api.example.org", "http://localhost:9000"])
    expect(why("pods/shop/web", shop({}, url)), url).toMatch(/^No problem found/)
})

test("claims that Pods listen only if it could see their ports", () => {
  expect(why("services/shop/api", shop(), {})).toContain("listen on the target ports")
  expect(why("services/shop/api", shop())).not.toContain("listen")
})

test("finds pressure and a blocked drain on a Ready node", () => {
  const budget = inShop("policy/v1", "PodDisruptionBudget", "web", {
    spec: { selector: { matchLabels: { app: "web" } } },
    status: { disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1 },
  })
  const cordoned = node("node-1", { unschedulable: true }, [{ type: "DiskPressure", status: "True" }])
  expect(why("nodes/node-1", [...shop(), budget, cordoned])).toMatch(/disk pressure[^]*a drain cannot evict web/)
})

test("names only the taints that a DaemonSet does not tolerate", () => {
  const taints = ["gpu", "team"].map((key) => ({ key, effect: "NoSchedule" }))
  const spec = { template: { spec: { containers: [], tolerations: [{ key: "gpu", operator: "Exists" }] } } }
  const objects = [node("node-1", { taints }), inShop("apps/v1", "DaemonSet", "agent", { spec })]
  expect(why("daemonsets/shop/agent", objects)).toContain("it does not tolerate team:NoSchedule.")
})

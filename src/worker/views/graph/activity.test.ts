import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { FlowState, TrackedFlow } from "../../../machine/net/host-network.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import { callsBetween, recentConnections } from "./calls.ts"
import { withPodLoads } from "./load.ts"

const now = seconds(100)
const [client, service, server] = ["10.244.1.2", "10.96.0.5", "10.244.2.2"]

const flow = (state: FlowState, secondsAgo: number): TrackedFlow => ({
  protocol: "tcp",
  source: client,
  seen: client,
  to: { address: service, port: 80 },
  target: { address: server, port: 80 },
  state,
  since: seconds(100 - secondsAgo),
})

test.each<[string, readonly TrackedFlow[], readonly boolean[]]>([
  ["an answer", [flow("over", 20)], [false]],
  ["an old answer", [flow("over", 40)], []],
  ["an old connection that is still open", [flow("open", 90)], [false]],
  ["a request in flight", [flow("over", 9), flow("asked", 1)], [false]],
  ["a timeout", [flow("over", 9), flow("asked", 6)], [true]],
  ["a retry that worked", [flow("asked", 7), flow("over", 4)], [false]],
  ["a partial outage", [flow("refused", 4), flow("refused", 3), flow("refused", 2), flow("over", 1)], [true]],
  ["a DNS query", [{ ...flow("over", 1), protocol: "udp" }], []],
])("whether there is a call, and whether it fails, after %s", (_, flows, failing) => {
  expect(recentConnections(flows, [], now).map(({ isFailing }) => isFailing)).toEqual(failing)
})

test("a NetworkPolicy's drop blocks the call to the Service", () => {
  const drop = { at: now, source: client, to: { protocol: "tcp", address: server, port: 80 } } as const
  expect(recentConnections([flow("over", 5)], [drop], now)).toEqual([
    { from: client, to: service, isFailing: true, isBlocked: true },
  ])
})

const card = (key: string, more: Partial<GraphObject>): GraphObject => ({
  key,
  name: key,
  kind: "",
  namespace: "",
  role: "pod",
  look: "ready",
  status: "",
  workload: key,
  ...more,
})

const pod = (key: string, ip = ""): GraphObject =>
  card(key, {
    workload: "web",
    requested: { cpu: 0.1, memory: 0 },
    pod: { node: "node-1", ip, restarts: 0, standIn: false },
  })

test("calls join drawn objects of different workloads", () => {
  const cards = [pod("a", client), pod("b", server), card("api", { role: "service" })]
  const connections = [service, server, "1.1.1.1"].map((to) => ({ from: client, to, isFailing: false }))
  const objects = new Map([["api", { spec: { clusterIP: service } }]])
  expect(callsBetween(cards, objects, connections)).toEqual([{ from: "a", to: "api", isFailing: false }])
})

test.each([
  ["a NetworkPolicy blocks it", "ready", { isFailing: true, isBlocked: true }, { isFailing: true, isBlocked: true }],
  ["the Service has no endpoints", "failed", { isFailing: false }, { isFailing: true }],
] as const)("a call to a Service fails if %s", (_, look, connection, call) => {
  const cards = [pod("a", client), card("api", { role: "service", look })]
  const objects = new Map([["api", { spec: { clusterIP: service } }]])
  expect(callsBetween(cards, objects, [{ from: client, to: service, ...connection }])).toEqual([
    { from: "a", to: "api", ...call },
  ])
})

test("all Pods of a workload get a gauge if one is busy, or if an autoscaler measures them", () => {
  const objects = [pod("a"), pod("b"), card("hpa", { load: { resource: "cpu", percent: 10, target: 50 } })]
  const loadsAt = (cores: number, scaled: string): readonly unknown[] =>
    withPodLoads(
      { objects, edges: [{ from: "hpa", to: scaled, type: "scales", state: "active" }] },
      new Map([["a", cores]]),
    )
      .slice(0, 2)
      .map(({ load }) => load && `${load.percent} of ${load.target}`)
  expect(loadsAt(0.01, "other")).toEqual([undefined, undefined])
  expect(loadsAt(0.18, "other")).toEqual(["180 of undefined", "undefined of undefined"])
  expect(loadsAt(0.01, "web")).toEqual(["10 of 50", "undefined of 50"])
})

test("an idle Pod is measured only on request", () => {
  const loadOf = (measuresAll: boolean) =>
    withPodLoads({ objects: [pod("a")], edges: [] }, new Map([["a", 0.01]]), measuresAll)[0]?.load?.percent
  expect([loadOf(false), loadOf(true)]).toEqual([undefined, 10])
})

test("a busy Pod without a request is measured against one core", () => {
  const objects = [{ ...pod("a"), requested: undefined }]
  const loadAt = (cores: number) => withPodLoads({ objects, edges: [] }, new Map([["a", cores]]))[0]?.load
  expect([loadAt(0.2), loadAt(0.97)]).toEqual([undefined, { resource: "cpu", percent: 97, isOfCore: true }])
})

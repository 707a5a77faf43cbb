import { expect, test } from "vitest"
import { micros, seconds } from "../../../base/time.ts"
import type { FlowView, SpanView } from "../../../protocol/traffic.ts"
import { noFlows } from "../../engine/flows.ts"
import { breaksOf, clusterDns, isDeserted } from "./breaks.ts"

const host = (name: string, role: "control-plane" | "worker" | "users", cut = false) =>
  [name, { name, role, cut, condition: "up" }] as const
const endpoint = (ready: boolean) => ({ pod: "pods/kube-system/coredns", ready, terminating: false })
const noUsers = { pods: new Map(), traffic: noFlows, now: seconds(60) }
const resources = (ready: boolean) => new Map([[clusterDns, { endpoints: [endpoint(ready)] }]])

test("a machine that is cut off has no way to the API server, and with the control plane cut off nobody has", () => {
  const ways = (cutNode: boolean, cutPlane: boolean): readonly string[] =>
    breaksOf({
      hosts: new Map([
        host("control-plane", "control-plane", cutPlane),
        host("node-1", "worker", cutNode),
        host("node-2", "worker"),
      ]),
      resources: resources(true),
      ...noUsers,
    }).map(({ from, to }) => `${from} ${to}`)
  expect(ways(false, false)).toEqual([])
  expect(ways(true, false)).toEqual(["node-1 control-plane/kube-apiserver"])
  expect(ways(false, true)).toEqual(["node-1 control-plane/kube-apiserver", "node-2 control-plane/kube-apiserver"])
})

test("users have no way to names while no Pod of the DNS is ready", () => {
  const hosts = new Map([host("control-plane", "control-plane"), host("users", "users")])
  expect(breaksOf({ hosts, resources: resources(false), ...noUsers })).toEqual([{ from: "users", to: clusterDns }])
  expect(breaksOf({ hosts, resources: resources(true), ...noUsers })).toEqual([])
})

test("users have no way to a machine from which no answer comes any more, until nobody is sent there", () => {
  const hosts = new Map([host("control-plane", "control-plane"), host("users", "users")])
  const pods = new Map([
    ["a", { ip: "10.244.1.2", node: "node-1" }],
    ["b", { ip: "10.244.2.2", node: "node-2" }],
  ])
  const span = (at: number, answering: readonly string[], failing: readonly string[]): SpanView => ({
    at: seconds(at),
    span: seconds(1),
    sent: 10,
    ok: {},
    errors: {},
    latency: {},
    endpoints: Object.fromEntries(answering.map((ip) => [`${ip}:80`, 5])),
    failing: Object.fromEntries(failing.map((ip) => [`${ip}:80`, 5])),
  })
  const both = ["10.244.1.2", "10.244.2.2"]
  const flow: FlowView = {
    id: "web",
    target: "web",
    rate: 10,
    path: "/",
    timeoutMillis: 2_000,
    from: "inside",
    keepAlive: false,
    startedAt: micros(0),
    stopped: false,
    sent: 0,
    answered: 0,
    failed: 0,
    open: 0,
    unsent: 0,
    reset: true,
    paths: [],
    spans: [
      span(50, both, []),
      span(51, ["10.244.1.2"], []),
      ...[52, 53, 54, 55, 56].map((at) => span(at, ["10.244.1.2"], ["10.244.2.2"])),
      ...[57, 58, 59, 60].map((at) => span(at, ["10.244.1.2"], [])),
    ],
  }
  const at = (now: number) =>
    breaksOf({ hosts, resources: resources(true), pods, traffic: new Map([["web", flow]]), now: seconds(now) })
  expect(at(52)).toEqual([])
  expect(at(56)).toEqual([{ from: "users", to: "node-2" }])
  expect(at(61)).toEqual([])
  // A port that nobody has there is no broken way.
  const refused = { ...flow, spans: [span(55, [], ["10.244.1.2"])] }
  expect(
    breaksOf({
      hosts,
      resources: resources(true),
      pods,
      traffic: new Map([
        ["web", flow],
        ["other", refused],
      ]),
      now: seconds(56),
    }),
  ).toEqual([{ from: "users", to: "node-2" }])
})

test("a Service leads to nobody where none of its Pods is ready, unless it leads to addresses that are no Pods", () => {
  expect(isDeserted({ endpoints: [] })).toBe(true)
  expect(isDeserted({ endpoints: [endpoint(true)] })).toBe(false)
  expect(isDeserted({ endpoints: [], nonPodAddresses: ["10.0.0.10"] })).toBe(false)
})

// Starts the page with a mock engine. Its fixed frame has every machine, Node and Pod status at once.
import { micros, seconds, type Micros } from "../../../src/core/base/time.ts"
import type {
  WorkerResponse,
  Frame,
  Hop,
  HostView,
  EventLogLine,
  NodeView,
} from "../../../src/worker/protocol/protocol.ts"
import "../../../src/ui/app/layout/style.css"
import { MockTime } from "./time.ts"
import { graphOf, pods, resources } from "./pods.ts"
import { explain } from "./explanations.ts"
import { MockTraffic } from "./traffic.ts"
import { startPage } from "../../../src/ui/app/entry/start.tsx"

const now = seconds(754.321)

const kubelet = { name: "kubelet", condition: "running" } as const
const machine = (number: number, zone: string, rest: Partial<HostView> = {}): HostView => ({
  name: `node-${number}`,
  role: "worker",
  zone,
  address: `10.0.16.${10 + number}`,
  condition: "up",
  cut: false,
  processes: [kubelet],
  ...rest,
})
const hosts: HostView[] = [
  {
    name: "control-plane",
    role: "control-plane",
    zone: "zone-a",
    address: "10.0.0.10",
    condition: "up",
    cut: false,
    processes: [
      { name: "kubelet", condition: "running" },
      { name: "etcd", condition: "running" },
      { name: "kube-apiserver", condition: "hung" },
      {
        name: "kube-controller-manager",
        condition: "running",
        leads: true,
        lease: "leases/kube-system/kube-controller-manager",
      },
      { name: "kube-scheduler", condition: "stopped", leads: false, lease: "leases/kube-system/kube-scheduler" },
    ],
  },
  {
    ...machine(0, ""),
    name: "laptop",
    role: "laptop",
    address: "10.0.8.10",
    processes: [{ name: "terminal", condition: "running" }],
  },
  {
    ...machine(0, ""),
    name: "registry",
    role: "registry",
    address: "10.0.8.20",
    processes: [{ name: "registry", condition: "running" }],
  },
  machine(1, "zone-a"),
  machine(2, "zone-b", { condition: "down" }),
  machine(3, "zone-c", { condition: "hung" }),
  machine(4, "zone-a", { cut: true }),
  machine(5, "zone-b", { processes: [{ name: "kubelet", condition: "ended" }] }),
  machine(6, "zone-c", { processes: [{ name: "kubelet", condition: "stopped" }] }),
]

const unreachable = ["NoSchedule", "NoExecute"].map((effect) => ({ key: "node.kubernetes.io/unreachable", effect }))
const node = (
  number: number,
  status: NodeView["status"],
  heartbeatAgeSeconds: number,
  rest: Partial<NodeView> = {},
): NodeView => ({
  name: `node-${number}`,
  host: `node-${number}`,
  zone: "",
  status,
  unschedulable: false,
  taints: [],
  lastHeartbeatAt: micros(now - seconds(heartbeatAgeSeconds)),
  renewedAt: micros(now - seconds(heartbeatAgeSeconds)),
  graceMicros: seconds(50),
  conditions: ["MemoryPressure", "DiskPressure", "PIDPressure", "Ready"].map((type) => ({
    type,
    status: type === "Ready" ? "True" : "False",
    reason: type === "Ready" ? "KubeletReady" : `KubeletHas${type}`,
    message: type === "Ready" ? "kubelet is posting ready status" : "",
    since: "2026-01-01T12:00:09Z",
  })),
  ...rest,
})
const nodes: NodeView[] = [
  node(1, "ready", 3),
  node(2, "unknown", 200, { taints: unreachable }),
  node(3, "ready", 31),
  node(4, "ready", 49.9),
  node(5, "notReady", 14, { taints: [{ key: "node.kubernetes.io/not-ready", effect: "NoSchedule" }] }),
]

const hop = (id: number, from: string, to: string, progress: number, rest: Partial<Hop> = {}): Hop => {
  const [fromHost = "", fromProcess = ""] = from.split("/")
  const [toHost = "", toProcess = ""] = to.split("/")
  const sentAt = Math.round(now - progress * 1000)
  return {
    id,
    from: fromHost,
    fromProcess,
    to: toHost,
    toProcess,
    sentAt: sentAt as Micros,
    arrivesAt: (sentAt + 1000) as Micros,
    kind: "request",
    label: "",
    followed: false,
    lost: false,
    ...rest,
  }
}
const hops = [
  hop(1, "node-1/kubelet", "control-plane/kube-apiserver", 0.6, {
    label: "PUT /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1",
  }),
  hop(2, "control-plane/kube-apiserver", "node-5/kubelet", 0.4, { kind: "response", label: "200" }),
  hop(3, "control-plane/kube-apiserver", "control-plane/etcd", 0.5),
  hop(4, "control-plane/kube-apiserver", "control-plane/kube-controller-manager", 0.7, { kind: "watch" }),
  hop(5, "node-4/kubelet", "control-plane/kube-apiserver", 0.9, { lost: true }),
]

const line = (
  id: number,
  at: number,
  say: string,
  about: EventLogLine["about"],
  tone: EventLogLine["tone"] = "normal",
): EventLogLine => ({
  id,
  at: seconds(at),
  event: 7,
  say,
  about,
  subject: "nodes/node-2",
  tone,
  interesting: true,
})
const lines = [
  line(1, 2.1, "control-plane/up", {}),
  line(2, 4.2, "lease/leader", { component: "kube-controller-manager", holder: "control-plane" }),
  ...[1, 2, 3, 4, 5].map((number) => line(2 + number, 5 + number / 7, "node/registered", { name: `node-${number}` })),
  line(8, 540, "host/crash", { host: "node-2" }, "learner"),
  line(9, 594.5, "node/unknown", { name: "node-2" }, "warning"),
  line(10, 594.6, "node/taint-added", { name: "node-2", taint: "node.kubernetes.io/unreachable:NoExecute" }, "warning"),
]

const frame: Frame = {
  type: "frame",
  now,
  playing: false,
  skipping: false,
  actualSpeed: 0,
  eventsHandled: 21_034,
  branch: 1,
  end: now,
  resetLines: false,
  timeline: undefined,
  traffic: undefined,
  scenarioRun: undefined,
  hosts,
  nodes,
  pods,
  resources,
  objects: [],
  hops,
  lines,
  gone: [],
  following: { on: false, factor: 0, until: micros(0) },
}
const listeners = new Set<(answer: WorkerResponse) => void>()
const emit = (answer: WorkerResponse): void => {
  for (const listener of listeners) listener(answer)
}
/** With "?time" the page can seek and branch. */
const time = location.search === "?time" ? new MockTime(frame) : undefined
/** With "?traffic" the page can start and stop simulated users. */
const traffic = location.search === "?traffic" ? new MockTraffic() : undefined
let sentForHidden: readonly string[] | undefined

startPage({
  send(request) {
    if (request.type === "boot")
      queueMicrotask(() =>
        emit({
          type: "booted",
          id: request.id,
          seed: request.seed,
          epochMicros: Date.parse("2026-01-01T12:00:00Z") * 1000,
          engine: "mock",
          kinds: [],
        }),
      )
    const answer = time?.handle(request)
    if (answer) queueMicrotask(() => emit(answer))
    traffic?.handle(request)
    if (request.type === "why") {
      const explanation = explain(request.question)
      if (explanation !== "never") queueMicrotask(() => emit({ type: "explained", id: request.id, explanation }))
    }
    // Exposes the seek target to tests.
    if (request.type === "seek") document.body.dataset["seekTarget"] = String(request.at)
  },
  requestFrame(_watch, request) {
    const hidden = request?.hiddenNamespaces
    if (!hidden || (hidden === sentForHidden && !time?.changed && !traffic?.changed)) return
    sentForHidden = hidden
    emit({ ...(time?.frame() ?? traffic?.frame(frame) ?? frame), diagram: { graph: graphOf(hidden) } })
  },
  listen(listener) {
    listeners.add(listener)
    return () => listeners.delete(listener)
  },
  close() {},
})

// A test posts "fail" to simulate a failed assertion in the engine.
addEventListener("message", ({ data }) => {
  if (data === "fail")
    emit({
      type: "failed",
      message: "the queue went backwards",
      seed: 1,
      eventsHandled: 21_034,
      recording: { version: 1, seed: 1 },
      now: micros(0),
    })
})

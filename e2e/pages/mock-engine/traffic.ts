// The mock engine's traffic. Once the page starts it, there are over ten minutes of history around node-2's crash.
import { micros, seconds } from "../../../src/core/base/time.ts"
import type { Frame, HostView, WorkerRequest } from "../../../src/worker/protocol/protocol.ts"
import type { FlowView, PathView, SpanView, TrafficInput } from "../../../src/worker/protocol/traffic.ts"

const crashedAt = 540
const users: HostView = {
  name: "users",
  role: "users",
  zone: "",
  address: "10.0.8.30",
  condition: "up",
  cut: false,
  processes: [{ name: "traffic", condition: "running" }],
}

/** After the crash, a third of the requests time out until the dead endpoint is removed. */
function spanAt(second: number): SpanView {
  const dead = second >= crashedAt + 2 && second < crashedAt + 57 ? 3 : 0
  const ok = 10 - dead
  return {
    at: seconds(second),
    span: seconds(1),
    sent: 10,
    ok: { "2xx": ok },
    errors: dead > 0 ? { timeout: dead } : {},
    latency: { 12_288: ok - 1, 24_576: 1 },
    endpoints: { "10.244.1.2:80": ok - 3, "10.244.3.2:80": 3 },
    failing: dead > 0 ? { "10.244.2.2:80": dead } : {},
  }
}

const steps = (endpoint: string): PathView["steps"] => [
  {
    host: "users",
    at: seconds(750),
    to: endpoint,
    chains: ["OUTPUT", "KUBE-SERVICES", "KUBE-SVC-LOLE6NP6Q5H5YQ4F", "KUBE-SEP-6NQ4F"],
  },
]
const name = {
  name: "web.default.svc.cluster.local",
  address: "10.96.12.7",
  server: "10.96.0.10",
  micros: micros(10_400),
}
const paths: readonly PathView[] = [
  {
    number: 7_502,
    at: seconds(750.1),
    micros: micros(11_234),
    outcome: "200",
    endpoint: "10.244.1.2:80",
    reused: false,
    name,
    steps: [...steps("10.244.1.2:80"), { host: "node-1", at: seconds(750.11), to: "10.244.1.2:80", chains: [] }],
  },
  {
    number: 5_960,
    at: seconds(595.9),
    micros: seconds(2),
    outcome: "timeout",
    endpoint: "10.244.2.2:80",
    reused: false,
    name,
    steps: steps("10.244.2.2:80"),
  },
]

export class MockTraffic {
  changed = false
  #flow: FlowView | undefined

  handle(request: WorkerRequest): void {
    if (request.type !== "act" || !request.action.type.startsWith("traffic/")) return
    this.changed = true
    const action = request.action as TrafficInput
    if (action.type === "traffic/start") this.#start(action)
    else if (this.#flow)
      this.#flow =
        action.type === "traffic/stop" ? { ...this.#flow, stopped: true } : { ...this.#flow, rate: action.rate }
  }

  frame(frame: Frame): Frame {
    this.changed = false
    return {
      ...frame,
      hosts: [...frame.hosts, users],
      traffic: { ids: this.#flow ? [this.#flow.id] : [], flows: this.#flow ? [this.#flow] : [] },
    }
  }

  #start({
    id,
    target,
    rate,
    path,
    timeoutMillis,
    from,
    keepAlive,
  }: Extract<TrafficInput, { type: "traffic/start" }>): void {
    const spans = Array.from({ length: 690 }, (_, i) => spanAt(64 + i))
    this.#flow = {
      id,
      target,
      rate,
      path,
      timeoutMillis,
      from,
      keepAlive,
      startedAt: seconds(64),
      stopped: false,
      sent: 6_900,
      answered: 6_735,
      failed: 165,
      open: 0,
      unsent: 0,
      reset: true,
      spans,
      paths,
    }
  }
}

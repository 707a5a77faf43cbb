import { deepFreeze } from "../../core/base/freeze.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { replyToDatagram, isDatagram } from "../../machine/net/datagram.ts"
import { respondToExchange, isExchange } from "../../machine/net/exchange.ts"
import { fabric } from "../../machine/net/fabric.ts"
import { addInterface, setRoutes, setTables } from "../../machine/net/host-network.ts"
import type { Chains, Rule } from "../../machine/net/netfilter.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import type { Context, HostSpec, Program, Unit } from "../../core/sim/types.ts"
import { trafficClient } from "../../world/traffic/client.ts"
import type { FlowSpec, TrafficInput } from "../../world/traffic/flows.ts"

/** An input that runs a callback in the context of the receiving process. */
export interface CallbackInput {
  readonly type: "do"
  readonly do: (context: Context) => void
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    testTraffic: CallbackInput | { readonly type: "status"; readonly status: number }
  }
}

/** The state of a test Pod that answers on port 80 with a configurable status, and runs callback inputs. */
export interface PodState {
  heard: number
  status: number
}

const pod: Program<PodState, string> = {
  name: "pod",
  start(context, address) {
    addInterface(context, address, { name: "veth", pod: context.name })
    context.bind(`tcp/${address}:80`)
    return { heard: 0, status: 200 }
  },
  handle(state, body, context) {
    if (body.type === "do") body.do(context)
    else if (body.type === "status") state.status = body.status
    else if (isExchange(body)) {
      state.heard++
      if (state.status > 0)
        respondToExchange(context, body, {
          type: "container/outcome",
          tag: body.tag,
          result: { type: "http", status: state.status, body: "" },
        })
    }
  },
}

/**
 * A process on each host that runs callback inputs, which set its rules and routes. It also answers the DNS queries
 * that reach its host.
 */
const machine: Program<{ heard: number }> = {
  name: "machine",
  start(context) {
    context.bind("udp/53")
    return { heard: 0 }
  },
  handle(state, body, context) {
    if (body.type === "do") body.do(context)
    else if (isDatagram(body) && body.passage) {
      state.heard++
      const { id, name } = body.payload as { id: number; name: string }
      replyToDatagram(context, body, {
        id,
        name,
        code: name.startsWith("web.") ? "NOERROR" : "NXDOMAIN",
        ttl: 30,
        addresses: name.startsWith("web.") ? ["10.96.0.7"] : [],
      })
    }
  },
}

const unit = (name: string, program: string, config: string | { address: string } = ""): Unit => ({
  name,
  program,
  config,
  restartMicros: seconds(1),
})
const host = (name: string, address: string, units: readonly Unit[]): HostSpec => ({
  name,
  facts: { address, zone: "zone-a", role: name === "users" ? "users" : "worker" },
  units,
  fsyncMicros: 1000 as Micros,
  startMicros: 0 as Micros,
  bootMicros: seconds(5),
})

/** Two nodes with one Pod each, and the machine that sends the traffic. */
export const trafficSetup: Setup = {
  seed: 1,
  epochMicros: 0,
  hosts: [
    host("node-1", "10.0.16.1", [unit("machine", "machine"), unit("pod-1", "pod", "10.244.1.2")]),
    host("node-2", "10.0.16.2", [unit("machine", "machine"), unit("pod-2", "pod", "10.244.2.2")]),
    host("users", "10.0.8.30", [unit("machine", "machine"), unit("traffic", "traffic", { address: "10.0.8.30" })]),
  ],
  programs: { pod, machine, traffic: trafficClient },
  fabric: fabric(),
  strict: true,
}

/** Sets the rules and routes that kube-proxy and the network agent would set on machine `index`. */
export function connect(context: Context, index: number, endpoints: readonly string[]): void {
  setRoutes(
    context,
    [1, 2].map((each) =>
      each === index
        ? { to: `10.244.${each}.0/24`, device: "cni0" }
        : { to: `10.244.${each}.0/24`, via: `10.0.16.${each}`, device: "eth0" },
    ),
  )
  setTables(context, rulesFor(endpoints))
}

/** kube-proxy's rules for a Service at 10.96.0.7:80 with NodePort 30080, and for a DNS Service backed by node-1. */
function rulesFor(endpoints: readonly string[]): { readonly nat: Chains; readonly filter: Chains } {
  const jumps: readonly Rule[] = endpoints.map((_, i) => ({
    match: i < endpoints.length - 1 ? { probability: 1 / (endpoints.length - i) } : {},
    target: { type: "jump", chain: `KUBE-SEP-${i}` },
  }))
  const nat: Chains = {
    PREROUTING: [{ match: {}, target: { type: "jump", chain: "KUBE-SERVICES" } }],
    OUTPUT: [{ match: {}, target: { type: "jump", chain: "KUBE-SERVICES" } }],
    POSTROUTING: [{ match: { marked: true }, target: { type: "masquerade" } }],
    "KUBE-SERVICES": [
      {
        match: { protocol: "tcp", destination: "10.96.0.7/32", port: 80 },
        target: { type: "jump", chain: "KUBE-SVC-WEB" },
      },
      {
        match: { protocol: "udp", destination: "10.96.0.10/32", port: 53 },
        target: { type: "dnat", address: "10.0.16.1", port: 53 },
      },
      {
        match: { protocol: "tcp", destinationLocal: true, port: 30080 },
        target: { type: "jump", chain: "KUBE-EXT-WEB" },
      },
    ],
    "KUBE-EXT-WEB": [
      { match: {}, target: { type: "mark" } },
      { match: {}, target: { type: "jump", chain: "KUBE-SVC-WEB" } },
    ],
    "KUBE-SVC-WEB": jumps,
    ...Object.fromEntries(
      endpoints.map((address, i) => [`KUBE-SEP-${i}`, [{ match: {}, target: { type: "dnat", address, port: 80 } }]]),
    ),
  } as Chains
  return deepFreeze({
    nat,
    filter: (endpoints.length > 0
      ? {}
      : {
          FORWARD: [{ match: { destination: "10.96.0.7/32" }, target: { type: "reject" } }],
          OUTPUT: [{ match: { destination: "10.96.0.7/32" }, target: { type: "reject" } }],
        }) as Chains,
  })
}

/** The input that starts a stream of simulated user requests, by default to the Service. */
export const start = (rest: Partial<FlowSpec> = {}): TrafficInput => ({
  type: "traffic/start",
  id: "f",
  target: "10.96.0.7:80",
  rate: 10,
  path: "/",
  timeoutMillis: 2_000,
  from: "inside",
  keepAlive: false,
  ...rest,
})

import { seconds, type Micros } from "../../../core/base/time.ts"
import { respondToExchange, isExchange } from "../../../machine/net/exchange.ts"
import { fabric } from "../../../machine/net/fabric.ts"
import { addInterface, setRoutes, setTables } from "../../../machine/net/host-network.ts"
import type { Chains, Rule } from "../../../machine/net/netfilter.ts"
import { actorId, type HostId, type HostSpec, type Program, type Unit } from "../../../core/sim/types.ts"
import { World } from "../../../core/sim/world.ts"
import { bucketsOf } from "../../../world/traffic/buckets.ts"
import { trafficClient } from "../../../world/traffic/client.ts"
import type { TrafficState } from "../../../world/traffic/types.ts"
import type { Bench } from "../bench.ts"
import { bytesInUse, timed } from "../clusters.ts"

const pods = 10
const addressOf = (index: number): string => `10.244.${index}.2`

/** A program that stands in for a Pod and responds to every request immediately. Its config is the Pod's IP address. */
const server: Program<Record<string, never>, string> = {
  name: "server",
  start(context, address) {
    setRoutes(context, [{ to: address.replace(/2$/, "0/24"), device: "cni0" }])
    addInterface(context, address, { name: "veth", pod: context.name })
    context.bind(`tcp/${address}:80`)
    return {}
  },
  handle(_, body, context) {
    if (isExchange(body))
      respondToExchange(context, body, {
        type: "container/outcome",
        tag: body.tag,
        result: { type: "http", status: 200, body: "" },
      })
  },
}

/** Writes the rules and routes on the traffic's source machine, as kube-proxy and the network agent would. */
const rules: Program<Record<string, never>> = {
  name: "rules",
  start(context) {
    const jumps: readonly Rule[] = Array.from({ length: pods }, (_, i) => ({
      match: i < pods - 1 ? { probability: 1 / (pods - i) } : {},
      target: { type: "jump", chain: `KUBE-SEP-${i}` },
    }))
    const services: Chains = {
      OUTPUT: [{ match: {}, target: { type: "jump", chain: "KUBE-SERVICES" } }],
      "KUBE-SERVICES": [
        {
          match: { protocol: "tcp", destination: "10.96.0.7/32", port: 80 },
          target: { type: "jump", chain: "KUBE-SVC-WEB" },
        },
      ],
      "KUBE-SVC-WEB": jumps,
    }
    const endpoints: Chains = Object.fromEntries(
      Array.from({ length: pods }, (_, i) => [
        `KUBE-SEP-${i}`,
        [
          {
            match: { protocol: "tcp" as const },
            target: { type: "dnat" as const, address: addressOf(i + 1), port: 80 },
          },
        ],
      ]),
    )
    setTables(context, { nat: { ...services, ...endpoints }, filter: {} })
    setRoutes(
      context,
      Array.from({ length: pods }, (_, i) => ({
        to: addressOf(i + 1).replace(/2$/, "0/24"),
        via: `10.0.16.${i + 1}`,
        device: "eth0",
      })),
    )
    return {}
  },
  handle: () => {},
}

const unit = (program: string, config: Unit["config"]): Unit => ({
  name: program,
  program,
  config,
  restartMicros: seconds(1),
})
const host = (name: string, address: string, units: readonly Unit[]): HostSpec => ({
  name,
  facts: { address, zone: "zone-a" },
  units,
  fsyncMicros: 1_000 as Micros,
  startMicros: 0 as Micros,
  bootMicros: seconds(5),
})

/** Ten Pods on ten machines, and one more machine that sends `rate` requests per second. */
function worldWith(rate: number): World {
  const nodes = Array.from({ length: pods }, (_, i) =>
    host(`node-${i + 1}`, `10.0.16.${i + 1}`, [unit("server", addressOf(i + 1))]),
  )
  const users = host("users", "10.0.8.30", [unit("rules", {}), unit("traffic", { address: "10.0.8.30" })])
  const world = new World({
    seed: 1,
    epochMicros: 0,
    hosts: [...nodes, users],
    programs: { server, rules, traffic: trafficClient },
    fabric: fabric(),
  })
  world.run(seconds(1))
  world.input(actorId((pods + 1) as HostId, 2), {
    type: "traffic/start",
    id: "f",
    target: "10.96.0.7:80",
    rate,
    path: "/",
    timeoutMillis: 2_000,
    from: "inside",
    keepAlive: false,
  })
  return world
}

const stateOf = (world: World): TrafficState => world.kernels[0]?.hosts[pods]?.actors[2]?.state as TrafficState

/** Simulated seconds per wall-clock second while traffic runs. */
function speedAt(
  rate: number,
  span: number,
): { readonly value: number; readonly beside: Readonly<Record<string, number>> } {
  const world = worldWith(rate)
  world.run(seconds(2))
  const wall = timed(() => world.run((world.now + seconds(span)) as Micros))
  const { sent, answered } = stateOf(world).flows["f"] ?? { sent: 0, answered: 0 }
  if (answered < 0.99 * rate * span) throw new Error(`only ${answered} of ${sent} requests were answered`)
  return { value: (span * 1_000) / wall, beside: { answered, "requests/s": (span * rate * 1_000) / wall } }
}

export const traffic: readonly Bench[] = [
  {
    id: "traffic-100",
    title: "Traffic of 100 requests/s to 10 Pods, simulated time",
    unit: "s/s",
    aim: { atLeast: 200 },
    run: () => speedAt(100, 600),
  },
  {
    id: "traffic-10000",
    title: "Traffic of 10,000 requests/s, simulated time",
    unit: "s/s",
    aim: { atLeast: 1 },
    run: () => speedAt(10_000, 10),
  },
  {
    id: "traffic-history",
    title: "History of traffic of 100 requests/s for an hour",
    unit: "B/request",
    run() {
      const world = worldWith(100)
      world.run(seconds(3_600))
      const before = bytesInUse()
      const { flows } = stateOf(world)
      const { history, sent } = flows["f"] as NonNullable<(typeof flows)[string]>
      const spans = bucketsOf(history).length
      for (const level of [history.tenths, history.seconds, history.tens]) level.clear()
      return { value: (before - bytesInUse()) / sent, beside: { requests: sent, spans } }
    },
  },
]

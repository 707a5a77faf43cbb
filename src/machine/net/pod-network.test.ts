import { describe, expect, it } from "vitest"
import { deepFreeze } from "../../core/base/freeze.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { actorId, type Body, type Context, type HostId, type HostSpec, type Program } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { replyToDatagram, isDatagram, isDatagramRefused, sendDatagram } from "./datagram.ts"
import { respondToExchange, exchange, isExchange, retryOpen } from "./exchange.ts"
import { fabric } from "./fabric.ts"
import {
  addInterface,
  networkOf,
  removeInterface,
  removeRoute,
  routeFor,
  setRoute,
  setRoutes,
  setTables,
} from "./host-network.ts"
import type { Chains, Rule } from "./netfilter.ts"
import type { Route, Rule as Fault } from "./places.ts"

/** Makes a test process run a callback. */
interface RunCallback {
  readonly type: "do"
  readonly do: (context: Context) => void
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    podNetworkTest: RunCallback
  }
}

interface Peer {
  got: readonly (readonly [at: Micros, what: string])[]
}

const record = (state: Peer, context: Context, what: string): void =>
  void (state.got = Object.freeze([...state.got, Object.freeze([context.now, what] as const)]))

/** Serves TCP port 80 and UDP port 53 on its Pod's address, and responds with its name. */
const pod: Program<Peer, string> = {
  name: "pod",
  start(context, address) {
    addInterface(context, address, { name: `veth-${context.name}`, pod: context.name })
    context.bind(`tcp/${address}:80`)
    context.bind(`udp/${address}:53`)
    return { got: [] }
  },
  handle(state, body, context) {
    if (body.type === "do") body.do(context)
    else if (isExchange(body)) {
      record(state, context, `asked by ${body.passage.client}`)
      respondToExchange(context, body, {
        type: "container/outcome",
        tag: body.tag,
        result: { type: "said", text: context.name },
      })
    } else if (isDatagram(body) && body.passage) replyToDatagram(context, body, context.name)
    else record(state, context, summaryOf(context, body))
  },
}

function summaryOf(context: Context, body: Body): string {
  if (body.type === "exchange/again") {
    retryOpen(context, body)
    return "again"
  }
  if (body.type === "exchange/failed") return body.error.message
  if (isDatagramRefused(body)) return "port unreachable"
  if (isDatagram(body)) return `name: ${JSON.stringify(body.payload)}`
  return body.type === "container/outcome" && body.result.type === "said" ? `answer of ${body.result.text}` : body.type
}

const node = (name: string, index: number): HostSpec => ({
  name,
  facts: { address: `10.0.16.${index}`, zone: "zone-a" },
  units: [{ name: `pod-${index}`, program: "pod", config: `10.244.${index}.2`, restartMicros: seconds(1) }],
  fsyncMicros: 1000 as Micros,
  startMicros: 0 as Micros,
  bootMicros: seconds(5),
})

const routesOf = (own: number): readonly Route[] =>
  [1, 2].map((index) =>
    index === own
      ? { to: `10.244.${index}.0/24`, device: "cni0" }
      : { to: `10.244.${index}.0/24`, via: `10.0.16.${index}`, device: "eth0" },
  )

class Network {
  readonly world = new World({
    seed: 1,
    epochMicros: 0,
    hosts: [node("node-1", 1), node("node-2", 2), node("laptop", 3)],
    programs: { pod },
    fabric: fabric(),
  })

  constructor() {
    this.world.run(seconds(1))
    for (const index of [1, 2]) this.on(index, (context) => setRoutes(context, routesOf(index)))
    this.on(3, (context) => setRoutes(context, [{ to: "10.96.0.0/12", via: "10.0.16.1", device: "eth0" }]))
  }

  on(index: number, action: (context: Context) => void): this {
    this.world.input(actorId(index as HostId, 1), { type: "do", do: action })
    this.world.run((this.world.now + seconds(10)) as Micros)
    return this
  }

  request(index: number, address: string, port = 80, source = `10.244.${index}.2`): readonly string[] {
    const before = this.received(index).length
    this.on(index, (context) =>
      exchange(context, source, { protocol: "tcp", address, port }, { type: "container/connect", tag: "t" }),
    )
    return this.received(index).slice(before)
  }

  received(index: number): readonly string[] {
    const { got } = (this.world.kernels[0]?.hosts[index - 1]?.actors[1]?.state as Peer | undefined) ?? { got: [] }
    return got.map(([, what]) => what)
  }

  fault(rule: Omit<Fault, "id">): this {
    this.world.input(0 as never, { type: "net/rule", rule: { id: "f", ...rule } })
    return this
  }
}

/** A simplified version of kube-proxy's rules for a Service with these endpoints. */
function chainsFor(endpoints: readonly string[], nodePort?: number): { readonly nat: Chains; readonly filter: Chains } {
  const service: readonly Rule[] = endpoints.map((_, i) => ({
    match: i < endpoints.length - 1 ? { probability: 1 / (endpoints.length - i) } : {},
    target: { type: "jump", chain: `KUBE-SEP-${i}` },
  }))
  const services: Rule[] =
    endpoints.length === 0
      ? []
      : [
          {
            match: { protocol: "tcp", destination: "10.96.0.9/32", port: 80 },
            target: { type: "jump", chain: "KUBE-SVC-A" },
          },
        ]
  const ports: Rule[] =
    nodePort === undefined
      ? []
      : [{ match: { destinationLocal: true }, target: { type: "jump", chain: "KUBE-NODEPORTS" } }]
  return deepFreeze({
    nat: {
      PREROUTING: [{ match: {}, target: { type: "jump", chain: "KUBE-SERVICES" } }],
      OUTPUT: [{ match: {}, target: { type: "jump", chain: "KUBE-SERVICES" } }],
      POSTROUTING: [{ match: { marked: true }, target: { type: "masquerade" } }],
      "KUBE-SERVICES": [...services, ...ports],
      "KUBE-NODEPORTS": [
        { match: { protocol: "tcp", port: nodePort ?? 0 }, target: { type: "jump", chain: "KUBE-EXT-A" } },
      ],
      "KUBE-EXT-A": [
        { match: {}, target: { type: "mark" } },
        { match: {}, target: { type: "jump", chain: "KUBE-SVC-A" } },
      ],
      "KUBE-SVC-A": service,
      ...Object.fromEntries(
        endpoints.map((address, i) => [
          `KUBE-SEP-${i}`,
          [{ match: { protocol: "tcp" }, target: { type: "dnat", address, port: 80 } }],
        ]),
      ),
    },
    filter:
      endpoints.length > 0
        ? {}
        : {
            FORWARD: [
              { match: { protocol: "tcp", destination: "10.96.0.9/32", port: 80 }, target: { type: "reject" } },
            ],
          },
  } as { nat: Chains; filter: Chains })
}

describe("packets between Pods", () => {
  it("are routed to a Pod on another node, which sees the client's address", () => {
    const net = new Network()
    expect(net.request(1, "10.244.2.2")).toEqual(["answer of pod-2"])
    expect(net.received(2)).toEqual(["asked by 10.244.1.2"])
  })

  it("stay on the node if the destination Pod is local", () =>
    expect(new Network().request(2, "10.244.2.2")).toEqual(["asked by 10.244.2.2", "answer of pod-2"]))

  it("are refused by a closed port, cannot reach an unused address, and are lost without a route", () => {
    const net = new Network()
    expect(net.request(1, "10.244.2.2", 81)).toEqual(["dial tcp 10.244.2.2:81: connect: connection refused"])
    expect(net.request(1, "10.244.1.9")).toEqual(["dial tcp 10.244.1.9:80: connect: no route to host"])
    expect(net.request(1, "10.244.2.9")).toEqual(["dial tcp 10.244.2.9:80: connect: no route to host"])
    net.on(1, (context) => setRoutes(context, routesOf(1).slice(0, 1)))
    expect(net.request(1, "10.244.2.2")).toEqual([])
  })

  it("take the most specific route, and the next one when it is removed", () => {
    const routesTaken = (net: Network): readonly (string | undefined)[] => {
      const found: (string | undefined)[] = []
      net.on(
        1,
        (context) =>
          void found.push(
            ...["10.244.2.2", "10.244.9.1", "10.9.9.9", "11.0.0.1"].map(
              (address) => routeFor(networkOf(context).routes, address)?.to,
            ),
          ),
      )
      return found
    }
    const net = new Network().on(1, (context) =>
      ["10.244.2.0/24", "10.0.0.0/8", "10.244.0.0/16"].forEach((to) =>
        setRoute(context, { to, via: "10.0.16.2", device: "eth0" }),
      ),
    )
    expect(routesTaken(net)).toEqual(["10.244.2.0/24", "10.244.0.0/16", "10.0.0.0/8", undefined])
    net.on(1, (context) => removeRoute(context, "10.244.2.0/24"))
    expect(routesTaken(net)).toEqual(["10.244.0.0/16", "10.244.0.0/16", "10.0.0.0/8", undefined])
  })

  it("cannot reach a Pod whose sandbox is gone, even if its process is still running", () => {
    const net = new Network().on(2, (context) => void removeInterface(context, "10.244.2.2"))
    expect(net.request(1, "10.244.2.2", 81)).toEqual(["dial tcp 10.244.2.2:81: connect: no route to host"])
  })

  it("retransmit the SYN during a partition", () => {
    const net = new Network()
    net.fault({ from: ["node-1"], to: ["node-2"], effect: { type: "partition" } })
    net.on(
      1,
      (context) =>
        void exchange(
          context,
          "10.244.1.2",
          { protocol: "tcp", address: "10.0.16.2", port: 81 },
          {
            type: "container/connect",
            tag: "p",
          },
        ),
    )
    expect(net.received(1)).toEqual(["again", "again", "again"])
    net.world.input(0 as never, { type: "net/unrule", id: "f" })
    net.world.run((net.world.now + seconds(10)) as Micros)
    expect(net.received(1).at(-1)).toBe("dial tcp 10.0.16.2:81: connect: connection refused")
  })
})

describe("netfilter rules", () => {
  it("spread a Service's traffic about evenly over its endpoints", () => {
    const net = new Network()
    net.on(1, (context) => setTables(context, chainsFor(["10.244.1.2", "10.244.2.2"])))
    const answers = Array.from({ length: 60 }, () => net.request(1, "10.96.0.9").at(-1))
    const away = answers.filter((answer) => answer === "answer of pod-2").length
    expect(away).toBeGreaterThan(15)
    expect(away).toBeLessThan(45)
  })

  it("that jump in a loop drop the packet instead of hanging", () => {
    const round: Rule = { match: {}, target: { type: "jump", chain: "ROUND" } }
    const net = new Network().on(1, (context) =>
      setTables(context, { nat: {}, filter: { FORWARD: [round], ROUND: Array.from({ length: 10 }, () => round) } }),
    )
    expect(net.request(1, "10.244.2.2")).toEqual([])
  })

  it("reject a connection at once if a Service has no endpoints", () => {
    const net = new Network().on(1, (context) => setTables(context, chainsFor([])))
    expect(net.request(1, "10.96.0.9")).toEqual(["dial tcp 10.96.0.9:80: connect: connection refused"])
  })

  it("forward a NodePort to a Pod on another node with masquerading, and route the reply back", () => {
    const net = new Network().on(1, (context) => setTables(context, chainsFor(["10.244.2.2"], 30080)))
    expect(net.request(3, "10.0.16.1", 30080, "10.0.16.3")).toEqual(["answer of pod-2"])
    expect(net.received(2)).toEqual(["asked by 10.0.16.1"])
    expect(net.request(3, "10.0.16.1", 30081, "10.0.16.3")).toEqual([
      "dial tcp 10.0.16.1:30081: connect: connection refused",
    ])
  })

  it("apply to traffic routed through the node", () => {
    const net = new Network().on(1, (context) => setTables(context, chainsFor(["10.244.2.2"])))
    expect(net.request(3, "10.96.0.9", 80, "10.0.16.3")).toEqual(["answer of pod-2"])
  })

  it("are lost when the machine restarts", () => {
    const net = new Network().on(1, (context) => setTables(context, chainsFor(["10.244.2.2"])))
    net.world.input(actorId(1 as HostId, 0), { type: "host/restart" })
    net.world.run((net.world.now + seconds(10)) as Micros)
    net.on(1, (context) => expect(networkOf(context).tables.nat).toEqual({}))
  })
})

it("a datagram gets a reply, is refused by a closed port, and is lost at an unused address", () => {
  const net = new Network()
  for (const [address, port] of [
    ["10.244.2.2", 53],
    ["10.244.2.2", 54],
    ["10.244.2.9", 53],
  ] as const)
    net.on(1, (context) => sendDatagram(context, address, port, "who", "10.244.1.2"))
  expect(net.received(1)).toEqual(['name: "pod-2"', "port unreachable"])
})

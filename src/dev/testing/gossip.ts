import { Table } from "../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { fabric } from "../../machine/net/fabric.ts"
import { defaultLatencies, floorBetweenHosts } from "../../machine/net/places.ts"
import { call, listen, receive, respond, stream, push } from "../../machine/net/rpc.ts"
import { dial, noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import {
  actorId,
  type ActorId,
  type Body,
  type Context,
  type HostId,
  type HostSpec,
  type Program,
} from "../../core/sim/types.ts"
import type { Split } from "../../core/sim/world.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    testGossip: { readonly type: "tick" | "saved" }
  }
}

/**
 * The state of the program in a small simulation that tests the event loop (the kernel) and the network. Every host
 * makes calls, watches, writes to its disk and draws random numbers.
 */
interface GossipState {
  readonly net: Sockets
  readonly seen: Table<string, number>
  peer: string
  saved: number
  calls: number
}

const port = 7000
const tick: Body = { type: "tick" }
const saved: Body = { type: "saved" }

const gossip: Program<GossipState> = {
  name: "gossip",
  start(context) {
    listen(context, port)
    context.timer("tick", (context.now + 1 + context.draw("start", 1_000)) as Micros, tick)
    return { net: noSockets(), seen: new Table(), peer: "", saved: Number(context.disk.read("count") ?? 0), calls: 0 }
  },
  handle(state, body, context) {
    for (const delivery of receive(context, state.net, body) ?? []) {
      if (delivery.type === "request") {
        const watching = (delivery.payload as { watch?: boolean }).watch === true
        respond(
          context,
          state.net,
          delivery.handle,
          { at: context.now, from: context.hostName },
          watching ? "more" : "done",
        )
        if (watching) push(context, state.net, delivery.handle, [{ seen: state.seen.size }])
      } else if (delivery.type === "broken" && delivery.connection === state.peer) state.peer = ""
      state.seen.set(`${delivery.type}/${context.now % 97}`, context.now)
    }
    if (body.type === "saved") state.saved++
    if (body.type === "tick") onTick(state, context)
  },
}

function onTick(state: GossipState, context: Context): void {
  state.calls++
  if (state.peer === "") state.peer = dial(context, state.net, `10.0.0.${1 + context.draw("peer", hostCount)}`, port)
  const send = context.draw("ask", 4) === 0 ? stream : call
  send(context, state.net, state.peer, { watch: send === stream, n: state.calls }, state.calls, seconds(5))
  context.disk.write("count", state.calls)
  context.disk.sync(saved)
  context.timer("tick", (context.now + 1 + context.draw("pause", millis(400))) as Micros, tick)
}

const hostCount = 6

/** A process on the first host that partitions, crashes and restarts the other hosts, as the scenario runner does. */
const faultInjector: Program = {
  name: "director",
  start(context) {
    context.backgroundTimer("deed", (context.now + seconds(2)) as Micros, tick)
    return {}
  },
  handle(_, __, context) {
    const host = (2 + context.draw("whom", hostCount - 1)) as HostId
    const at = (context.now + millis(1)) as Micros
    const cut = {
      type: "net/rule",
      rule: { id: "directed", from: [`host-${host}`], to: ["*"], effect: { type: "partition" } },
    } as Body
    const faults = [cut, { type: "net/unrule", id: "directed" }, { type: "host/crash" }, { type: "host/restart" }]
    const fault = faults[context.draw("deed", faults.length)] as Body
    context.send(fault.type.startsWith("net/") ? (0 as ActorId) : actorId(host, 0), 0, at, fault)
    context.backgroundTimer("deed", (context.now + seconds(1) + context.draw("pause", 3_000_000)) as Micros, tick)
  },
}

/**
 * Six hosts: five in three zones, and the first outside any zone. With `injectsFaults`, the first host injects faults
 * into the others.
 */
export function gossipSetup(seed: number, injectsFaults = false): Setup {
  const hosts: HostSpec[] = Array.from({ length: hostCount }, (_, i) => ({
    name: `host-${i + 1}`,
    facts: { address: `10.0.0.${i + 1}`, zone: i === 0 ? "" : `zone-${"abc"[i % 3]}` },
    units: (injectsFaults && i === 0 ? ["gossip", "director"] : ["gossip"]).map((name) => ({
      name,
      program: name,
      config: null,
      restartMicros: seconds(1),
    })),
    fsyncMicros: millis(1),
    startMicros: 0 as Micros,
    bootMicros: seconds(2),
  }))
  return {
    seed,
    epochMicros: 0,
    hosts,
    programs: { gossip, director: faultInjector },
    fabric: fabric(),
    strict: true,
  }
}

/**
 * Splits the hosts into `shards` groups that are simulated separately. Messages between the groups are cloned, as they
 * are between workers.
 */
export function gossipSplit(setup: Setup, shards: number): Split {
  const shardOf = (host: HostId): number => (host - 1) % shards
  return { shards, shardOf, floor: floorBetweenHosts(defaultLatencies), carry: (events) => structuredClone(events) }
}

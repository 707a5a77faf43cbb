import { withEntry } from "../../core/api/calls/directory.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Table } from "../../core/base/table.ts"
import type { Body, Context, Event, Fabric, HostId, State } from "../../core/sim/types.ts"
import { isDatagram, forwardDatagram } from "./datagram.ts"
import { directoryIn } from "./directory.ts"
import { isExchange, forwardExchange, reportConnected, resetExchange } from "./exchange.ts"
import type { HostNetwork } from "./host-network.ts"
import { isLocal, refuseLocally } from "./local.ts"
import { isForwardedPacket, forwardFrame, forwardOpen } from "./forwarding.ts"
import { isRelay, bindingNamesOf, forwardReply } from "./packet-header.ts"
import {
  addPlace,
  defaultLatencies,
  fabricOf,
  initialState,
  type FabricState,
  type Latencies,
  type Place,
  type Rule,
} from "./places.ts"
import { isFiltered, setPolicyFilter } from "./policy-filter.ts"
import { closeAll, isPacket, sendClose, type Sockets } from "./sockets.ts"
import { decapsulate, isVxlanPacket } from "./vxlan.ts"

/**
 * Adds ("net/rule") or removes ("net/unrule") a network fault. If the simulation is split across workers (shards), all
 * of them apply it at the same simulated time.
 */
export type FabricInput =
  | { readonly type: "net/rule"; readonly rule: Rule }
  | { readonly type: "net/unrule"; readonly id: string }

declare module "../../core/sim/types.ts" {
  interface Messages {
    fabric: FabricInput
  }
}

/**
 * Creates the simulated network between hosts (the fabric). It reads `address` and `zone` from the `facts` in each
 * host's spec, and derives the latency between two hosts from their zones.
 */
export function fabric(latencies: Latencies = defaultLatencies): Fabric {
  return {
    initial: (hosts) => initialState(hosts, latencies),
    input: applyInput,
    join: (state, spec) => addPlace(state as FabricState, spec),
    bindingsOf,
    needsAcknowledgement: (body) => isExchange(body) && body.wantsConnected === true,
    acknowledge,
    refuse,
    ended,
  }
}

function applyInput(state: State, body: Body): boolean {
  const own = state as FabricState
  if (body.type === "net/rule")
    own.rules = deepFreeze([...own.rules.filter(({ id }) => id !== body.rule.id), body.rule])
  else if (body.type === "net/unrule") own.rules = deepFreeze(own.rules.filter(({ id }) => id !== body.id))
  else if (body.type === "directory/entry") own.directory = withEntry(directoryIn(own), body.entry)
  else if (body.type === "hypervisor/power") {
    const others = (own.poweredOff ?? []).filter((host) => host !== body.host)
    own.poweredOff = Object.freeze(body.on ? others : [...others, body.host])
  } else return false
  return true
}

/**
 * The names under which a process may have bound `binding`, the destination of a request from the same host, most
 * specific first. A process that binds port "*" of a TCP address gets the requests for all ports that nothing else has
 * bound.
 */
const localNames = (binding: string): readonly string[] =>
  binding.startsWith("tcp/") ? [binding, binding.replace(/:\d+$/, ":*")] : [binding]

const noBindings: readonly string[] = Object.freeze([])

function bindingsOf(host: HostId, state: State, body: Body, stack: State): readonly string[] {
  const header = isPacket(body)
    ? body.frame.type === "open"
      ? body.frame.passage
      : undefined
    : isExchange(body) || isDatagram(body)
      ? body.passage
      : undefined
  if (!header) return isLocal(body) ? localNames(body.binding) : noBindings
  // If the host filters traffic to this address, match no process yet. The packet then goes to `refuse`, which applies
  // the host's rules and, if they accept it, delivers it again with `admitted` set.
  const { network } = stack as { readonly network?: HostNetwork }
  return network && !header.admitted && isFiltered(network, header.to.address)
    ? noBindings
    : bindingNamesOf(state as FabricState, host, header.to)
}

function acknowledge(stack: Context, { body }: Event): void {
  if (isExchange(body)) reportConnected(stack, body)
}

/**
 * Handles a message that no process accepts. Traffic for other destinations is forwarded, and traffic for a port with
 * no listener is refused. A packet for a connection whose process has exited gets a TCP reset.
 */
function refuse(stack: Context, event: Event): void {
  const { body } = event
  if (isVxlanPacket(body)) return decapsulate(stack, body)
  if (isRelay(body)) return forwardReply(stack, body)
  if (isExchange(body)) return forwardExchange(stack, body)
  if (isDatagram(body)) return forwardDatagram(stack, body)
  if (isLocal(body)) return refuseLocally(stack, body)
  if (isForwardedPacket(body)) return forwardFrame(stack, body)
  if (!isPacket(body) || body.frame.type === "close") return
  if (body.frame.type === "open") return forwardOpen(stack, body, body.frame.passage)
  sendClose(stack, body.connection, body.source, body.sourceIncarnation, {
    code: "reset",
    message: `read tcp ${placeOf(stack).name}: connection reset by peer`,
  })
}

const placeOf = (stack: Context): Place => fabricOf(stack).places[stack.host - 1] as Place

/** Closes an exited process's connections, and resets its unanswered exchanges. */
function ended(stack: Context, state: State): void {
  type Server = { readonly unanswered?: Table<number, Body> }
  const { net, processes, memory, ...own } = state as Server & {
    readonly net?: Sockets
    readonly memory?: Server & { readonly service?: object }
    readonly processes?: { readonly nodes?: Server }
  }
  if (net) closeAll(stack, net)
  // The process with `networkPolicies` is the kindnet agent. It fails open: while it is not running, packets bypass the
  // NetworkPolicies.
  if ("networkPolicies" in state) setPolicyFilter(stack, undefined)
  // Of the servers that a shell execs, only version 2 of the demo server is included. Recordings depend on the others'
  // clients timing out.
  const execed: Server = memory?.service ? memory : {}
  for (const { unanswered } of [own, execed, processes?.nodes ?? {}])
    for (const request of unanswered?.values() ?? []) if (isExchange(request)) resetExchange(stack, request)
}

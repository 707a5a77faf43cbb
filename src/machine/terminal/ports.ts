// Ports on which a command such as `kubectl port-forward` listens.
import { respondToExchange, refuseExchange, type Exchange, type PortResult } from "../net/exchange.ts"
import { networkOf, ownAddress } from "../net/host-network.ts"
import type { Body, Context } from "../../core/sim/types.ts"
import type { Connection, Effect } from "./effects.ts"
import type { Terminal } from "./machine.ts"

/** Whether a container has the port, as with `docker run -p`. */
const isPublished = (context: Context, port: number): boolean =>
  networkOf(context)
    .interfaces.values()
    .some(({ portMappings = [] }) => portMappings.some((each) => each.hostPort === port && each.protocol === "tcp"))

/** False if a running command already listens there. The terminal keeps a port's binding, and refuses connections once its command has ended. */
export function listenOn(
  { state, context }: Terminal,
  flow: number,
  { port, isPublic, pod }: Extract<Effect, { type: "listen" }>,
): boolean {
  if (isPublished(context, port)) return false
  const holder = state.ports.get(port)?.flow
  if (holder === undefined ? !context.bind(`tcp/127.0.0.1:${port}`) : state.calls.has(holder)) return false
  const outer = `tcp/${ownAddress(context)}:${port}`
  context.unbind(outer)
  if (isPublic && !context.bind(outer)) {
    if (holder === undefined) context.unbind(`tcp/127.0.0.1:${port}`)
    return false
  }
  state.ports.set(port, Object.freeze({ flow, pod }))
  return true
}

/** The command that accepts a connection, and the item to deliver to it. Undefined if the connection was refused. */
export function accept(
  { state, context }: Terminal,
  exchange: Exchange,
): { readonly flow: number; readonly connection: Connection } | undefined {
  const { from, tag, passage, binding: _binding, ...request } = exchange
  const { port } = passage.to
  const flow = state.ports.get(port)?.flow ?? 0
  if (state.calls.has(flow))
    return { flow, connection: { type: "connection", port, request, client: { from, tag, passage } } }
  refuseExchange(context, exchange)
  return undefined
}

/** Without a result the connection is closed. */
export function reply({ context }: Terminal, { client }: Connection, result: PortResult | null): void {
  const { tag } = client
  const body: Body = result
    ? { type: "container/outcome", tag, result }
    : { type: "exchange/failed", tag, error: { code: "closed", message: "EOF" } }
  respondToExchange(context, client, body)
}

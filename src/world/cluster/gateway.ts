import type { Json } from "../../core/base/json.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import { seconds } from "../../core/base/time.ts"
import type { HttpRequest, HttpResponse, User } from "../../machine/net/http.ts"
import { cancel, receive, stream, upload, type Delivery, type Handle } from "../../machine/net/rpc.ts"
import { dial, noSockets, type NetError, type Sockets } from "../../machine/net/sockets.ts"
import type { Setup } from "../../core/sim/kernel-api.ts"
import { actorId, type ActorId, type Body, type Context, type HostId, type Program } from "../../core/sim/types.ts"

/** An input to the gateway from outside the simulation. Its outputs carry the same `id`. */
export type GatewayInput =
  | { readonly type: "http/request"; readonly id: number; readonly request: Omit<HttpRequest, "user"> }
  | { readonly type: "http/upload"; readonly id: number; readonly items: readonly Json[] }
  /** The client no longer needs the response, or the rest of it. */
  | { readonly type: "http/cancel"; readonly id: number }

declare module "../../core/sim/types.ts" {
  interface Messages {
    gateway: GatewayInput
  }
}

/** An output of the gateway to the outside of the simulation. */
export type GatewayOutput =
  /** The response. With `more` it is the head of a stream, which continues until "http/end" or "http/failed". */
  | { readonly type: "http/head"; readonly id: number; readonly response: HttpResponse; readonly more: boolean }
  | { readonly type: "http/chunk"; readonly id: number; readonly items: readonly Json[] }
  | { readonly type: "http/end"; readonly id: number }
  | { readonly type: "http/failed"; readonly id: number; readonly error: NetError }

interface GatewayState {
  readonly net: Sockets
  readonly server: string
  /** The single connection, which multiplexes all requests as in HTTP/2; empty if there is none. */
  connection: string
  /** The requests in flight, by their external ID. */
  readonly open: Table<number, Handle>
}

const port = 6443
/** How long to wait for the head of a response: slightly longer than the API server's own request timeout. */
const headTimeout = seconds(64)

/**
 * The TLS identity of every forwarded request. The gateway has no client certificate, so a request must authenticate
 * with a token.
 */
const anonymous: User = deepFreeze({ name: "system:anonymous", groups: ["system:unauthenticated"] })

/** Runs on the laptop and forwards requests from outside the simulation to the API server, and the responses back. */
const gateway: Program<GatewayState, { readonly server: string }> = {
  name: "gateway",
  start: (_, config) => ({
    net: noSockets(),
    server: config.server,
    connection: "",
    open: new Table(),
  }),
  handle(state, body, context) {
    if (isInput(body)) return onInput(state, context, body)
    const deliveries = receive(context, state.net, body) ?? []
    // Forget a broken connection first, so that the retry of a failed request opens a new one.
    for (const delivery of deliveries)
      if (delivery.type === "broken" && delivery.connection === state.connection) state.connection = ""
    for (const delivery of deliveries)
      if ("tag" in delivery) onDelivery(state, context, delivery.tag as number, delivery)
  },
}

/** Adds the gateway process to the learner's simulated laptop. Returns the new setup and the gateway's actor ID. */
export function withGateway(setup: Setup): { readonly setup: Setup; readonly gateway: ActorId } {
  const index = setup.hosts.findIndex(({ facts }) => facts["role"] === "laptop")
  const laptop = setup.hosts[index]
  const terminal = laptop?.units.find(({ name }) => name === "terminal")
  if (!laptop || !terminal) throw new Error("a world without a laptop has no gateway")
  const units = [...laptop.units, { ...terminal, name: "gateway", program: "gateway" }]
  // The gateway's slot is its position among the laptop's processes. Processes with an `inputPrefix` are not counted,
  // because they start on demand and get their slots only then.
  const slot = units.filter(({ inputPrefix }) => inputPrefix === undefined).length
  const hosts = setup.hosts.with(index, { ...laptop, units })
  return {
    setup: { ...setup, hosts, programs: { ...setup.programs, gateway } },
    gateway: actorId((index + 1) as HostId, slot),
  }
}

const isInput = (body: Body): body is GatewayInput => body.type.startsWith("http/")

function onInput(state: GatewayState, context: Context, input: GatewayInput): void {
  if (input.type === "http/request") return send(state, context, input.id, input.request)
  if (input.type === "http/cancel") return cancelRequest(state, context, input.id)
  const handle = state.open.get(input.id)
  if (handle) upload(context, state.net, handle, deepFreeze(input.items))
}

const emit = (context: Context, output: GatewayOutput): void => context.output(output)

function send(state: GatewayState, context: Context, id: number, request: Omit<HttpRequest, "user">): void {
  if (state.connection === "") state.connection = dial(context, state.net, state.server, port)
  const payload: HttpRequest = deepFreeze({ ...request, user: anonymous })
  state.open.set(id, stream(context, state.net, state.connection, payload, id, headTimeout))
}

function cancelRequest(state: GatewayState, context: Context, id: number): void {
  const handle = state.open.get(id)
  if (handle) cancel(context, state.net, handle)
  state.open.delete(id)
}

function onDelivery(
  state: GatewayState,
  context: Context,
  id: number,
  delivery: Extract<Delivery, { readonly tag: unknown }>,
): void {
  if (delivery.type === "chunk")
    return emit(context, { type: "http/chunk", id, items: delivery.items as readonly Json[] })
  if (delivery.type !== "response" || !delivery.more) state.open.delete(id)
  if (delivery.type === "response")
    return emit(context, { type: "http/head", id, response: delivery.payload as HttpResponse, more: delivery.more })
  if (delivery.type === "ended") return emit(context, { type: "http/end", id })
  emit(context, { type: "http/failed", id, error: delivery.error })
}

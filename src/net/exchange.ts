import { millis, seconds, type Micros } from "../base/time.ts"
import type { ActorId, Body, Context } from "../sim/types.ts"
import { newFlow, type Endpoint } from "./host-network.ts"
import type { LocalAsk } from "./local.ts"
import { onwardOf, redirected, sendBack, sendTo, type Passage, type Step } from "./passage.ts"
import type { PolicyDrop } from "./policy-rules.ts"
import type { NetError } from "./sockets.ts"
import { wayOf, type Way } from "./ways.ts"

/**
 * A short TCP exchange, with the handshake and the request modelled as one message and the response as another. The
 * request takes three one-way trips, and the response one. It reaches the port's listener like a {@link LocalRequest},
 * and the listener replies with {@link respondToExchange}.
 */
export interface Exchange extends LocalAsk {
  readonly passage: Passage
}

/**
 * Sent to the client when an exchange is refused, reset or unreachable. A dropped exchange produces nothing, so the
 * client needs its own timeout.
 */
export interface ExchangeFailed extends Body {
  readonly type: "exchange/failed"
  readonly tag: string
  readonly error: NetError
  readonly passed?: Passed
}

/** The path that a request took, included in every response. `steps` is present only for traced requests. */
export interface Passed extends Pick<Passage, "to" | "client" | "flow" | "via" | "steps"> {
  /** The responding process and its incarnation. Undefined if the host's network stack responded. */
  readonly server?: { readonly actor: ActorId; readonly incarnation: number }
}

/** The path of an established connection that is kept open. */
export type Connected = Passed & Required<Pick<Passed, "server">>

/** Tells the client to retransmit a dropped SYN. Pass it to {@link retryOpen}. */
export interface OpenAgain extends Body {
  readonly type: "exchange/again"
  readonly ask: Body & { readonly tag: string }
  readonly source: string
  readonly to: Endpoint
  readonly flow: number
  readonly tries: number
  readonly traced: boolean
  /** Set if a NetworkPolicy dropped the last attempt. It is for explanations: a real client only sees a timeout. */
  readonly dropped?: { readonly at: Micros; readonly by: PolicyDrop }
  /** The route of the last attempt, if it left this host. Connection tracking keeps its endpoint. */
  readonly way?: Way
}

export const isExchange = (body: Body): body is Exchange => "passage" in body && "binding" in body

/** TCP's initial retransmission timeouts for a SYN and for data. They double with each retry. */
const synFirst = seconds(1)
const dataFirst = millis(200)
/** Linux retries a SYN six times. */
const triesMax = 6
/** Linux reports "no route to host" after this long without a reply from an on-link neighbour. */
const unreachableMicros = seconds(3)

/**
 * Sends a request to an address and port, through this host's rules and routes, and returns the route taken. `source`
 * is the client's Pod or host address. The response, or an {@link ExchangeFailed}, arrives with the request's tag.
 */
export function exchange(
  context: Context,
  source: string,
  to: Endpoint,
  ask: Body & { readonly tag: string },
  traced = false,
): Way {
  return open(context, { source, to, ask, flow: newFlow(context), tries: 0, traced })
}

/**
 * Sends a request on an open connection, in one one-way trip. It keeps the target chosen when the connection was
 * opened, even if the rules have changed. If the server has exited, the client gets a reset. A request dropped by a
 * partition is not retransmitted.
 */
export function exchangeAlong(
  context: Context,
  { to, client, flow, via, server }: Connected,
  ask: Body & { readonly tag: string },
  traced = false,
): void {
  const steps: Pick<Passage, "steps"> = traced
    ? { steps: [{ host: context.host, at: context.now, to, chains: [] }] }
    : {}
  const passage: Passage = { to, client, flow, incarnation: context.incarnation, via, established: true, ...steps }
  const asked: Exchange = { ...ask, binding: bindingOf(to), from: context.self, passage }
  sendBack(context, server.actor, { incarnation: server.incarnation, flow, via: via.toReversed() }, asked, dataFirst, [
    client,
    to.address,
  ])
}

const bindingOf = ({ protocol, address, port }: Endpoint): string => `${protocol}/${address}:${port}`

/** Retransmits the SYN. */
export const openAgain = (context: Context, again: OpenAgain): Way => open(context, again)

function open(context: Context, { source, to, ask, flow, tries, traced, way: tracked }: Omit<OpenAgain, "type">): Way {
  const way = tracked ?? wayOf(context, flow, source, to)
  const opening: Pick<Passage, "opening"> = context.firstRelease ? {} : { opening: { source, to, tries, way } }
  if (way.type === "rejected") fail(context, context.self, context.incarnation, ask.tag, refusedBy(to), 40 as Micros)
  else if (way.type === "unreachable")
    fail(context, context.self, context.incarnation, ask.tag, noRoute(to), unreachableMicros)
  else if (way.type === "lost" && way.drop)
    retransmit(context, context.self, context.incarnation, way.drop, { ask, source, to, flow, tries, traced })
  else if (
    way.type === "to" &&
    !sendTo(context, way.host, exchangeOf(context, way, ask, flow, traced, opening), 3, synFirst, [
      source,
      way.to.address,
    ]) &&
    tries < triesMax
  ) {
    const again: OpenAgain = { type: "exchange/again", ask, source, to, flow, tries: tries + 1, traced }
    context.round(`exchange/${ask.tag}`, (context.now + synFirst * (1 << tries)) as Micros, again)
  }
  return way
}

/** Has the client send its SYN again after TCP's backoff. The host that dropped it schedules this, which saves a timer for every connection. */
function retransmit(
  context: Context,
  client: ActorId,
  incarnation: number,
  by: PolicyDrop,
  attempt: Omit<OpenAgain, "type">,
): void {
  const { tries } = attempt
  if (tries >= triesMax) return
  const again: OpenAgain = { ...attempt, type: "exchange/again", tries: tries + 1, dropped: { at: context.now, by } }
  context.send(client, incarnation, (context.now + synFirst * (1 << tries)) as Micros, again)
}

function exchangeOf(
  context: Context,
  { to, source, chains }: Extract<Way, { type: "to" }>,
  ask: Body & { readonly tag: string },
  flow: number,
  traced: boolean,
  opening: Pick<Passage, "opening">,
): Exchange {
  const passage: Passage = {
    to,
    client: source,
    flow,
    incarnation: context.incarnation,
    via: [],
    ...opening,
    ...(traced ? { steps: [stepOf(context, to, chains)] } : {}),
  }
  return { ...ask, binding: bindingOf(to), from: context.self, passage }
}

const stepOf = ({ host, now }: Context, to: Endpoint, chains: readonly string[]): Step => ({
  host,
  at: now,
  to,
  chains,
})

/** Sends the response to an exchange. */
export function answerExchange(
  context: Context,
  { from, passage }: Pick<Exchange, "from" | "passage">,
  body: Body,
): void {
  const here: Pick<Passage, "steps"> = passage.steps
    ? { steps: [...passage.steps, stepOf(context, passage.to, [])] }
    : {}
  const answer: Body & { readonly passed: Passed } = {
    ...body,
    passed: { ...passedOf(passage), ...here, server: { actor: context.self, incarnation: context.incarnation } },
  }
  sendBack(context, from, passage, answer, dataFirst, [passage.to.address, passage.client])
}

const passedOf = ({ to, client, flow, via, steps }: Passage): Passed => ({
  to,
  client,
  flow,
  via,
  ...(steps ? { steps } : {}),
})

/** Resets an exchange whose server has exited. */
export const resetExchange = (
  stack: Context,
  { from, passage, tag }: Pick<Exchange, "from" | "passage" | "tag">,
): void =>
  sendBack(
    stack,
    from,
    passage,
    failure(
      tag,
      {
        code: "reset",
        message: `read tcp ${passage.client}->${passage.to.address}:${passage.to.port}: read: connection reset by peer`,
      },
      passage,
    ),
    dataFirst,
  )

/** Handles an exchange that no local process listens for. It is forwarded by rules and routes, refused or dropped. */
export function passOn(stack: Context, asked: Exchange): void {
  const { passage, from, tag } = asked
  if (passage.established) return resetExchange(stack, asked)
  const onward = onwardOf(stack, passage)
  if (onward.type === "admitted")
    return stack.send(
      stack.self,
      0,
      (stack.now + 1) as Micros,
      { ...asked, passage: onward.passage } satisfies Exchange as Body,
    )
  if (onward.type === "refused" || onward.type === "rejected") return refuseExchange(stack, asked)
  if (onward.type === "unreachable")
    return fail(stack, from, passage.incarnation, tag, noRoute(passage.to), unreachableMicros, passage)
  if (onward.type === "lost" && onward.drop && passage.opening)
    retransmit(stack, from, passage.incarnation, onward.drop, {
      ...passage.opening,
      ask: asked,
      flow: passage.flow,
      traced: passage.steps !== undefined,
    })
  if (onward.type !== "on") return stack.lost(from, asked)
  const { to } = onward.passage
  const steps: Pick<Passage, "steps"> = passage.steps
    ? { steps: [...passage.steps, stepOf(stack, to, onward.chains)] }
    : {}
  const passed: Exchange = { ...asked, binding: bindingOf(to), passage: { ...onward.passage, ...steps } }
  sendTo(stack, onward.host, passed, 3, synFirst, redirected(passage, onward.passage))
}

/** Replies with "connection refused". */
export const refuseExchange = (
  stack: Context,
  { from, tag, passage }: Pick<Exchange, "from" | "tag" | "passage">,
): void => sendBack(stack, from, passage, failure(tag, refusedBy(passage.to), passage), dataFirst)

const refusedBy = ({ address, port }: Endpoint): NetError => ({
  code: "refused",
  message: `dial tcp ${address}:${port}: connect: connection refused`,
})
const noRoute = ({ address, port }: Endpoint): NetError => ({
  code: "unreachable",
  message: `dial tcp ${address}:${port}: connect: no route to host`,
})

const failure = (tag: string, error: NetError, passage?: Passage): ExchangeFailed => ({
  type: "exchange/failed",
  tag,
  error,
  ...(passage ? { passed: passedOf(passage) } : {}),
})

const fail = (
  context: Context,
  to: ActorId,
  incarnation: number,
  tag: string,
  error: NetError,
  after: Micros,
  passage?: Passage,
): void => context.send(to, incarnation, (context.now + after) as Micros, failure(tag, error, passage))

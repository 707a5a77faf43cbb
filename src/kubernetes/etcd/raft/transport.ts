import { deepFreeze } from "../../../core/base/freeze.ts"
import { seconds } from "../../../core/base/time.ts"
import { call, hangUp, type Handle } from "../../../machine/net/rpc.ts"
import { dial } from "../../../machine/net/sockets.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { MemberState } from "../member.ts"
import { parseUrl } from "../membership.ts"
import type { Envelope, PeerRequest } from "./messages.ts"

/** Identifies a peer request, and is returned with its response. */
export type PeerTag = { readonly peer: string } & (
  | { readonly ask: "vote"; readonly poll: boolean; readonly term: number }
  | { readonly ask: "append"; readonly term: number; readonly carries: boolean }
  | { readonly ask: "index"; readonly read: number }
  | { readonly ask: "forward"; readonly client: Handle | undefined }
  | { readonly ask: "members" }
)

/** `responseTimeout` limits the wait for a peer's response, and `dialTimeout` the wait for a connection to it. */
const responseTimeout = seconds(1)
const dialTimeout = seconds(5)
/** A forwarded client request gets etcd's full request timeout. */
const forwardTimeout = seconds(7)

export const isPeerTag = (tag: unknown): tag is PeerTag => typeof tag === "object" && tag !== null && "peer" in tag

/** Sends a request over the single connection to that peer. */
export function sendToPeer(state: MemberState, context: Context, request: PeerRequest, tag: PeerTag): void {
  const {
    net,
    group: { links, others },
  } = state
  let link = links.get(tag.peer)
  if (link === undefined) {
    const { host = "", port = 0 } = parseUrl(others[tag.peer] ?? "") ?? {}
    links.set(tag.peer, (link = dial(context, net, host, port, undefined, state.peerTls)))
  }
  const message: PeerRequest & Envelope = { ...request, cluster: state.clusterId, from: state.id, to: tag.peer }
  call(
    context,
    net,
    link,
    deepFreeze(message),
    Object.freeze(tag),
    tag.ask === "forward" ? forwardTimeout : responseTimeout,
  )
}

/**
 * Closes a peer's connection if it has been silent too long, so that the next request redials. Returns the tags of the
 * requests abandoned with it.
 */
export function closeIfSilent(state: MemberState, context: Context, peer: string): readonly PeerTag[] {
  const {
    net,
    group: { links },
  } = state
  const link = links.get(peer)
  const connection = link === undefined ? undefined : net.connections.get(link)
  if (
    link === undefined ||
    (connection && context.now < connection.lastReadAt + (connection.state === "open" ? responseTimeout : dialTimeout))
  )
    return []
  const lost = net.calls
    .values()
    .filter(({ connection: on }) => on === link)
    .map(({ tag }) => tag as PeerTag)
  hangUp(context, net, link)
  links.delete(peer)
  return lost
}

/** Removes a broken connection. */
export function forgetLink({ group: { links } }: MemberState, connection: string): void {
  for (const [peer, link] of links.clone().entries()) if (link === connection) links.delete(peer)
}

// A call or a stream in a protocol other than HTTP, each on a connection of its own.
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Micros } from "../../core/base/time.ts"
import { ownAddress } from "../net/host-network.ts"
import { call, type Handle, stream } from "../net/rpc.ts"
import { dial, type NetError, type Sockets } from "../net/sockets.ts"
import type { ClientTls } from "../net/tls.ts"
import type { Context } from "../../core/sim/types.ts"

/** Its result is an {@link RpcOutcome}. The items of a stream are then read with "next". */
export interface RpcEffect {
  readonly type: "rpc"
  readonly address: string
  readonly port: number
  readonly tls: ClientTls | undefined
  readonly payload: object
  readonly streams: boolean
  readonly withinMicros: Micros
}

export type RpcOutcome = { readonly response: unknown } | { readonly error: NetError }

export function sendRpc(context: Context, net: Sockets, request: RpcEffect, tag: unknown): Handle {
  const address = request.address.startsWith("127.") ? ownAddress(context) : request.address
  const connection = dial(context, net, address, request.port, undefined, request.tls)
  return (request.streams ? stream : call)(
    context,
    net,
    connection,
    deepFreeze(request.payload),
    tag,
    request.withinMicros,
  )
}

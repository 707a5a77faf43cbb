import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { end, listen, push, receive, respond, type Handle } from "../../machine/net/rpc.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Program } from "../../core/sim/types.ts"

/**
 * A scripted server's response to one request. A stream sends its chunks immediately, and then ends if `ends` is set.
 */
export interface ScriptedResponse {
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: Json
  readonly chunks?: readonly (readonly Json[])[]
  readonly ends?: boolean
  /** Items that the stream sends after a delay. */
  readonly later?: { readonly micros: Micros; readonly items: readonly Json[] }
  /** Never respond. */
  readonly silent?: boolean
}

export interface ReceivedRequest {
  readonly at: Micros
  readonly request: HttpRequest
}

interface LaterTimer {
  readonly type: "scripted/later"
  readonly handle: Handle
  readonly items: readonly Json[]
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    testScriptedServer: LaterTimer
  }
}

interface ScriptedState {
  readonly net: Sockets
  readonly serverRequests: Table<number, ReceivedRequest>
}

/**
 * A mock API server that returns scripted responses in order, and then repeats the last one. Each script is keyed by a
 * substring of the request paths that it serves.
 */
export function scriptedServer(scripts: Readonly<Record<string, readonly ScriptedResponse[]>>): Program<ScriptedState> {
  return {
    name: "kube-apiserver",
    start(context) {
      listen(context, 6443)
      return { net: noSockets(), serverRequests: new Table() }
    },
    handle(state, body, context) {
      if (body.type === "scripted/later") return push(context, state.net, body.handle, body.items)
      for (const delivery of receive(context, state.net, body) ?? []) {
        if (delivery.type !== "request") continue
        const request = delivery.payload as HttpRequest
        const pathKey = Object.keys(scripts).find((each) => request.path.includes(each)) ?? ""
        const before = state.serverRequests
          .values()
          .filter((received) => received.request.path.includes(pathKey)).length
        state.serverRequests.set(state.serverRequests.size, deepFreeze({ at: context.now, request }))
        const lines = scripts[pathKey] ?? []
        const line = lines[Math.min(before, lines.length - 1)]
        if (!line || line.silent) continue
        const { status = 200, headers = {}, body: content = null, chunks, ends, later } = line
        respond(
          context,
          state.net,
          delivery.handle,
          deepFreeze({ status, headers, body: content }),
          chunks ? "more" : "done",
        )
        for (const chunk of chunks ?? []) push(context, state.net, delivery.handle, deepFreeze(chunk))
        const timer =
          later && deepFreeze<LaterTimer>({ type: "scripted/later", handle: delivery.handle, items: later.items })
        if (timer)
          context.timer(`later/${state.serverRequests.size}`, (context.now + (later?.micros ?? 0)) as Micros, timer)
        if (chunks && ends) end(context, state.net, delivery.handle)
      }
    },
  }
}

/** A watch event for a Lease. */
export const leaseEvent = (type: string, name: string, revision: number, more: JsonObject = {}): JsonObject => ({
  type,
  object: {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { name, namespace: "default", uid: `uid-of-${name}`, resourceVersion: String(revision), ...more },
  },
})

/** The bookmark that ends a watch's initial events. */
export const initialEnd = (revision: number): JsonObject => ({
  type: "BOOKMARK",
  object: {
    kind: "Lease",
    metadata: { resourceVersion: String(revision), annotations: { "k8s.io/initial-events-end": "true" } },
  },
})

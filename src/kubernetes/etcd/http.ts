// Plain HTTP requests to the client port.
import { deepFreeze } from "../../core/base/freeze.ts"
import type { HttpRequest } from "../../machine/net/http.ts"
import { type Handle, respond } from "../../machine/net/rpc.ts"
import type { Context } from "../../core/sim/types.ts"
import { etcdVersion, storageVersion } from "./config.ts"
import type { MemberState } from "./member.ts"

export function serveHttp(state: MemberState, context: Context, handle: Handle, request: HttpRequest): void {
  respond(context, state.net, handle, deepFreeze({ ...pageAt(state, request.path), headers: {} }))
}

export function pageAt(
  { store, leader }: MemberState,
  url: string,
): { readonly status: number; readonly body: string } {
  const path = url.replace(/\?.*$/, "")
  const versions = { etcdserver: etcdVersion, etcdcluster: storageVersion, storage: storageVersion }
  if (path === "/version") return { status: 200, body: JSON.stringify(versions) }
  if (path !== "/health") return { status: 501, body: `etcd's ${path} is not simulated\n` }
  const reason = store.alarm !== "" ? "ALARM NOSPACE" : leader === "" ? "RAFT NO LEADER" : ""
  return { status: reason === "" ? 200 : 503, body: JSON.stringify({ health: String(reason === ""), reason }) }
}

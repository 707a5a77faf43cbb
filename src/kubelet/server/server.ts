import { parseQuery } from "../../api/path.ts"
import type { ExecUp } from "../../net/exec.ts"
import type { HttpRequest } from "../../net/http.ts"
import type { Forward } from "../../net/port-forward.ts"
import { listen, respond, type Delivery, type Handle } from "../../net/rpc.ts"
import type { Context } from "../../sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { plainText, type ContainerRequest } from "./request.ts"
import { containerLogs, forgetFollowers, unfollow } from "./container-logs.ts"
import { attach, exec, execInput, hangUpExec } from "./exec.ts"
import { forwardInput, portForward } from "./port-forward.ts"
import { streamKey } from "./state.ts"
import { statusPage } from "./status-pages.ts"

/** The port of every kubelet's server. */
const kubeletPort = 10_250

/** Starts listening. Exits if another kubelet already has the port. */
export function openServer(context: Context): void {
  if (!listen(context, kubeletPort)) context.exit(1)
  forgetFollowers(context)
}

/**
 * Handles a request, uploaded data or a cancellation on a connection to the kubelet's port. Returns false for any other
 * type of delivery.
 */
export function onServed(state: KubeletState, context: Context, delivery: Delivery): boolean {
  if (delivery.type === "request") serve(state, context, delivery.handle, delivery.payload as HttpRequest)
  else if (delivery.type === "upload") {
    execInput(state, context, delivery.handle, delivery.items as readonly ExecUp[])
    forwardInput(state, context, delivery.handle, delivery.items as readonly Forward[])
  } else if (delivery.type === "cancelled") {
    state.server.forwards.delete(streamKey(delivery.handle))
    unfollow(state, context, delivery.handle)
    hangUpExec(state, context, delivery.handle)
  } else return false
  return true
}

type Route = (state: KubeletState, context: Context, stream: Handle, request: ContainerRequest) => void

const streamRoutes: ReadonlyMap<string, Route> = new Map([
  ["exec", exec],
  ["attach", attach],
  ["portForward", portForward],
])

function routeOf(method: string, root: string): Route | undefined {
  if (method === "GET") return root === "containerLogs" ? containerLogs : undefined
  return method === "POST" ? streamRoutes.get(root) : undefined
}

function serve(state: KubeletState, context: Context, stream: Handle, { method, path }: HttpRequest): void {
  const [pathname = "", query = ""] = path.split("?")
  const page = method === "GET" ? statusPage(state, context, pathname) : undefined
  if (page) return respond(context, state.net, stream, page)
  const [, root = "", namespace = "", pod = "", container = "", ...more] = pathname.split("/").map(unescaped)
  const route = routeOf(method, root)
  if (!route || (container === "") !== (route === portForward) || more.length > 0)
    return respond(context, state.net, stream, plainText(404, "404: Page Not Found"))
  route(state, context, stream, { namespace, pod, container, query: parseQuery(query) })
}

/**
 * Decodes a URL path segment. A segment with invalid percent-escapes is returned unchanged, so it matches nothing. It
 * must not throw, because any client that reaches the port can send such a path.
 */
function unescaped(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

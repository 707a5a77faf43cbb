import { deepFreeze } from "../../core/base/freeze.ts"
import { plus, type Micros } from "../../core/base/time.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"
import { listen, receive, respond, type Handle } from "../../machine/net/rpc.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Context, Program } from "../../core/sim/types.ts"
import { cloudApiPort, failure, type CloudResponse } from "./api.ts"
import { cloudServices } from "./services.ts"

interface CloudApiState {
  readonly net: Sockets
}

/** A response that waits for the disk, and then for its operation. */
interface Pending {
  readonly type: "cloud/respond"
  readonly handle: Handle
  readonly response: HttpResponse
  readonly notBefore: Micros
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    cloudApi: Pending
  }
}

/** The cloud provider's API. While it is down nothing can be read or changed, but existing resources keep working. */
export const cloudApi: Program<CloudApiState> = {
  name: "cloud-api",
  start(context) {
    listen(context, cloudApiPort)
    return { net: noSockets() }
  },
  handle(state, body, context) {
    if (body.type === "cloud/respond") return respondWhenDue(state, context, body)
    for (const delivery of receive(context, state.net, body) ?? [])
      if (delivery.type === "request") serve(state, context, delivery.handle, delivery.payload as HttpRequest)
  },
}

function serve(state: CloudApiState, context: Context, handle: Handle, request: HttpRequest): void {
  const { status, body, takes = 0 as Micros } = route(context, request)
  const response = deepFreeze({ status, headers: {}, body })
  const pending: Pending = { type: "cloud/respond", handle, response, notBefore: plus(context.now, takes) }
  if (request.method === "GET") respondWhenDue(state, context, pending)
  else context.disk.sync(pending)
}

function route(context: Context, { method, path, body = null }: HttpRequest): CloudResponse {
  const [, version, collection, name = "", action = ""] = path.split("/")
  const service = cloudServices.find((each) => each.collection === collection)
  return version === "v1" && service
    ? service.handle({ method, name, action, body }, context)
    : failure(404, "UnknownResource", `the cloud API has no path ${path}`)
}

function respondWhenDue(state: CloudApiState, context: Context, pending: Pending): void {
  const { handle, response, notBefore } = pending
  if (notBefore > context.now) context.timer(`respond/${handle.connection}/${handle.stream}`, notBefore, pending)
  else respond(context, state.net, handle, response)
}

import { deepFreeze } from "../../../core/base/freeze.ts"
import { Table } from "../../../core/base/table.ts"
import { millis, type Micros } from "../../../core/base/time.ts"
import { listen, receive, respond, type Handle } from "../../net/rpc.ts"
import { noSockets, type Sockets } from "../../net/sockets.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import { hasNoRegistry } from "../images/absent.ts"
import type { DeclaredImage } from "../images/declared.ts"
import { parseReference } from "../../../core/api/images/reference.ts"
import { logIn } from "./accounts.ts"
import {
  registryPort,
  type LoginResponse,
  type PushResponse,
  type RegistryRequest,
  type RegistryResponse,
} from "./protocol.ts"
import { manifestFor, push, reserve } from "./repositories.ts"

interface RegistryState {
  readonly net: Sockets
  /** Transfers in progress. */
  readonly sending: Table<number, Handle>
  next: number
  readonly declared: readonly DeclaredImage[]
  /**
   * The full names of the images that have been deleted from the registry. Pulling one fails as if its tag did not
   * exist.
   */
  withheld: readonly string[]
}

/** Deletes the named images from the registry, or restores them. */
interface Withhold {
  readonly type: "registry/withhold" | "registry/restore"
  readonly images: readonly string[]
}

interface Sent {
  readonly type: "registry/sent"
  readonly transfer: number
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    registry: Withhold | Sent | { readonly type: "registry/synced" }
  }
}

/** 100 MB/s per node, plus 100 ms for the many small requests that make up a pull. */
const bytesPerMicro = 100
const overhead = millis(100)

/**
 * One process that simulates every registry. It serves the images that were pushed, those in the catalogue
 * (`images/catalogue.ts`), and generic placeholder images (stand-ins) for unknown third-party repositories.
 */
export const registry: Program<RegistryState, { readonly declared?: readonly DeclaredImage[] }> = {
  name: "registry",
  start(context, { declared = Object.freeze([]) }) {
    listen(context, registryPort)
    return { net: noSockets(), sending: new Table(), next: 1, declared, withheld: Object.freeze([]) }
  },
  handle(state, body, context) {
    if (body.type === "registry/sent") return sent(state, context, body)
    if (body.type === "registry/withhold" || body.type === "registry/restore") return withhold(state, body)
    for (const delivery of receive(context, state.net, body) ?? [])
      if (delivery.type === "request") onRequest(state, context, delivery.handle, delivery.payload as RegistryRequest)
  },
}

function withhold(state: RegistryState, { type, images }: Withhold): void {
  const names = images.map(fullName)
  const others = state.withheld.filter((name) => !names.includes(name))
  state.withheld = Object.freeze(type === "registry/withhold" ? [...others, ...names] : others)
}

/** Expands "nginx" to "docker.io/library/nginx:latest". */
function fullName(text: string): string {
  const reference = parseReference(text)
  return "error" in reference ? text : reference.full
}

function onRequest(state: RegistryState, context: Context, handle: Handle, request: RegistryRequest): void {
  if (request.type !== "layers") {
    respond(context, state.net, handle, deepFreeze(answer(state, context, request)))
    if (request.type !== "manifest") context.disk.sync({ type: "registry/synced" })
    return
  }
  const transfer = state.next++
  state.sending.set(transfer, handle)
  const timer: Sent = { type: "registry/sent", transfer }
  context.timer(
    `sent/${transfer}`,
    (context.now + overhead + Math.ceil(request.bytes / bytesPerMicro)) as Micros,
    timer,
  )
}

function answer(
  { declared, withheld }: RegistryState,
  { disk }: Context,
  request: Exclude<RegistryRequest, { type: "layers" }>,
): RegistryResponse | PushResponse | LoginResponse {
  const data = { disk, declared }
  switch (request.type) {
    case "manifest":
      if (withheld.includes(fullName(request.reference))) return { type: "no tag" }
      return manifestFor(data, request.reference, request.credentials ?? [])
    case "login":
      if (hasNoRegistry(request.host)) return { type: "no registry" }
      return { type: logIn(data, request.host, request.credentials) ? "accepted" : "bad credentials" }
    case "reserve":
      reserve(disk, request.repository)
      return { type: "accepted" }
    default:
      return push(data, request)
  }
}

function sent(state: RegistryState, context: Context, { transfer }: Sent): void {
  const handle = state.sending.get(transfer)
  state.sending.delete(transfer)
  if (handle) respond(context, state.net, handle, Object.freeze({ type: "layers" }))
}

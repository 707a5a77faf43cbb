import { Table } from "../base/table.ts"
import { millis, type Micros } from "../base/time.ts"
import { listen, receive, respond, type Handle } from "../net/rpc.ts"
import { noSockets, type Sockets } from "../net/sockets.ts"
import type { Body, Context, Program } from "../sim/types.ts"
import { findImage, type Missing } from "./images/index.ts"
import type { DeclaredImage } from "./images/declared.ts"
import type { StandInRule } from "./images/stand-in-ports.ts"
import { parseReference } from "./images/reference.ts"

/** A node's requests to a registry: an image's manifest, then its layers. */
export type RegistryRequest =
  | { readonly type: "manifest"; readonly reference: string }
  | { readonly type: "layers"; readonly bytes: number }

export interface Manifest {
  readonly sizeBytes: number
  readonly standIn?: StandInRule
  readonly declared?: DeclaredImage
}

export type RegistryResponse =
  | ({ readonly type: "manifest" } & Manifest)
  | { readonly type: Missing }
  | { readonly type: "layers" }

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
interface Withhold extends Body {
  readonly type: "registry/withhold" | "registry/restore"
  readonly images: readonly string[]
}

interface Sent extends Body {
  readonly type: "registry/sent"
  readonly transfer: number
}

export const registryPort = 443

/** 100 MB/s per node, plus 100 ms for the many small requests that make up a pull. */
const bytesPerMicro = 100
const overhead = millis(100)

/**
 * One process that simulates every public registry. It serves the images in the catalogue (`images/catalogue.ts`), and
 * generic placeholder images (stand-ins) for unknown third-party repositories.
 */
export const registry: Program<RegistryState> = {
  name: "registry",
  start(context, config) {
    const { declared = Object.freeze([]) } = config as { readonly declared?: readonly DeclaredImage[] }
    listen(context, registryPort)
    return { net: noSockets(), sending: new Table(), next: 1, declared, withheld: Object.freeze([]) }
  },
  handle(state, body, context) {
    if (body.type === "registry/sent") return sent(state, context, body as Sent)
    if (body.type === "registry/withhold" || body.type === "registry/restore") return withhold(state, body as Withhold)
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
  if (request.type === "manifest")
    return respond(
      context,
      state.net,
      handle,
      Object.freeze(
        state.withheld.includes(fullName(request.reference))
          ? { type: "no tag" }
          : manifest(state, context, request.reference),
      ),
    )
  const transfer = state.next++
  state.sending.set(transfer, handle)
  const timer: Sent = { type: "registry/sent", transfer }
  context.timer(
    `sent/${transfer}`,
    (context.now + overhead + Math.ceil(request.bytes / bytesPerMicro)) as Micros,
    timer,
  )
}

function manifest({ declared }: RegistryState, { firstRelease }: Context, text: string): RegistryResponse {
  const reference = parseReference(text)
  if ("error" in reference) return { type: "no repository" }
  const found = findImage(reference, firstRelease, declared)
  if (found.type !== "image") return found
  const { image, ...origin } = found
  return { ...origin, type: "manifest", sizeBytes: image.sizeBytes }
}

function sent(state: RegistryState, context: Context, { transfer }: Sent): void {
  const handle = state.sending.get(transfer)
  state.sending.delete(transfer)
  if (handle) respond(context, state.net, handle, Object.freeze({ type: "layers" }))
}

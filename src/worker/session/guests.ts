import type { GuestMessage } from "../protocol/embed-private.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"
import { Dispatcher } from "./dispatcher.ts"
import type { WorkerEnvironment } from "./environment.ts"
import type { Ping } from "./handle.ts"

/** The embeds of a page that share this worker. Each has a port and a cluster of its own. */
export class Guests {
  readonly #env: WorkerEnvironment
  readonly #guests = new Map<number, { readonly port: MessagePort; readonly dispatcher: Dispatcher }>()

  constructor(env: WorkerEnvironment) {
    this.#env = env
  }

  handle({ type, guest }: GuestMessage, port: MessagePort | undefined): void {
    this.#close(guest)
    if (type !== "guest/open" || !port) return
    const dispatcher = new Dispatcher({
      ...this.#env,
      respond: (response) => port.postMessage(response),
      workers: () => 1,
    })
    port.onmessage = ({ data }: MessageEvent<WorkerRequest | Ping>) =>
      data.type === "ping" ? port.postMessage(data) : dispatcher.dispatch(data)
    this.#guests.set(guest, { port, dispatcher })
  }

  /** Tells every guest that the worker is alive, or that a download blocks it. */
  ping(ping: Ping): void {
    for (const { port } of this.#guests.values()) port.postMessage(ping)
  }

  #close(guest: number): void {
    const { port, dispatcher } = this.#guests.get(guest) ?? {}
    this.#guests.delete(guest)
    port?.close()
    dispatcher?.close()
  }
}

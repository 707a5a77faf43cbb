// Notices when a command in a copy of the cluster changes something that would outlast it.
import { requestInfo } from "../../../core/api/path.ts"
import type { Actor } from "../../../core/sim/host.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { eventId, outside, type Body, type EventId } from "../../../core/sim/types.ts"
import type { HttpRequest } from "../../../machine/net/http.ts"
import { isPacket } from "../../../machine/net/sockets.ts"

/** Tools keep these up to date when they only read. */
const caches =
  /^(kubectl-cache|manifest-notices)\/|^kubeadm\/cri-socket$|^docker\/command-count$|^systemd-(boot|state)|\/\.ssh\/known_hosts$|\/\.cache\//

const isTerminal = (actor: Actor | undefined): boolean =>
  actor?.program === "terminal" || actor?.program === "node-shell"

/** These POST requests ask a question or open a stream, and store nothing. */
const storesNothing = /reviews$|\/(exec|attach|portforward|token)$/

function isWritingRequest(body: Body): boolean {
  if (!isPacket(body) || body.frame.type !== "request") return false
  const { method = "GET", path = "" } = body.frame.payload as Partial<HttpRequest>
  if (method === "GET" || method === "HEAD" || !path.startsWith("/api") || /[?&]dryRun=/.test(path)) return false
  const { resource, subresource } = requestInfo(method, path)
  return !storesNothing.test(subresource ? `${resource}/${subresource}` : resource)
}

/** Follows the effects of some inputs, because a scenario and the user's later commands use the same terminals. */
export class WriteWatch {
  hasWritten = false
  readonly #effects = new Set<EventId>()

  constructor(kernel: Kernel) {
    kernel.observer = {
      sent: ({ from, seq, cause, body }, _now, sender) => {
        if (from === outside || !this.#effects.has(cause)) return
        this.#effects.add(eventId(from, seq))
        this.hasWritten ||= isTerminal(sender) && isWritingRequest(body)
      },
      wrote: (key, writer) => {
        this.hasWritten ||= isTerminal(writer) && this.#effects.has(kernel.cause) && !caches.test(key)
      },
    }
  }

  follow(input: EventId): void {
    this.#effects.add(input)
  }
}

import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { FailedDial } from "../../../machine/net/packet-tap.ts"
import { eventId, type ActorId, type Event, type EventId } from "../../../core/sim/types.ts"
import type { HttpRequest } from "../../../machine/net/http.ts"
import { auditedRequests, type AuditedRequest } from "../../../teaching/diagnosis/facts/audit.ts"

const requestsMax = 40
const apiPaths = /^\/(apis?|openapi|version)\b/
const learnersPrograms = /^(kubectl|helm|curl)\b/i

/** A request of the learner that has reached no API server. */
export interface UnsentRequest extends Omit<FailedDial, "payload"> {
  readonly id: string
  readonly at: Micros
}

/** Keeps the learner's requests to the API server, which the audit log would soon drop among those of the cluster. */
export class ApiCapture {
  readonly #kernel: Kernel
  /** The events that have delivered a request which is not in the audit log yet. */
  readonly #awaited = new Set<EventId>()
  #requests: readonly AuditedRequest[] = []
  #unsent: readonly UnsentRequest[] = []

  constructor(kernel: Kernel) {
    this.#kernel = kernel
  }

  /** Call it for each event that an API server receives as a result of the learner's action. */
  arrived({ body, from, seq }: Event): void {
    const { frame } = body as { readonly frame?: { readonly payload?: Partial<HttpRequest> } }
    if (!learnersPrograms.test(frame?.payload?.headers?.["user-agent"] ?? "")) return
    this.#awaited.add(eventId(from, seq))
    if (this.#awaited.size > 4 * requestsMax)
      for (const oldest of this.#awaited) return void this.#awaited.delete(oldest)
  }

  /** Call it for each connection that has failed as a result of the learner's action. */
  unconnected(at: Micros, client: ActorId, { payload, ...failure }: FailedDial): void {
    const { path = "", headers = {} } = (payload ?? {}) as Partial<HttpRequest>
    if (!learnersPrograms.test(headers["user-agent"] ?? "") || !apiPaths.test(path)) return
    this.#unsent = [...this.#unsent, { ...failure, at, id: `unsent ${client} ${at}` }].slice(-requestsMax)
  }

  /** Also those that have reached no API server. */
  get all(): readonly (AuditedRequest | UnsentRequest)[] {
    return [...this.requests, ...this.#unsent]
  }

  /** Oldest first, without kubectl's discovery. */
  get requests(): readonly AuditedRequest[] {
    const answered =
      this.#awaited.size === 0
        ? []
        : auditedRequests(this.#kernel, ({ event, own }) => !own && this.#awaited.has(event))
    for (const { entry } of answered) this.#awaited.delete(entry.event)
    const notable = answered.filter(
      ({ entry }) => entry.code !== 0 && (!entry.resource.startsWith("/") || entry.code === 401),
    )
    if (notable.length > 0) this.#requests = [...this.#requests, ...notable].slice(-requestsMax)
    return this.#requests
  }
}

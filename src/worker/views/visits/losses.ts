import { seconds, type Micros } from "../../../core/base/time.ts"
import type { ConnectionTrace } from "../../observers/packets/connection-trace.ts"
import { isReported, type FollowedRequest } from "../../observers/packets/journey-log.ts"
import { nodeOfPort, type Journey, type Loss } from "../../protocol/visits.ts"

/** How long a place stays marked after a lost request was sent: at most, and if later ones have got through. */
const spans = { max: seconds(12), ifRecovered: seconds(3) }
const lossesMax = 12

function failureOf(trace: ConnectionTrace | undefined): Loss["failure"] {
  if (!trace) return "unresolved"
  if (trace.state === "answered") return trace.reply?.isError ? "error" : "silence"
  return isReported(trace) ? "refused" : "silence"
}

/** The stops at which requests were lost in the last seconds. */
export class RecentLosses {
  readonly #byStop = new Map<string, { readonly loss: Loss; readonly at: Micros; hasRecovered?: true }>()

  add({ source, stops, outcome, sentAt }: Journey, request: FollowedRequest | undefined): void {
    const passed = outcome === "served" ? [source, ...stops, ...stops.flatMap((stop) => nodeOfPort(stop) ?? [])] : []
    // A name works again once a call of that Pod has reached the Service of that name.
    const names = stops
      .filter((stop) => outcome === "served" && stop.startsWith("services/"))
      .map((stop) => stop.split("/")[2])
    for (const stop of [...passed, ...names.map((name) => `${source} ${name}`)]) {
      const entry = this.#byStop.get(stop)
      if (entry) entry.hasRecovered = true
    }
    const name = request?.name
    const end = name === undefined ? (stops.at(-1) ?? source) : `${source} ${name}`
    const known = this.#byStop.get(end)?.loss
    if (outcome !== "lost" || (!known && this.#byStop.size >= lossesMax)) return
    // The first request's way stays, so that the mark does not jump between the ways to one stop.
    this.#byStop.set(end, {
      loss: { source, stops, ...known, failure: failureOf(request?.trace), ...(name && { name }) },
      at: sentAt,
    })
  }

  at(now: Micros, speed: number): readonly Loss[] {
    for (const [stop, { at, hasRecovered }] of this.#byStop)
      if (now - at > (hasRecovered ? spans.ifRecovered : spans.max) * Math.max(1, speed / 8)) this.#byStop.delete(stop)
    return [...this.#byStop.values()].map(({ loss }) => loss)
  }
}

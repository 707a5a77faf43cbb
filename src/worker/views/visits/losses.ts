import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { isReported, type FollowedRequest } from "../../observers/packets/journey-log.ts"
import { nodeOfPort, type Journey, type Loss } from "../../protocol/visits.ts"
import { podDependencies } from "../graph/pod-dependencies.ts"

/**
 * How long a place stays marked after a loss. The mark goes sooner once requests get through there again. The browser's
 * stays longer, as its error page does.
 */
const spans = { usual: seconds(10), ofBrowser: seconds(60), ifRecovered: seconds(1.5) }
const lossesMax = 24

function failureOf({ trace }: FollowedRequest): Loss["failure"] {
  if (!trace) return "unresolved"
  if (trace.state === "answered") return trace.reply?.isError ? "error" : "silence"
  return isReported(trace) ? "refused" : "silence"
}

const isRejected = ({ trace }: FollowedRequest): boolean =>
  trace?.entries.some((entry) => "kind" in entry && entry.kind === "rejected") ?? false

/** A name that is not written in the Pod may be the value of one of its Secrets. */
const mayBeSecret = (pod: Pod, name: string): boolean =>
  podDependencies(pod).some(({ kind }) => kind === "Secret") && !JSON.stringify(pod.spec).includes(name)

/** What a lost request may tell. `caller` is the Pod that sent it, if any. */
export function lossOf(
  { source, stops }: Journey,
  request: FollowedRequest,
  caller: Pod | undefined,
  withCauses: boolean,
): Loss {
  const failure = failureOf(request)
  if (failure === "unresolved" && !withCauses) return { source, stops, failure: "failed" }
  if (failure === "refused" && withCauses && stops.at(-1)?.startsWith("services/") && isRejected(request))
    return { source, stops, failure: "noEndpoint" }
  const status = failure === "error" ? Number(request.trace?.reply?.result) : Number.NaN
  if (Number.isInteger(status)) return { source, stops, failure, status }
  const { name } = request
  return { source, stops, failure, ...(name && caller && !mayBeSecret(caller, name) && { name }) }
}

interface Entry {
  readonly loss: Loss
  readonly at: Micros
  hasRecovered?: true
}

/** Whether a served request shows that the place of a loss works again. */
function disproves({ source, stops }: Journey, loss: Loss): boolean {
  const end = loss.stops.at(-1)
  if (end !== undefined) return stops.some((stop) => stop === end || nodeOfPort(stop) === end)
  const service = loss.name?.split(".")[0]
  return source === loss.source && (service === undefined || stops.some((stop) => stop.endsWith(`/${service}`)))
}

/** The places at which each source has lost requests in the last seconds. */
export class RecentLosses {
  readonly #entries = new Map<string, Entry>()

  addServed(journey: Journey): void {
    // The learner's own requests are few, and the latest is what counts.
    if (["browser", "terminal"].includes(journey.source)) this.forget(journey.source)
    for (const entry of this.#entries.values()) if (disproves(journey, entry.loss)) entry.hasRecovered = true
  }

  forget(source: string): void {
    for (const [key, { loss }] of this.#entries) if (loss.source === source) this.#entries.delete(key)
  }

  /** A line through a card that has been deleted would show a way that no longer exists. */
  forgetThrough(stop: string): void {
    for (const [key, { loss }] of this.#entries) if (loss.stops.includes(stop)) this.#entries.delete(key)
  }

  add(loss: Loss, at: Micros): void {
    const key = [loss.source, loss.stops.at(-1), loss.name].join(" ")
    const known = this.#entries.get(key)?.loss
    if (loss.source === "browser") this.forget(loss.source)
    if (!known && this.#entries.size >= lossesMax) return
    // The first request's way stays, so that the mark does not jump between the ways to one stop.
    this.#entries.set(key, { loss: { ...loss, stops: known?.stops ?? loss.stops }, at })
  }

  /** At a high speed, marks last longer, so that they can still be seen. */
  at(now: Micros, speed: number): readonly Loss[] {
    for (const [key, { loss, at, hasRecovered }] of this.#entries) {
      const span = hasRecovered ? spans.ifRecovered : loss.source === "browser" ? spans.ofBrowser : spans.usual
      if (now - at > span * Math.max(1, speed / 8)) this.#entries.delete(key)
    }
    const losses = [...this.#entries.values()].map(({ loss }) => loss)
    // Between Pods, an error that passes on a call which got no answer is marked where that call failed.
    const passesOn = ({ source, stops, failure }: Loss): boolean =>
      failure === "error" &&
      source.startsWith("pods/") &&
      losses.some((each) => each.source === stops.at(-1) && each.failure !== "error")
    return losses.filter((loss) => !passesOn(loss))
  }
}

import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { baseName } from "../../../core/base/base-name.ts"
import { textAt, valueAt } from "../../../core/base/json-path.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { withoutPort, type WebRequest } from "../../../machine/net/web.ts"
import { JourneyLog, type FollowedRequest } from "../../observers/packets/journey-log.ts"
import { PacketCapture } from "../../observers/packets/packet-capture.ts"
import type { DiagramData } from "../../protocol/diagram.ts"
import type { Entrance, Itinerary, Journey, Loss, Source } from "../../protocol/visits.ts"
import { ObjectIndex } from "../graph/object-index.ts"
import type { ObjectTracker } from "../object-changes.ts"
import { AddressBook } from "./address-book.ts"
import { lossOf, RecentLosses } from "./losses.ts"
import { sourcesIn, type Sending, type TerminalRequests } from "./sources.ts"
import { stopsOf } from "./stops.ts"
import { unhealthyNodesIn } from "./ways.ts"

/** How much of the requests a run may show. */
export interface VisitOptions {
  /** "outcomes": only what the senders see. "ways": also what the API's objects imply. "journeys": where each went. */
  readonly shows: "outcomes" | "ways" | "journeys"
  /** Whether to tell of calls between Pods, and of failed DNS lookups. */
  readonly withCauses: boolean
  /** Simulated seconds per second, or 0 during a skip. */
  readonly speed: number
}

/** The requests since the last frame. `name` is set on those of a Pod whose lookup failed. */
export interface Traffic {
  /** Those that were followed, and have an outcome. */
  readonly ended: readonly (Itinerary & {
    readonly name?: string | undefined
    readonly sentAt: Micros
    readonly failure: Loss["failure"] | undefined
  })[]
  /** All calls between Pods. Their one stop is what they addressed. */
  readonly sent: readonly (Itinerary & { readonly name?: string | undefined; readonly count: number })[]
}

export const noTraffic: Traffic = { ended: [], sent: [] }

export interface VisitUpdate extends Required<Pick<DiagramData, "visits" | "tallies" | "losses">> {
  readonly journeys: readonly Journey[]
  readonly traffic: Traffic
}

/** During a skip, requests are sampled as at this speed. */
const skipSpeed = 20

/** The requests that the diagram draws. It follows single ones from the first call of `take` until `close`. */
export class VisitFeed {
  #kernel: Kernel | undefined
  #log = new JourneyLog()
  #terminal: TerminalRequests | undefined
  #index: { readonly objects: ObjectTracker; readonly version: number; readonly value: ObjectIndex } | undefined
  /** The waiting requests, as the page has them. */
  #waiting = new Map<number, Journey>()
  #losses = new RecentLosses()
  /** What each source addressed last. Its losses end with that address. */
  readonly #targets = new Map<string, string>()
  /** By the ID of a source, the last object at which its requests to that address entered. */
  readonly #entered = new Map<string, NonNullable<Source["missing"]> & { readonly key: string }>()

  take(kernel: Kernel, objects: ObjectTracker, { shows, withCauses, speed }: VisitOptions): VisitUpdate {
    this.#follow(kernel, shows === "journeys")
    this.#log.speed = speed || skipSpeed
    let known: AddressBook | undefined
    const book = (): AddressBook => (known ??= new AddressBook(kernel, this.#indexOf(objects)))
    const requests = this.#log.take(kernel.now).filter(({ sender }) => withCauses || sender.type !== "pod")
    for (const request of requests) if (request.sender.type === "terminal") this.#countCommand(request)
    const unhealthy = shows === "journeys" ? unhealthyNodesIn(kernel) : () => []
    const sources = sourcesIn({ kernel, book, unhealthy }, this.#terminal)
    const missing = new Map(sources.map((source) => [source.id, this.#noteTarget(source, objects)]))
    const followed = requests.flatMap((request) => {
      const journey = journeyOf(request, sources, book())
      return journey ? { request, journey } : []
    })
    const ended = followed.flatMap(({ request, journey }) => {
      const caller = objects.all.get(journey.source) as Pod | undefined
      const loss = journey.outcome === "lost" ? lossOf(journey, request, caller, withCauses) : undefined
      if (loss) this.#losses.add(loss, request.endedAt)
      else if (journey.outcome === "served") this.#losses.addServed(journey)
      else return []
      // A status such as 404 is a fault of the request or its route, and not of the server that answers.
      const isAnswer = loss?.status !== undefined && loss.status < 500
      return { ...journey, name: request.name, failure: isAnswer ? undefined : loss?.failure }
    })
    const sent = this.#log.takeCounts().flatMap(({ source: address, to, name, count }) => {
      const source = book().at({ address, port: 0 })?.id
      return source === undefined ? [] : { source, stops: [(to && book().at(to)?.id) ?? []].flat(), name, count }
    })
    const waiting = this.#waiting
    const journeys = this.#changed(followed.map(({ journey }) => journey))
    const showsWays = shows !== "outcomes"
    return {
      visits: {
        sources: sources.map(({ id, type, target, rate, way, lost, hasFailedLookups }) => ({
          id,
          type,
          target,
          ...(rate !== undefined && { rate }),
          lost,
          ...(withCauses && hasFailedLookups && { hasFailedLookups }),
          way: showsWays ? way.stages : [],
          ...(showsWays && withCauses && missing.get(id)),
        })),
        entrances: showsWays ? entrancesOf(sources, book()) : [],
      },
      tallies: Object.fromEntries(sources.map(({ id, tally }) => [id, tally])),
      losses: this.#losses.at(kernel.now, speed),
      traffic: { ended, sent },
      // A skip is too fast to watch. Its requests only leave the marks of their losses.
      journeys: speed === 0 ? journeys.filter(({ id }) => waiting.has(id)) : journeys,
    }
  }

  close(): void {
    if (this.#kernel?.tap instanceof PacketCapture) this.#kernel.tap.journeys = undefined
    this.#log = new JourneyLog()
    this.#terminal = undefined
    this.#waiting.clear()
    this.#losses = new RecentLosses()
  }

  /** Remembers what a source addresses. Returns the object at which it entered before, if that has gone and it still sends. */
  #noteTarget({ id, target, way, rate = 0, lost }: Sending, { all }: ObjectTracker): Pick<Source, "missing"> {
    if (this.#targets.get(id) !== target) {
      this.#losses.forget(id)
      this.#entered.delete(id)
    }
    this.#targets.set(id, target)
    // What a Gateway owns outlives it for a moment.
    const isOwn = (stop: string): boolean => all.has(stop) && !valueAt(all.get(stop), ["metadata", "ownerReferences"])
    const key = way.stages.flat().find((stop) => isOwn(stop) && !stop.startsWith("pods/"))
    if (key !== undefined) this.#entered.set(id, { key, kind: textAt(all.get(key), "kind"), name: baseName(key) })
    const entered = this.#entered.get(id)
    if (!entered || all.has(entered.key)) return {}
    this.#losses.forgetThrough(entered.key)
    const isAffected = rate > 0 || lost === "some" || lost === "most"
    return isAffected ? { missing: { kind: entered.kind, name: entered.name } } : {}
  }

  #follow(kernel: Kernel, isOn: boolean): void {
    // A seek replaces the kernel.
    if (kernel !== this.#kernel) this.#entered.clear()
    if (kernel !== this.#kernel || !isOn) this.close()
    this.#kernel = kernel
    // The packets of a cluster in two workers cannot be followed.
    if (!isOn || kernel.setup.owns) return
    const capture = kernel.tap instanceof PacketCapture ? kernel.tap : new PacketCapture(kernel)
    capture.journeys = this.#log
  }

  #indexOf(objects: ObjectTracker): ObjectIndex {
    const { version } = objects
    if (this.#index?.objects !== objects || this.#index.version !== version)
      this.#index = { objects, version, value: new ObjectIndex(objects.all) }
    return this.#index.value
  }

  #countCommand({ trace, outcome, sentAt }: FollowedRequest): void {
    if (!trace) return
    const { to, payload } = trace.departure
    const host = withoutPort((payload as Partial<WebRequest>).host ?? to.address)
    const before = this.#terminal
    const isSame = before?.destination.host === host && before.destination.port === to.port
    // A command that hangs must not displace a later one on every frame.
    if (before && !isSame && sentAt < before.lastSentAt) return
    const { served, lost } = isSame ? before.tally : { served: 0, lost: 0 }
    this.#terminal = {
      destination: { addresses: [to.address], port: to.port, host },
      tally: { served: served + Number(outcome === "served"), lost: lost + Number(outcome === "lost") },
      hasFailed: outcome === "waiting" ? isSame && before.hasFailed : outcome === "lost",
      lastSentAt: before && before.lastSentAt > sentAt ? before.lastSentAt : sentAt,
    }
  }

  /** Leaves out those that still wait at the same stop, and ends those whose sender has gone. */
  #changed(journeys: readonly Journey[]): readonly Journey[] {
    const before = this.#waiting
    this.#waiting = new Map(journeys.filter(({ outcome }) => outcome === "waiting").map((each) => [each.id, each]))
    const isNews = ({ id, outcome, stops }: Journey): boolean =>
      outcome !== "waiting" || !before.has(id) || before.get(id)?.stops.at(-1) !== stops.at(-1)
    const ids = new Set(journeys.map(({ id }) => id))
    const orphans = [...before.values()].filter(({ id }) => !ids.has(id))
    return [...journeys.filter(isNews), ...orphans.map((each): Journey => ({ ...each, outcome: "unknown" }))]
  }
}

function journeyOf(
  { id, sender, sentAt, trace, outcome }: FollowedRequest,
  sources: readonly Sending[],
  book: AddressBook,
): Journey | undefined {
  const source =
    sender.type === "pod"
      ? book.at({ address: sender.address, port: 0 })?.id
      : sources.find((each) => (sender.type === "users" ? each.flows.includes(sender.flow) : each.id === sender.type))
          ?.id
  return source === undefined ? undefined : { id, source, sentAt, outcome, stops: trace ? stopsOf(book, trace) : [] }
}

/** Those that are in use, every open tunnel and every load balancer. */
function entrancesOf(sources: readonly Sending[], { laptop, balancers }: AddressBook): readonly Entrance[] {
  const all = [
    ...laptop.tunnels.filter(({ isOpen }) => isOpen),
    ...balancers,
    ...sources.flatMap(({ way }) => way.entrances),
  ]
  return [...new Map(all.map((entrance) => [entrance.id, entrance])).values()]
}

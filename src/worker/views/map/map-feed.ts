import type { Micros } from "../../../core/base/time.ts"
import { contextOf } from "../../../teaching/diagnosis/blockers.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import type { DiagramData, DiagramRequest, ObjectGraph } from "../../protocol/diagram.ts"
import type { MapCall, SystemMap, CardFault } from "../../protocol/map.ts"
import { ObjectIndex } from "../graph/object-index.ts"
import type { ObjectTracker } from "../object-changes.ts"
import type { Traffic } from "../visits/visit-feed.ts"
import { CallMeter, type Sample } from "./call-meter.ts"
import { describeWorkload } from "./editable.ts"
import { entrancesOf } from "./entrances.ts"
import { healthOf, noHealth } from "./health.ts"
import { manifestCalls, type FoundCall } from "./manifest-calls.ts"
import { SeenCalls } from "./seen-calls.ts"
import { systemOf, type System } from "./system.ts"

export interface MapInput extends Pick<DiagramRequest, "withoutCauses" | "withoutGates"> {
  readonly objects: ObjectTracker
  readonly cluster: ClusterSnapshot
  /** The same object for as long as nothing has changed. */
  readonly graph: ObjectGraph
  readonly traffic: Traffic
  readonly speed: number
  readonly wallMillis: number
}

/** Reading every workload's calls takes milliseconds, and the graph changes in every frame of a rollout. */
const intervalMillis = 300
const ratesIntervalMillis = 1_000

/** Computes the map whenever the cluster or the outcomes of its calls have changed. One follows one stretch of time. */
export class MapFeed {
  readonly #meter = new CallMeter()
  readonly #seen = new SeenCalls()
  #system: System | undefined
  #calls: readonly FoundCall[] = []
  #faults: SystemMap["faults"] = []
  #last = { failing: "", wallMillis: -Infinity, ratesWallMillis: -Infinity }

  take(input: MapInput): Pick<DiagramData, "map" | "callRates"> {
    const { objects, cluster, graph, wallMillis, withoutCauses } = input
    if (this.#system && !withoutCauses) this.#measure(this.#system, input)
    const hasChanged = graph !== this.#system?.graph || JSON.stringify(this.#meter.failing) !== this.#last.failing
    const areRatesDue = wallMillis - this.#last.ratesWallMillis >= ratesIntervalMillis
    if (areRatesDue) this.#last.ratesWallMillis = wallMillis
    const rates = areRatesDue && { callRates: this.#meter.rates(cluster.now) }
    // The page must not draw a card whose calls it does not have yet.
    const hasOtherCards = cardsIn(graph) !== cardsIn(this.#system?.graph)
    if (!hasChanged || (!hasOtherCards && wallMillis - this.#last.wallMillis < intervalMillis)) return { ...rates }
    this.#system = systemOf(new ObjectIndex(objects.all), graph, contextOf(cluster), this.#system)
    const map = this.#compute(this.#system, input)
    this.#last = { ...this.#last, wallMillis, failing: JSON.stringify(this.#meter.failing) }
    return { map, ...rates }
  }

  #compute(system: System, { cluster, withoutCauses, withoutGates }: MapInput): SystemMap {
    for (const { from, to } of system.graph.calls ?? []) this.#seen.note(system, from, to)
    const stated = manifestCalls(system)
    this.#calls = [...stated, ...this.#seen.besides(stated, system)]
    const { failures, ...health } = withoutCauses ? noHealth : this.#diagnose(system, cluster.now, !withoutGates)
    const shown = ({ id, from, to, kind, source, isDoubtful }: FoundCall): MapCall | [] => {
      if (!withoutGates) return { id, from, to, kind, source, isDoubtful, ...failures.get(id) }
      // An address, or an arrow that leads nowhere, could be the fault that is to be found.
      const isDrawn = to !== undefined && system.drawn.has(to) && kind !== "unused" && kind !== "outside"
      return isDrawn
        ? { id: `${from} ${system.cardOf(to)}`, from, to: system.cardOf(to), kind, ...failures.get(id) }
        : []
    }
    const workloads = system.workloads.map((workload) => describeWorkload(workload, system))
    return {
      // The variables that can be edited have addresses in them.
      workloads: withoutGates ? workloads.map((workload) => ({ ...workload, editable: [] })) : workloads,
      backends: system.backends,
      entrances: entrancesOf(system, workloads, this.#calls),
      calls: [...new Map(this.#calls.flatMap(shown).map((call) => [call.id, call])).values()],
      ...health,
      faults: health.faults.map((fault) => (withoutGates ? { ...fault, field: undefined } : fault)),
    }
  }

  #diagnose(system: System, now: Micros, withGates: boolean): ReturnType<typeof healthOf> {
    const diagnose = (): ReturnType<typeof healthOf> =>
      healthOf(this.#calls, system, { failing: this.#meter.failing, withGates })
    let health = diagnose()
    const isBlamedForRequests = ({ say }: CardFault): boolean => say === "errors" || say === "silent"
    // Until its failed requests are forgotten, a repaired caller counts as affected.
    const lasts = (before: CardFault, each: CardFault): boolean =>
      each.key === before.key && !isBlamedForRequests(each) && (each.role !== "affected" || before.role === "affected")
    const isRepaired = this.#faults.some(
      (before) => !isBlamedForRequests(before) && !health.faults.some((each) => lasts(before, each)),
    )
    if (isRepaired) {
      this.#meter.forgetOutcomes(now)
      health = diagnose()
    }
    this.#faults = health.faults
    return health
  }

  #measure(system: System, { cluster, traffic, speed }: MapInput): void {
    const { cardOf, drawn } = system
    const isCard = (stop: string): boolean => drawn.has(cardOf(stop))
    // A name that did not resolve has no stops, but the call that has it leads to a card.
    const calledBy = (from: string, name = ""): string | undefined =>
      this.#calls.find(({ from: own, stated }) => own === from && stated?.targets.some(({ host }) => host === name))?.to
    const endsOf = (source: string, stops: readonly string[], name?: string): Pick<Sample, "from" | "to"> | [] => {
      const from = cardOf(source)
      // A Pod's call leads to what it addressed. A visitor's request may pass routes first.
      const stop = (source.includes("/") ? stops.find(isCard) : stops.findLast(isCard)) ?? calledBy(from, name)
      if (stop !== undefined && stops.length > 0 && source.includes("/")) this.#seen.note(system, from, stop)
      return stop === undefined ? [] : { from, to: cardOf(stop) }
    }
    const samples = traffic.ended.flatMap(({ source, stops, name, sentAt, failure }) =>
      [endsOf(source, stops, name)]
        .flat()
        .map((ends) => ({ ...ends, sentAt, failure, hasArrived: stops.some((stop) => stop.startsWith("pods/")) })),
    )
    const sent = traffic.sent.flatMap(({ source, stops, name, count }) =>
      [endsOf(source, stops, name)].flat().map((ends) => ({ ...ends, count })),
    )
    this.#meter.add(cluster.now, speed, samples, sent)
  }
}

const cardsIn = (graph: ObjectGraph | undefined): string =>
  (graph?.objects ?? [])
    .flatMap(({ key, role, workload }) => (role === "service" || key === workload ? key : []))
    .join()

export const createMapFeed = (): MapFeed => new MapFeed()

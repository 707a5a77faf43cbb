import { never, type Micros } from "../../core/base/time.ts"

/** The pending effects of the learner's last action, which the page follows in slow motion. */
export interface CausalChain {
  /** The time of the chain's next event, or the constant `never` if there is none. */
  readonly at: Micros
  /** Its in-flight messages: the earliest of each lane (see `Flight.lane`). */
  readonly flights: readonly Flight[]
}

/** An in-flight message. */
export interface Flight {
  readonly sentAt: Micros
  readonly arrivesAt: Micros
  /** Whether both processes are on the same machine. */
  readonly sameMachine: boolean
  /**
   * The message's category, made of its sending process, receiving process and kind, regardless of machine: "kubelet
   * kube-apiserver request patch pods/status".
   */
  readonly lane: string
}

/** The wall time for a message (a hop) between machines, unless it is a repeat or playback has accelerated. */
const hopMillis = 350
/**
 * The wall time for a hop between processes on one machine. It is only just long enough to see their order, because one
 * command causes about a hundred such hops. In simulated time, each takes a fiftieth of a hop between machines.
 */
const innerHopMillis = 80
/** After the first message of a lane, the others play this many times faster, so identical Pods add little time. */
const repeatSpeedUp = 8
/** After this wall time, playback accelerates: its speed doubles every {@link doublingMillis}. */
const accelerateAfterMillis = 10_000
const doublingMillis = 1_000
/** A wait with no message in flight plays in real time, but takes no more wall time than this. */
const waitMillisMax = 350
/** A wait longer than this many simulated microseconds (a back-off, a deadline, a toleration) ends slow motion. */
const waitMax = 30_000_000
/** Slow motion ends after this much wall time, however large the action and however long controllers retry. */
const followMillisMax = 15_000
/**
 * Slow motion also ends after this many simulated microseconds. Otherwise following a controller that retries forever
 * would skip many minutes.
 */
const followedMax = 60_000_000

/** The earliest message of each lane. */
export function earliestPerLane(flights: Iterable<Flight>): readonly Flight[] {
  const earliest = new Map<string, Flight>()
  for (const flight of flights) {
    const other = earliest.get(flight.lane)
    if (!other || flight.sentAt < other.sentAt) earliest.set(flight.lane, flight)
  }
  return [...earliest.values()]
}

/**
 * Paces slow motion along one causal chain. The first message of each lane is slow enough to see, repeats are faster,
 * and waits are compressed. A long chain accelerates. Following ends when the chain has no more events, at a long wait,
 * after 15 seconds of wall time, or after a simulated minute.
 */
export class ChainFollower {
  readonly #since: number
  /** The top speed while a message is in flight, in simulated microseconds per wall millisecond. */
  readonly #paceMax: number
  /** When the first message of each lane was sent. */
  readonly #seen = new Map<string, Micros>()
  #start: Micros | undefined
  #leg: { readonly key: string; readonly wallMillis: number; readonly from: Micros; readonly pace: number } | undefined

  /** `speed` is the learner's chosen speed, in simulated seconds per wall second. */
  constructor(wallMillis: number, speed: number) {
    this.#since = wallMillis
    this.#paceMax = speed * 1000
  }

  /** Returns the simulated time to run to and the current pace, or undefined if there is nothing more to follow. */
  next(
    chain: CausalChain,
    wallMillis: number,
    now: Micros,
  ): { readonly until: Micros; readonly pace: number } | undefined {
    if (chain.at === never || chain.at - now > waitMax || wallMillis - this.#since > followMillisMax) return undefined
    this.#start ??= now
    if (chain.at - this.#start > followedMax) return undefined
    const key = `${chain.at} ${chain.flights.map(({ lane, sentAt }) => `${lane}@${sentAt}`).join()}`
    if (this.#leg?.key !== key) this.#leg = { key, wallMillis, from: now, pace: this.#paceFor(chain, wallMillis, now) }
    const { from, pace, wallMillis: since } = this.#leg
    return { until: Math.min(chain.at, Math.floor(from + (wallMillis - since) * pace)) as Micros, pace }
  }

  #paceFor({ at, flights }: CausalChain, wallMillis: number, now: Micros): number {
    const speedUp = speedUpAfter(wallMillis - this.#since)
    if (flights.length === 0) return Math.max(1000, (at - now) / waitMillisMax) * speedUp
    return Math.min(speedUp * Math.min(...flights.map((flight) => this.#paceOf(flight))), this.#paceMax)
  }

  #paceOf({ lane, sentAt, arrivesAt, sameMachine }: Flight): number {
    const first = this.#seen.get(lane) ?? sentAt
    this.#seen.set(lane, first)
    return ((arrivesAt - sentAt) * (first === sentAt ? 1 : repeatSpeedUp)) / (sameMachine ? innerHopMillis : hopMillis)
  }
}

/** The speed-up after this much wall time: 1 at first, then doubling continuously. */
function speedUpAfter(millis: number): number {
  let speedUp = 1
  let late = (millis - accelerateAfterMillis) / doublingMillis
  for (; late > 1; late--) speedUp *= 2
  return late > 0 ? speedUp * (1 + late) : speedUp
}

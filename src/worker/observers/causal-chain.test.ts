import { describe, expect, it } from "vitest"
import { micros, millis, never, seconds, type Micros } from "../../core/base/time.ts"
import { ChainFollower, earliestPerLane, type CausalChain, type Flight } from "./causal-chain.ts"

const flight = (sentAt: number, arrivesAt: number, sameMachine = false, lane = `${sentAt}`): Flight => ({
  sentAt: micros(sentAt),
  arrivesAt: micros(arrivesAt),
  sameMachine,
  lane,
})

/**
 * Plays a causal chain of timers (given as times) and messages. Returns the simulated and wall time at which each event
 * was reached, and the wall time at which following ended.
 */
function play(
  events: readonly (number | Flight)[],
  speed = 1,
  step = 1,
): { readonly moments: readonly (readonly [at: number, wallMillis: number])[]; readonly ended: number } {
  const follower = new ChainFollower(1000, speed)
  const checkpoints: [number, number][] = []
  let now = micros(0)
  for (let wall = 1000; ; wall += step) {
    for (;;) {
      const ahead = events
        .map((event) => (typeof event === "number" ? event : event.arrivesAt))
        .filter((at) => at > now)
      const flying = events.filter(
        (event): event is Flight => typeof event !== "number" && event.sentAt <= now && event.arrivesAt > now,
      )
      const chain: CausalChain = {
        at: (ahead.length === 0 ? never : Math.min(...ahead)) as Micros,
        flights: earliestPerLane(flying),
      }
      const leg = follower.next(chain, wall, now)
      if (!leg) return { moments: checkpoints, ended: wall - 1000 }
      now = Math.max(now, leg.until) as Micros
      if (now < chain.at) break
      checkpoints.push([now, wall - 1000])
    }
  }
}

describe("following an action in slow motion", () => {
  it("takes 350 ms for a hop between machines, however short, and 80 ms for one within a machine", () => {
    expect(play([flight(0, 1_000)]).moments).toEqual([[1_000, 350]])
    expect(play([flight(0, 20, true)]).moments).toEqual([[20, 80]])
  })

  it("gives each of several overlapping hops its full time", () => {
    const { moments: checkpoints } = play([flight(0, 1_000), flight(100, 120, true), flight(900, 1_900)])
    const at = (checkpoint: number): number => checkpoints.find(([when]) => when === checkpoint)?.[1] ?? 0
    expect(at(120)).toBeGreaterThanOrEqual(80)
    expect(at(1_000)).toBeGreaterThanOrEqual(350)
    expect(at(1_900)).toBeGreaterThanOrEqual(at(1_000) + 300)
  })

  it("takes an eighth of the time for a message of a kind that was already shown", () => {
    const { moments: checkpoints } = play([
      flight(0, 1_000, false, "report"),
      flight(1_000, 2_000, false, "report"),
      flight(2_000, 3_000, false, "other"),
    ])
    expect(checkpoints.map(([, wall], i) => wall - (checkpoints[i - 1]?.[1] ?? 0))).toEqual([350, 44, 350])
  })

  it("takes barely longer for several equal concurrent messages than for one", () => {
    const { moments: checkpoints } = play(
      [0, 10, 20, 30].map((sentAt) => flight(sentAt, sentAt + 1_000, false, "bind")),
    )
    expect(checkpoints.at(-1)?.[1]).toBeLessThan(350 + 10)
  })

  it("speeds up a long chain smoothly @medium", () => {
    const events = Array.from({ length: 200 }, (_, i) => flight(i * 1_000, (i + 1) * 1_000))
    const { moments: checkpoints, ended } = play(events, 1)
    const hops = checkpoints.map(([, wall], i) => wall - (checkpoints[i - 1]?.[1] ?? 0))
    expect(hops.slice(0, 28)).toEqual(Array(28).fill(350))
    expect(ended).toBeLessThan(15_010)
    for (const [i, hop] of hops.entries()) expect(hop).toBeGreaterThan((hops[i - 1] ?? 0) * 0.7 - 2)
  })

  it("compresses waits: half a millisecond passes at once, and half a minute in a third of a second", () => {
    expect(play([500]).ended).toBe(1)
    expect(play([millis(100)]).ended).toBe(100)
    expect(play([seconds(29)]).ended).toBe(350)
  })

  it("stops following a controller's endless retries after a simulated minute", () => {
    const retries = Array.from({ length: 100 }, (_, i) => seconds(15 * (i + 1)))
    expect(play(retries).moments.at(-1)?.[0]).toBe(seconds(60))
  })

  it("never exceeds the learner's speed while a message is in flight", () => {
    expect(play([flight(0, 1_000)], 0.001).moments).toEqual([[1_000, 1_000]])
  })

  it("ends when the chain has no more events, at a long wait, or after 15 seconds", () => {
    expect(play([])).toEqual({ moments: [], ended: 0 })
    expect(play([millis(10), seconds(50)]).moments).toEqual([[10_000, 10]])
    const forever = Array.from({ length: 1_000 }, (_, i) => flight(i * 1_000, (i + 1) * 1_000))
    expect(play(forever, 1, 10).ended).toBeLessThanOrEqual(15_010)
  })
})

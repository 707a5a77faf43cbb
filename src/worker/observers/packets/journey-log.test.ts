import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Actor, Host } from "../../../core/sim/host.ts"
import type { ActorId, Body } from "../../../core/sim/types.ts"
import type { Departure } from "../../../machine/net/packet-tap.ts"
import type { ConnectionTrace } from "./connection-trace.ts"
import { JourneyLog } from "./journey-log.ts"

const laptop = { spec: { facts: { role: "laptop" } } } as unknown as Host
const node = {
  spec: { facts: {} },
  actors: [{ state: { network: { interfaces: new Set(["pod"]) } } }],
} as unknown as Host

/** Whether the log follows a request that a program sends at that second. */
function send(log: JourneyLog, program: string, tag: string, at = 0, trace: object = { state: "serving" }, more = {}) {
  const departure = {
    flow: 1,
    source: "pod",
    to: { address: "other" },
    payload: { type: "container/get", tag },
    ...more,
  } as unknown as Departure
  const actor = { id: 1, program, state: { loads: 1 + at } } as unknown as Actor
  return (
    log.offer(seconds(at), program === "terminal" ? laptop : node, actor, departure, () => trace as ConnectionTrace) !==
    undefined
  )
}

const outcomesAt = (log: JourneyLog, at: number) => log.take(seconds(at)).map(({ outcome }) => outcome)
const answered = (result: string) => ({ state: "answered", reply: { result, isError: result !== "200" } })

test.each([
  ["terminal", answered("200"), "served"],
  ["terminal", answered("404"), "lost"],
  ["app", answered("404"), "served"],
  ["app", answered("500"), "lost"],
  ["app", { state: "failed", failure: "refused" }, "lost"],
  ["app", { state: "failed", failure: "dropped" }, "waiting"],
  ["app", { state: "travelling", attempts: 1 }, undefined],
  ["app", { state: "travelling", attempts: 2 }, "waiting"],
  ["traffic", answered("200"), "waiting"],
])("a request of %s with the trace %j is %s", (program, trace, outcome) => {
  const log = new JourneyLog()
  send(log, program, "a", 0, trace)
  expect(outcomesAt(log, 1)[0]).toBe(outcome)
})

test("checks, scrapes, probes and calls to oneself are not followed", () => {
  const log = new JourneyLog()
  for (const program of ["scenario-agent", "prometheus"]) expect(send(log, program, "a")).toBe(false)
  for (const more of [{ flow: 0 }, { source: "node" }, { to: { address: "pod" } }, { payload: {} }])
    expect(send(log, "app", "a", 0, {}, more)).toBe(false)
})

test.each([
  ["traffic", 1, 4, 12],
  ["traffic", 2, 4, 6],
  ["terminal", 1, 20, 100],
])("of %s at speed %i, a burst of %i is followed, and then %i a second", (program, speed, burst, rate) => {
  const log = Object.assign(new JourneyLog(), { speed })
  const count = (length: number, timeOf: (i: number) => number) =>
    Array.from({ length }, (_, i) => send(log, program, `users/${Math.round(timeOf(i) * 1e4) + i}`, timeOf(i))).filter(
      Boolean,
    ).length
  expect([count(20, () => 0), count(100, (i) => (i + 2) / 100)]).toEqual([burst, rate])
})

test("only the first request of a page load is followed, and it abandons the load before it", () => {
  const log = new JourneyLog()
  expect([send(log, "browser", "a"), send(log, "browser", "b"), send(log, "browser", "c", 1)]).toEqual([
    true,
    false,
    true,
  ])
  expect(outcomesAt(log, 2)).toEqual(["unknown", "waiting"])
})

test.each([
  ["app", 35],
  ["terminal", 135],
])("a request of %s is followed for %i s, and reported once", (program, limit) => {
  const log = new JourneyLog()
  send(log, program, "a")
  expect([limit, limit + 1, limit + 2].map((at) => outcomesAt(log, at))).toEqual([["waiting"], ["unknown"], []])
})

test("a client's timeout loses its request at that time", () => {
  const log = new JourneyLog()
  send(log, "terminal", "7")
  log.onEvent(seconds(4), 1 as ActorId, { type: "network/late", id: 7 } as Body)
  expect(log.take(seconds(5))).toMatchObject([{ outcome: "lost", sentAt: 0, endedAt: seconds(4) }])
})

test("nothing is followed after ten seconds without a reader", () => {
  const log = new JourneyLog()
  log.take(seconds(0))
  expect([send(log, "app", "a", 10), send(log, "app", "b", 11)]).toEqual([true, false])
})

import { expect, test } from "vitest"
import type { FigureHistory } from "../../../world/history/figure-history.ts"
import { actionOf, inputOf } from "../../fixtures/actions.ts"
import { ShownTrials } from "./shown-trials.ts"

const start = inputOf({ type: "play/start" })
/** The learner makes a change every ten seconds, and looks around in between. */
const actions = Array.from({ length: 30 }, (_, i) => actionOf("a", i % 2 === 0 ? "change" : "nothing", 5 * i))

/** Returns a function that shows the trial of a time, and gives the time of the one that comes with it. */
function showing() {
  const trials = new ShownTrials()
  return (from: number, more = {}, inputs = [start]) => {
    const trial = { goal: "a", history: { from } as FigureHistory, hasPassed: false, showsCauses: true, ...more }
    return trials.add(trial, inputs, actions)?.from
  }
}

test("a trial comes with the latest one of the attempt before it, also after a rewind", () => {
  const show = showing()
  expect([1, 9, 10, 16, 20, 11, 2].map((at) => show(at))).toEqual([undefined, undefined, 9, 9, 16, 9, undefined])
})

test("a trial that has passed is not kept", () => {
  const show = showing()
  expect([show(1), show(11, { hasPassed: true }), show(21)]).toEqual([undefined, 1, 1])
})

test("trials of another goal or run, and those with causes that are now hidden, are left out", () => {
  const show = showing()
  show(1)
  expect(show(11, { goal: "b" })).toBeUndefined()
  expect(show(11, {}, [start, inputOf({ type: "play/start" })])).toBeUndefined()
  expect(show(11, {}, [])).toBeUndefined()
  expect(show(11, { showsCauses: false })).toBeUndefined()
  expect(show(21, { showsCauses: false })).toBe(11)
})

test("ten attempts are remembered", () => {
  const show = showing()
  for (let at = 0; at <= 100; at += 10) show(at)
  expect([show(20), show(10)]).toEqual([10, undefined])
})

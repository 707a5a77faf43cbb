import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { Saved } from "../../worker/protocol/time.ts"
import { loopOf } from "./playback.ts"

const recording = (now: number, ...actions: number[]) =>
  ({ now: seconds(now), branches: [{ inputs: actions.map((at) => ({ at: seconds(at) })) }] }) as unknown as Saved

test("a loop starts just before the first action and plays in real time if it is short", () => {
  expect(loopOf(recording(80, 62, 70))).toEqual({ from: seconds(60), to: seconds(80), speed: 1 })
})

test("a long loop plays faster, and one without actions starts with the cluster", () => {
  expect(loopOf(recording(300, 400))).toEqual({ from: 0, to: seconds(300), speed: 10 })
})

import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import { ExamClock } from "./exam-clock.ts"

beforeEach(() => void vi.useFakeTimers({ now: 0 }))
afterEach(() => void vi.useRealTimers())

const run = (fields: object = {}): ScenarioRunView => ({ status: "playing", begunAt: 0, ...fields }) as ScenarioRunView
const begin = (canPause: boolean): ExamClock => ExamClock.begin({ scenario: "quiz", attempt: 1 }, canPause)

function updateAt(second: number, clock: ExamClock, isRunning: boolean, fields: object = {}): void {
  vi.setSystemTime(second * 1_000)
  clock.update(run(fields), isRunning)
}

test.each([{ status: "failed" }, { taskList: { submittedAt: 1 } }])(
  "counts from the end of the setup until %j",
  (end) => {
    const clock = begin(true)
    updateAt(1, clock, true, { status: "setting" })
    updateAt(10, clock, true)
    updateAt(20, clock, false)
    updateAt(22, clock, false)
    updateAt(25, clock, true)
    updateAt(30, clock, true, end)
    updateAt(40, clock, true)
    expect(clock.sitting).toMatchObject({
      startedAt: 10_000,
      elapsedMillis: 20_000,
      pauses: 1,
      pausedMillis: 5_000,
      state: "ended",
    })
  },
)

test("setting the computer's clock back gains no time", () => {
  const clock = begin(false)
  for (const second of [0, 60, 10]) updateAt(second, clock, false)
  expect(clock.sitting).toMatchObject({ elapsedMillis: 60_000, pauses: 0 })
})

test.each([true, false])("closing the page is a pause if pausing is allowed (%s)", (canPause) => {
  const clock = begin(canPause)
  updateAt(0, clock, true)
  expect(new ExamClock(clock.sitting, canPause)).toMatchObject({
    mustRun: !canPause,
    sitting: { pauses: Number(canPause) },
  })
})

test.each([
  { real: 5, simulated: 0 },
  { real: 6, simulated: 0, target: seconds(6) },
  { real: 100, simulated: 0, target: seconds(30) },
  { real: 100, simulated: 0, canPause: true },
  { real: 9_000, simulated: 3_590, target: seconds(3_600) },
  { real: 9_000, simulated: 70, taskList: { deadline: seconds(60) }, target: seconds(90) },
])(
  "after $real real and $simulated simulated seconds, catches up to $target",
  ({ real, simulated, taskList, target, canPause = false }) => {
    const clock = begin(canPause)
    for (const second of [0, real]) updateAt(second, clock, true)
    expect(clock.catchUpTime(run({ taskList }), seconds(simulated))).toBe(target)
  },
)

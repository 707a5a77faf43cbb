import { expect, onTestFinished, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { world } from "../../cluster/engine/world.ts"
import { goToCause, onRewindBefore } from "./navigate.ts"

vi.mock("../../cluster/engine/connection.ts", () => ({ seek: vi.fn() }))

test.each([
  ["a drag into the past", [90, 80, 70], 1],
  ["time that passes", [110, 120], 0],
  ["a rewind to after the question", [120, 110], 0],
  ["a link to a cause", [50], 0],
])("after %s, through %j, the question is asked %d more times", (_, times, count) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const askAgain = vi.fn()
  world.setState({ now: seconds(100) })
  onTestFinished(onRewindBefore(seconds(100), askAgain))
  goToCause(seconds(50), "")
  for (const time of times) world.setState({ now: seconds(time) })
  vi.runAllTimers()
  expect(askAgain).toHaveBeenCalledTimes(count)
})

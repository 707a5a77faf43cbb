// What is read from a run's state, from hand-built states.
import { expect, test } from "vitest"
import { viewDiagnosis } from "./diagnosis-view.ts"
import { isExcludedName } from "./direction.ts"
import { idleStreams } from "./run-state.ts"

const count = (answered: number, failed: number) => ({ sent: 9, answered, failed })

test("a stream is idle if none of its requests has ended since the mark", () => {
  const traffic = { waiting: count(0, 0), failing: count(0, 1), served: count(1, 0), stalled: count(4, 1) }
  expect(idleStreams({ traffic, trafficAtMark: { stalled: count(4, 1) } } as never)).toEqual(["waiting", "stalled"])
})

const culprits = [{ type: "object", key: "deployments/shop/web" }]

test.each([
  [{ culprits }, "culprit"],
  [{ culprits, question: "cause" }, "cause"],
  [{ question: "culprit" }, "cause"],
])("the diagnosis %j asks for the %s", (diagnosis, question) => {
  const runState = { traffic: { a: count(4, 1), b: count(3, 2) }, steps: new Map([["break", { at: 7 }]]) }
  expect(viewDiagnosis({ began: "break", ...diagnosis } as never, runState as never)).toMatchObject({
    question,
    beganAt: 7,
    requests: { answered: 7, failed: 3 },
  })
})

test("an excluded name has a slash, and a namespace has none", () => {
  expect(["shop", "shop/web", "/view"].filter(isExcludedName)).toEqual(["shop/web", "/view"])
})

import { expect, test } from "vitest"
import { countEndpoints } from "./count-endpoints.ts"

test("terminating endpoints do not count, ready or not", () => {
  const endpoint = (pod: string, ready: boolean, terminating = false) => ({ pod, ready, terminating })
  expect(
    countEndpoints([endpoint("a", true), endpoint("b", true), endpoint("c", false), endpoint("d", false, true)]),
  ).toEqual({ ready: 2, all: 3 })
  expect(countEndpoints([endpoint("d", true, true)])).toEqual({ ready: 0, all: 0 })
})

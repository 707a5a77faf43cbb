import { expect, test } from "vitest"
import { defaultConditions, describeFailure, mayTryAgain, statusOfFailure } from "./next-upstream.ts"

const refused = { why: "refused", wasConnected: false } as const
const reset = { why: "reset", wasConnected: true } as const
const slow = { why: "timeout", wasConnected: true } as const

test.each([
  [defaultConditions, "GET", slow, true],
  [defaultConditions, "PUT", reset, true],
  [defaultConditions, "POST", refused, true],
  [defaultConditions, "POST", reset, false],
  [defaultConditions, "GET", 503, false],
  [["error"], "GET", slow, false],
  [["error", "off"], "GET", refused, false],
  [["http_503"], "GET", 503, true],
  [["http_503"], "PATCH", 503, false],
  [["http_503", "non_idempotent"], "PATCH", 503, true],
])("whether %j allows another %s after %j: %s", (conditions, method, outcome, expected) => {
  expect(mayTryAgain(conditions, method, outcome)).toBe(expected)
})

test.each([
  [refused, 502, /^connect\(\) failed \(111: Connection refused\) while connecting to upstream$/],
  [reset, 502, /^recv\(\) failed \(104: Connection reset by peer\) while reading response header from upstream$/],
  [slow, 504, /^upstream timed out \(110: .*\) while reading response header from upstream$/],
])("%j has nginx's status and words", (failure, status, text) => {
  expect([statusOfFailure(failure), describeFailure(failure)]).toEqual([status, expect.stringMatching(text)])
})

import { expect, test } from "vitest"
import { readFrameEvent } from "./frame-events.ts"

test("parses the events that an embed sends to its host page", () => {
  expect(readFrameEvent({ orrery: 1, type: "ready", seed: 7 })).toEqual({ type: "ready", detail: { seed: 7 } })
  expect(readFrameEvent({ orrery: 1, type: "failed", message: "a worker has ended" })).toEqual({
    type: "failed",
    detail: { message: "a worker has ended" },
  })
  expect(readFrameEvent({ orrery: 1, type: "check", lesson: "silent-node", goal: "recovered", passed: false })).toEqual(
    {
      type: "check",
      detail: { lesson: "silent-node", goal: "recovered", passed: false },
    },
  )
})

test("ignores invalid messages and other versions, and passes on only known fields", () => {
  for (const message of [
    undefined,
    null,
    1,
    "ready",
    [],
    { type: "ready", seed: 1 },
    { orrery: 2, type: "ready", seed: 1 },
    { orrery: 1, type: "ready" },
    { orrery: 1, type: "resize", height: "100vh}*{display:none" },
    { orrery: 1, type: "toString" },
    { orrery: 1, type: "__proto__" },
  ])
    expect(readFrameEvent(message)).toBeUndefined()
  const event = readFrameEvent(
    JSON.parse('{"orrery":1,"type":"passed","lesson":"a","__proto__":{"polluted":true},"more":1}'),
  )
  expect(event).toEqual({ type: "passed", detail: { lesson: "a" } })
  expect(({} as { readonly polluted?: boolean }).polluted).toBeUndefined()
})

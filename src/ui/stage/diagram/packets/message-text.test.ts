import { expect, test } from "vitest"
import { en } from "../../../../messages/en.ts"
import { initMessages, translateMessage } from "../../../../messages/format.ts"
import { isDrawn, labelText } from "./message-text.ts"

initMessages(en)

test.each([
  ["POST pods", "create Pod"],
  ["DELETE pods web-1", "delete Pod"],
  ["POST pods/binding web-1", "assign Pod to a node"],
  ["PATCH pods/status web-1", "report Pod status"],
  ["PUT replicasets web-5d7f", "update ReplicaSet"],
  ["PUT leases node-1", "renew Lease"],
  ["watch: MODIFIED EndpointSlice web-h7zcp +2", "EndpointSlice changed"],
  ["201", "OK"],
  ["403 Forbidden", "refused"],
  ["append", ""],
])("%s reads %j in plain words", (label, plain) => {
  expect(labelText(translateMessage, { label, kind: "request" }, "plain")).toBe(plain)
  expect(labelText(translateMessage, { label, kind: "request" }, "api")).toBe(label)
})

test.each([
  ["POST pods", true, ["writes", "action", "all"]],
  ["POST events", true, ["action", "all"]],
  ["watch: ADDED Pod web-1", true, ["action", "all"]],
  ["PUT leases node-1", false, ["all"]],
])("%s (followed: %s) is drawn at %j", (label, followed, levels) => {
  const all = ["none", "writes", "action", "all"] as const
  expect(all.filter((level) => isDrawn({ label, followed }, level))).toEqual(levels)
})

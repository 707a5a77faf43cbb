import { expect, test } from "vitest"
import { carryChange, changeName } from "./text-change.ts"

test.each([
  ["manifest", "spec: {a: 1, b: [{c: 2}]}", "spec: {b: [{c: 3}], d: {e: 1}}", "c: 3, + d, − a"],
  ["manifest", "a: 1", "a: 1\n---\nkind: Service\nmetadata: {name: web}", "+ Service web"],
  ["command", "kubectl scale --replicas 2 deploy/web", "kubectl scale --replicas 5 deploy/web", "--replicas 5"],
  ["command", "kubectl run a --port=80", "kubectl run a", "− --port=80"],
] as const)("names the change of the %s %s", (type, text, after, name) => {
  expect(changeName({ type, text }, after)).toBe(name)
})

test("carries a change to a later version, unless that changed the same lines", () => {
  const carried = ["A\nb\nc", "a\nb\nC\nd", "a\nx\nc"].map((later) => carryChange("a\nb\nc", "a\nB\nB\nc", later))
  expect(carried).toEqual(["A\nB\nB\nc", "a\nB\nB\nC\nd", undefined])
})

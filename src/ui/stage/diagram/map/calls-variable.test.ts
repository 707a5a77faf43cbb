import { expect, test } from "vitest"
import type { CallKind } from "../../../../core/api/calls/contract.ts"
import { withCall } from "./calls-variable.ts"

type Case = readonly [value: string, entries: readonly string[], kind: CallKind | undefined, expected: string]

test.each<Case>([
  ["", [], "needed", "cart:7070"],
  ["", [], "optional", "cart:7070=optional"],
  ["db:5432", [], "start", "db:5432,cart:7070=start"],
  ["ads,cart:7070=optional,db", [], "needed", "ads,cart:7070,db"],
  ["ads, cart = optional\n db", ["cart"], "unused", "ads,cart=unused,db"],
  ["CART_ADDR=optional,ads,cart=start", ["CART_ADDR", "cart"], "outside", "CART_ADDR=outside,ads"],
  ["http://cart:7070/items", ["http://cart:7070/items"], "optional", "http://cart:7070/items=optional"],
  ["redis://me:pw@cart:7070", ["redis://cart:7070"], "optional", "redis://me:pw@cart:7070=optional"],
  ["ads=sometimes,cart:70700,mycart:7070", [], "needed", "ads=sometimes,cart:70700,mycart:7070,cart:7070"],
  ["ads,cart:7070=optional,db", [], undefined, "ads,db"],
  ["cart:7070", [], undefined, ""],
  ["ads", [], undefined, "ads"],
])("%j, whose entries %j are about cart:7070, becomes with the kind %s: %j", (...given: Case) => {
  const [value, entries, kind, expected] = given
  expect(withCall(value, { address: "cart:7070", entries }, kind)).toBe(expected)
})

import { expect, test } from "vitest"
import type { ClusterOrder } from "../../protocol/embed.ts"
import { orderFrom } from "./host.ts"

const host = { window: {}, origin: "https://docs.example" }
/** Parses a message after cloning it, as `postMessage` does. */
const said = (data: unknown, from: Partial<{ source: unknown; origin: string }> = {}): ClusterOrder | undefined =>
  orderFrom(
    { source: host.window as Window, origin: host.origin, data: structuredClone(data), ...(from as object) },
    host,
  )

test("accepts commands from the host page", () => {
  for (const order of [
    { type: "reset" },
    { type: "theme", theme: "dark" },
    { type: "seek", seconds: 61.5 },
    { type: "apply", manifest: "kind: Pod" },
  ])
    expect(said({ orrery: 1, ...order })).toEqual(order)
})

test("ignores messages from another window, origin or protocol version", () => {
  const order = { orrery: 1, type: "reset" }
  expect(said(order, { source: {} })).toBeUndefined()
  for (const origin of [
    "null",
    "",
    "https://docs.example.evil.example",
    "http://docs.example",
    "https://docs.example:8443",
  ])
    expect(said(order, { origin })).toBeUndefined()
  for (const orrery of [undefined, 0, 2, "1", true]) expect(said({ ...order, orrery })).toBeUndefined()
})

test("ignores any message that is not a valid command", () => {
  for (const data of [
    undefined,
    null,
    1,
    "reset",
    [],
    ["reset"],
    new Map([["orrery", 1]]),
    { type: "reset" },
    { orrery: 1 },
  ])
    expect(said(data)).toBeUndefined()
  const wrong = [
    { type: "constructor" },
    { type: "toString" },
    { type: "theme", theme: "constructor" },
    { type: "theme" },
    { type: "seek", seconds: -1 },
    { type: "seek", seconds: Number.NaN },
    { type: "seek", seconds: Infinity },
    { type: "seek", seconds: "5" },
    { type: "seek", seconds: { valueOf: 5 } },
    { type: "apply", manifest: ["kind: Pod"] },
  ]
  for (const order of wrong) expect(said({ orrery: 1, ...order })).toBeUndefined()
})

test("copies only known fields from a message, and does not pollute prototypes", () => {
  const hostile: unknown = JSON.parse(
    '{"orrery":1,"type":"theme","theme":"dark","__proto__":{"polluted":true},"constructor":{"prototype":{"polluted":true}},"more":1}',
  )
  const order = said(hostile)
  expect(order).toEqual({ type: "theme", theme: "dark" })
  expect(Object.keys(order ?? {})).toEqual(["type", "theme"])
  expect(({} as { readonly polluted?: boolean }).polluted).toBeUndefined()
  expect(said(JSON.parse('{"__proto__":{"orrery":1,"type":"reset"}}'))).toBeUndefined()
})

import { expect, it } from "vitest"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json } from "../../core/base/json.ts"
import { jsonText, prettyText } from "./json-encoding.ts"

const pod = deepFreeze({
  kind: "Pod",
  metadata: { name: "web", annotations: { note: 'a "quoted" \u2028 line' } },
  spec: { list: [1, null, true, { deep: ["x"] }] },
})

it.each<[string, Json]>([
  ["an object", pod],
  ["a list", { kind: "PodList", metadata: { resourceVersion: "7" }, items: [pod, { kind: "Pod" }, pod] }],
  ["an empty list", { kind: "PodList", items: [] }],
  ["an event", { type: "ADDED", object: pod }],
  ["something with other items", { items: { a: 1 }, object: "text" }],
  ["a text", "ok"],
  ["a number", 3],
  ["a list alone", [pod, 1]],
])("round-trips %s", (_, value) => {
  for (const text of [jsonText(value), jsonText(value), prettyText(value)]) expect(JSON.parse(text)).toEqual(value)
})

it("escapes HTML characters as Go does", () => {
  expect(jsonText({ said: "<empty> & more" })).toBe('{"said":"\\u003cempty\\u003e \\u0026 more"}')
})

it("serializes a frozen object once, and a mutable one every time", () => {
  let reads = 0
  const counting = (): { readonly name: string } => ({
    get name() {
      reads++
      return "web"
    },
  })
  const [frozen, open] = [Object.freeze(counting()), counting()]
  for (let i = 0; i < 3; i++) jsonText({ items: [frozen] })
  expect(reads).toBe(1)
  for (let i = 0; i < 3; i++) jsonText({ items: [open] })
  expect(reads).toBe(4)
})

import { expect, expectTypeOf, test } from "vitest"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { validateScript } from "./validate.ts"
import { summarizeScript, type WrittenScript } from "./written.ts"

test("a script is JSON with known fields, and other JSON is not a script", () => {
  expectTypeOf<WrittenScript extends JsonObject ? true : false>().toEqualTypeOf<true>()
  expectTypeOf<JsonObject extends WrittenScript ? true : false>().toEqualTypeOf<false>()
  expectTypeOf<"titel">().not.toExtend<keyof WrittenScript>()
  expectTypeOf<WrittenScript["past"]>().toEqualTypeOf<string | undefined>()
})

test("validation returns the same object", () => {
  const script = { timeline: [{ do: { run: "ls" }, at: "90s", name: "list" }] }
  const read = validateScript(script)
  expect("script" in read && read.script).toBe(script)
})

test("an optional field cannot be null", () => {
  expect(validateScript({ exam: null })).toMatchObject({ problems: [{ path: "exam" }] })
})

test.each<[Json | undefined]>([[undefined], [null], ["text"], [[]], [{ title: 1, diagnosis: null }]])(
  "the summary of %j is empty",
  (value) => {
    const { title, incident, has } = summarizeScript(value)
    expect([title, incident, has("exam")]).toEqual(["", "", false])
  },
)

test("a summary keeps what is readable in an invalid script", () => {
  const { title, has } = summarizeScript({ title: "Midterm", exam: null, newerField: 1 })
  expect([title, has("exam")]).toEqual(["Midterm", true])
})

import { expect, test } from "vitest"
import { withShortValue } from "./shorten-value.ts"

const errorAbout = (value: string) => `spec.template: Invalid value: ${value}: field is immutable`
const long = JSON.stringify({ labels: { app: "x".repeat(100) } })

test.each([
  ["elides a long object", long, "{…}"],
  ["elides a long list", `[${long}]`, "[…]"],
  ["keeps a short object", '{"app":"web"}', '{"app":"web"}'],
])("%s", (_, value, shown) => {
  expect(withShortValue(errorAbout(value))).toBe(errorAbout(shown))
})

test("keeps each reason with its own field", () => {
  const first = errorAbout('{"app":"web"}')
  expect(withShortValue(`${first}, ${errorAbout(long)}`)).toBe(`${first}, ${errorAbout("{…}")}`)
})

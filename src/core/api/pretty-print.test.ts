import { expect, test } from "vitest"
import { parseQuery, wantsPretty } from "./path.ts"

test.each([
  ["", "curl/8.14", true],
  ["", "Wget/1.25", true],
  ["", "Mozilla/5.0 (X11)", true],
  ["", "kubectl/v1.36 curl", false],
  ["pretty=", "curl/8.14", true],
  ["pretty=false", "curl/8.14", false],
  ["pretty=1", "kubectl/v1.36", true],
  ["pretty=true", "kubectl/v1.36", true],
  ["pretty=truest", "kubectl/v1.36", false],
])("whether the query %j of %s gets indented JSON", (query, agent, isPretty) => {
  expect(wantsPretty(parseQuery(query), agent)).toBe(isPretty)
})

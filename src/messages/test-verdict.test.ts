import { expect, it } from "vitest"
import { summaryOf, verdictOf } from "./test-verdict.ts"

const reportWith = (fields: object) =>
  ({ objects: 1, findings: [], tracks: [], assumptions: [], notices: [], observations: [], ...fields }) as never
const tracksAt = (state: string) => [{ gates: [{ state: "passed" }, { state }] }]
const suspect = { id: "a", text: "", isSuspect: true, symptoms: ["crash"] }

it.each([
  ["works", { tracks: tracksAt("passed") }, {}],
  ["assumed", { tracks: tracksAt("assumed") }, {}],
  ["waiting", { tracks: tracksAt("waiting") }, {}],
  ["doubts", { tracks: tracksAt("passed"), assumptions: [suspect] }, {}],
  ["possible", { findings: [{ isCertain: false }] }, {}],
  ["faults", { findings: [{ isCertain: false }, { isCertain: true }] }, {}],
  ["changed", { findings: [{ isCertain: true }], assumptions: [suspect] }, { a: 1 }],
  ["nothing", { objects: 0 }, {}],
])("gives the verdict %s", (verdict, fields, choices) => {
  expect(verdictOf(reportWith(fields), choices, String)).toBe(`resilience>verdict>${verdict}`)
})

it("leads with a doubt only if it would cause the reader's symptom", () => {
  const report = reportWith({ tracks: tracksAt("assumed"), assumptions: [suspect] })
  expect(summaryOf(report, {}, "crash", String)).toBe("resilience>summary>doubt")
  expect(summaryOf(report, {}, "image", String)).toBe("resilience>summary>assumed")
})

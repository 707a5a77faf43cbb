// @long
import { test } from "vitest"
import { sampleCases } from "../../../src/dev/testing/sample-cases.ts"
import { expectSamePoints } from "./check-timings.ts"
import { record, solvers } from "./record.ts"

test.each(sampleCases(solvers(), 3))("a new recording of $name keeps its points on other engines", async (solver) => {
  const recorded = Object.entries(await record(solver)).map(([name, { text }]) => [name, text] as const)
  for (const timings of ["slower", "faster"] as const) await expectSamePoints(timings, recorded)
})

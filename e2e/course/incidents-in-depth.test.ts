// @long
import { describe, expect, test } from "vitest"
import { runsEveryCase, seed } from "../../src/tooling/test-tiers.ts"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { minutes } from "../../src/core/base/time.ts"
import { auditIncident, openIncident } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import { formatCode, levels, type Level } from "../../src/teaching/practice/incidents/code.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"

const catalogue = loadCatalogue()
const firstSeed = 1_000 * seed

describe("a drawn incident", () => {
  const codes = levels.flatMap((level) =>
    Array.from({ length: 67 }, (_, i) => ({ edition: latestEdition, level, seed: firstSeed + i })),
  )
  const explained: boolean[] = []

  for (const code of sampleCases(codes, 2)) {
    const plan = planIncident(catalogue, code)
    test(`${formatCode(code)} (${plan.causes.map(({ id }) => id).join(", ")}) is fair`, () => {
      const { problems, isExplained } = auditIncident(generateIncident(catalogue, plan))
      if (isExplained !== undefined) explained.push(isExplained)
      expect(problems).toEqual([])
    })
  }

  // A sample is too small for a percentage.
  if (!runsEveryCase) return
  test("Why? names the cause of at least 95% of those that it can see", () => {
    const count = explained.filter(Boolean).length
    console.info(`Why? names the cause of ${count} of ${explained.length} incidents.`)
    expect(count / explained.length).toBeGreaterThanOrEqual(0.95)
  })
})

describe("left alone until the deadline", () => {
  test.for(sampleCases(catalogue.causes, 1))("$id earns no points", (cause) => {
    const plan = planIncident(
      catalogue,
      { edition: latestEdition, level: cause.level as Level, seed: firstSeed },
      cause,
    )
    const cluster = openIncident(generateIncident(catalogue, plan).files)
    if (typeof cluster === "string") expect.fail(cluster)
    cluster.runUntil(() => cluster.hasEnded, minutes(31), minutes(1))
    expect(cluster.scenarioRun).toMatchObject({ status: "failed", points: 0 })
  })
})

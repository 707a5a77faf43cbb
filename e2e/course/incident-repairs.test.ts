import { expect, test } from "vitest"
import { openIncident, repairProblems } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { seconds } from "../../src/core/base/time.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import type { Level } from "../../src/teaching/practice/incidents/code.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { seed } from "../../src/tooling/test-tiers.ts"
import { sampleContent } from "./sample-content.ts"
import { expectNoProgress } from "./untouched.ts"

const catalogue = loadCatalogue()

for (const cause of sampleContent(catalogue.causes, 25, ({ path }) => `practice/incidents/${path}`))
  test(`cause ${cause.id} @slow`, () => {
    const plan = planIncident(catalogue, { edition, level: cause.level as Level, seed }, cause)
    const generated = generateIncident(catalogue, plan)
    const cluster = openIncident(generated.files)
    if (typeof cluster === "string") expect.fail(cluster)
    expect(cluster.scenarioRun?.goals).toMatchObject([{ state: "open" }, { state: "open" }])
    expectNoProgress(cluster.fork(), seconds(30))
    expect(repairProblems(cluster, generated)).toEqual([])
  })

import { expect, test } from "vitest"
import { auditIncident } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import { formatCode } from "../../src/teaching/practice/incidents/code.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"

const seed = Math.abs(Number(process.env["ORRERY_TEST_SEED"] ?? 1))
const code = { edition: latestEdition, level: 3, seed } as const

test(`the incident ${formatCode(code)} is fair`, () => {
  const catalogue = loadCatalogue()
  expect(auditIncident(generateIncident(catalogue, planIncident(catalogue, code))).problems).toEqual([])
})

test("the shop shows the version of its image", () => {
  const catalogue = loadCatalogue()
  const plans = Array.from({ length: 50 }, (_, i) => planIncident(catalogue, { ...code, level: 1, seed: i }))
  const { files, incident } = generateIncident(
    catalogue,
    plans.find(({ application }) => application.id === "shop")!,
  )
  const version = incident.workloads[0]!.image.split(":")[1]!
  expect(files["incident.yaml"]).toContain(`SHOP_VERSION: ${version}`)
})

import { expect, test } from "vitest"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"

test("the shop shows the version of its image", () => {
  const catalogue = loadCatalogue()
  const plans = Array.from({ length: 50 }, (_, i) =>
    planIncident(catalogue, { edition: latestEdition, level: 1, seed: i }),
  )
  const { files, incident } = generateIncident(
    catalogue,
    plans.find(({ application }) => application.id === "shop")!,
  )
  const version = incident.workloads[0]!.image.split(":")[1]!
  expect(files["incident.yaml"]).toContain(`SHOP_VERSION: ${version}`)
})

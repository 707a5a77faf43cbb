// The incident generator and its catalogue. Import this module on demand.
import { readCatalogue, type Catalogue } from "../../../teaching/practice/incidents/catalogue.ts"
import { byEdition } from "./editions.ts"

export { assignedIncident, drawIncident } from "../../../teaching/practice/incidents/assigned.ts"
export { chooseIncident, dailyEdition, incidentOfTheDay } from "../../../teaching/practice/incidents/choose.ts"
export { generateIncident, scenarioFileName } from "../../../teaching/practice/incidents/generate.ts"
export { planIncident } from "../../../teaching/practice/incidents/plan.ts"

const files = import.meta.glob<string>("./**/*.yaml", {
  base: "../../../../lessons/practice/incidents",
  query: "?raw",
  import: "default",
  eager: true,
})

/** The latest edition. */
export const catalogue: Catalogue = readCatalogue(
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path.replace(/^\.\//, ""), text])),
)

export const catalogueOf: (edition: number) => Promise<Catalogue> = byEdition("incidents", catalogue, readCatalogue)

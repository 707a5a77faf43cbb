import { assert } from "../../src/core/base/assert.ts"
import type { ArchivedScenario } from "../../src/tooling/archive/store.ts"
import { builtinScenario } from "../../src/cli/grade/builtin.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { levels, scenarioNameOf } from "../../src/teaching/practice/incidents/code.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import { drawnSelections, nameOf } from "../../src/teaching/practice/tasks/code.ts"

const seedsMax = 5_000

/** Codes of the latest edition that together draw every task, kind of exam and cause. */
export function coveringCodes(): readonly string[] {
  const tasks = loadBank().map(({ id }, seed) => nameOf({ kind: "practice", ids: [id], edition, seed }))
  const exams = drawnSelections.flatMap((selection) => [1, 2].map((seed) => nameOf({ ...selection, edition, seed })))
  const catalogue = loadCatalogue()
  const missing = new Set(catalogue.causes)
  const incidents: string[] = []
  for (let seed = 0; missing.size > 0; seed++) {
    assert(seed < seedsMax, "every cause is drawn")
    for (const level of levels) {
      const { code, causes } = planIncident(catalogue, { edition, level, seed })
      if (causes.some((cause) => missing.has(cause))) incidents.push(scenarioNameOf(code))
      for (const cause of causes) missing.delete(cause)
    }
  }
  return [...tasks, ...exams, ...incidents]
}

export function sampleOf(code: string): ArchivedScenario {
  const scenario = builtinScenario(code)
  assert(scenario, `${code} generates a scenario`)
  return { seed: scenario.seed, topology: JSON.parse(JSON.stringify(scenario.topology)), script: scenario.script }
}

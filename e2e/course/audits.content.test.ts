// The other content tests play only model solutions. For a sample of the course, these also try the mistakes and the
// other solutions. `npm run test:long` does that for the whole course.
import { describe, expect, test } from "vitest"
import { auditIncident } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { auditTaskSet } from "../../src/cli/tasks/audit.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { generateTaskSet } from "../../src/teaching/practice/tasks/generate.ts"
import { sampleOf, seed } from "../support/sample.ts"
import { drills, testDrills } from "./check-drills.ts"
import { expectLessonPasses, lessons } from "./check-lessons.ts"

describe("audit of", () => {
  const bank = loadBank()

  test.each(sampleOf(lessons, 3))("lesson %s", (name) => expectLessonPasses(name, { seeds: 1 }))

  testDrills(sampleOf(drills, 3), { seeds: 1, toDeadline: false })

  test.each(sampleOf(bank, 3).map(({ id }) => id))("task %s", (id) => {
    expect(auditTaskSet(generateTaskSet(bank, { kind: "practice", ids: [id], edition, seed }))).toEqual([])
  })

  test("an incident of level 3", () => {
    const catalogue = loadCatalogue()
    const plan = planIncident(catalogue, { edition, level: 3, seed })
    expect(auditIncident(generateIncident(catalogue, plan)).problems).toEqual([])
  })
})

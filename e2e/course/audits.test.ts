// @slow
// The other content tests play only model solutions. For the items that were edited last, these also try the mistakes
// and the other solutions. `npm run test:long` does that for the whole course.
import { describe, expect, test } from "vitest"
import { auditIncident } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { auditTaskSet } from "../../src/cli/tasks/audit.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import type { Level } from "../../src/teaching/practice/incidents/code.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { seed } from "../support/sample.ts"
import { drills, testDrills } from "./check-drills.ts"
import { expectLessonPasses, lessons } from "./check-lessons.ts"
import { lastEdited } from "./last-edited.ts"
import { variantsOf } from "./task-variants.ts"

describe("audit of", { timeout: 600_000 }, () => {
  const catalogue = loadCatalogue()

  test.each(lastEdited(lessons, 1, (name) => `${name}/`))("lesson %s", (name) => expectLessonPasses(name, { seeds: 1 }))

  testDrills(
    lastEdited(drills, 1, (name) => `scenarios/${name}.`),
    { seeds: 1, toDeadline: false },
  )

  for (const task of lastEdited(loadBank(), 1, ({ path }) => `practice/tasks/${path}`))
    test(`task ${task.id}`, () => expect(variantsOf(task).flatMap(auditTaskSet)).toEqual([]))

  for (const cause of lastEdited(catalogue.causes, 1, ({ path }) => `practice/incidents/${path}`))
    test(`cause ${cause.id}`, () => {
      const plan = planIncident(catalogue, { edition, level: cause.level as Level, seed }, cause)
      expect(auditIncident(generateIncident(catalogue, plan)).problems).toEqual([])
    })

  test("an incident of level 3 @long", () => {
    const plan = planIncident(catalogue, { edition, level: 3, seed })
    expect(auditIncident(generateIncident(catalogue, plan)).problems).toEqual([])
  })
})

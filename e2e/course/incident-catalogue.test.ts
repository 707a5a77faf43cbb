import { describe, expect, test } from "vitest"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { builtinLessons, filesIn, lessonIdsIn } from "../../src/cli/lesson-folders.ts"
import { readScenarioFile } from "../../src/world/cluster/scenario-file.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import { readCatalogue } from "../../src/teaching/practice/incidents/catalogue.ts"
import { chooseIncident, incidentOfTheDay, incidentsOfTheYear } from "../../src/teaching/practice/incidents/choose.ts"
import {
  codeInName,
  formatCode,
  levels,
  parseCode,
  scenarioNameOf,
} from "../../src/teaching/practice/incidents/code.ts"
import { families } from "../../src/teaching/practice/incidents/families.ts"
import { generateIncident, scenarioFileName } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident, type IncidentPlan } from "../../src/teaching/practice/incidents/plan.ts"
import { culpritsOf } from "../../src/teaching/practice/incidents/history.ts"

const catalogue = loadCatalogue()
const files = filesIn(`${builtinLessons}/practice/incidents`)
const seedsPerLevel = 1_500
const codes = levels.flatMap((level) => Array.from({ length: seedsPerLevel }, (_, seed) => ({ edition, level, seed })))
const plans = codes.map((code) => planIncident(catalogue, code))

describe("the catalogue @slow", () => {
  test("has at least 60 causes in ten families, on seven applications", () => {
    expect(catalogue.causes.length).toBeGreaterThanOrEqual(60)
    expect(new Set(catalogue.causes.map(({ family }) => family))).toEqual(new Set(families))
    expect(catalogue.applications).toHaveLength(7)
  })

  test.each(catalogue.symptoms.map(({ id }) => id))("has at least two causes of %s", (id) => {
    expect(catalogue.causes.filter(({ symptoms }) => symptoms.includes(id)).length).toBeGreaterThanOrEqual(2)
  })

  test("gives a valid scenario for each cause, which names an existing lesson and not its cause", () => {
    const lessons = lessonIdsIn(builtinLessons)
    for (const cause of catalogue.causes) {
      const plan = planIncident(catalogue, { edition, level: cause.level as 1, seed: 1 }, cause)
      const generated = generateIncident(catalogue, plan)
      const read = readScenarioFile(generated.files[scenarioFileName] ?? "", (name) => generated.files[name])
      if ("problems" in read) expect.fail(`${cause.id}: ${JSON.stringify(read.problems)}`)
      const { title, description } = read.scenario.script
      expect(JSON.stringify([read.scenario.name, title, description])).not.toContain(cause.id)
      expect(lessons).toContain(generated.incident.causes[0]?.lesson)
    }
  })

  test.each([
    ["causes/other/new.yaml", "title: x", "a cause belongs in one of the folders"],
    ["causes/start/new.yaml", "title: [", "line "],
    ["causes/start/new.yaml", "{title: x, lesson: x, level: 1, symptoms: [smoke], needs: []}", "smoke is not one of"],
    [
      "causes/start/new.yaml",
      "{title: x, lesson: x, level: 1, symptoms: [slow], needs: [gpu]}",
      "no workload has the traits gpu",
    ],
    [
      "causes/nodes/root-image.yaml",
      "{title: x, lesson: x, level: 1, symptoms: [slow], needs: []}",
      "also named root-image",
    ],
  ])("refuses %s with %s", (path, text, message) => {
    expect(() => readCatalogue({ ...files, [path]: text })).toThrow(message)
  })
})

describe("a seed @slow", () => {
  test("reaches every cause and application", () => {
    expect(new Set(plans.flatMap(({ causes }) => causes))).toEqual(new Set(catalogue.causes))
    expect(new Set(plans.map(({ application }) => application)).size).toBe(7)
  })

  test.each(levels)("gives no symptom in more than a quarter of the draws at level %i", (level) => {
    const drawn = plans.filter(({ code }) => code.level === level)
    const counts = catalogue.symptoms.map((each) => drawn.filter(({ symptom }) => symptom === each).length)
    expect(Math.max(...counts)).toBeLessThan(seedsPerLevel / 4)
  })

  test("gives a history of mostly harmless commits, in which the latest is often not the cause", () => {
    const histories = plans
      .slice(seedsPerLevel, seedsPerLevel + 30)
      .map((plan) => generateIncident(catalogue, plan).history!)
    for (const history of histories) {
      expect(history.commits.length).toBeGreaterThanOrEqual(6)
      // Argo CD would not sync an empty commit at once, but when the learner rolls back.
      expect(history.commits.filter(({ changes }) => changes.length === 0)).toEqual([])
    }
    expect(histories.filter((each) => culpritsOf(each).includes(each.commits.at(-1)!)).length).toBeLessThan(12)
    const positions = histories.flatMap((each) =>
      culpritsOf(each).map((culprit) => each.commits.filter(({ at }) => at).indexOf(culprit)),
    )
    expect(new Set(positions).size).toBeGreaterThanOrEqual(3)
  })

  test("gives a valid scenario for the pair of causes whose fix has the longest condition", () => {
    const generated = generateIncident(catalogue, planIncident(catalogue, { edition, level: 3, seed: 18_258 }))
    const read = readScenarioFile(generated.files[scenarioFileName] ?? "", (name) => generated.files[name])
    expect(read).not.toHaveProperty("problems")
  })

  test("gives causes that suit the level, and distractors from level 2", () => {
    for (const { code, causes } of plans)
      if (causes.length === 2) expect(code.level).toBe(3)
      else expect(code.level === 3 ? [2, 3] : [code.level]).toContain(causes[0]?.level)
    const distractorsAt = (index: number) => generateIncident(catalogue, plans[index]!).incident.distractors.length
    expect([distractorsAt(0), distractorsAt(seedsPerLevel) > 0]).toEqual([0, true])
  })

  test("gives the same files after a later edition has added a cause", () => {
    const added = `edition: ${edition + 1}\n${files["causes/start/root-image.yaml"]}`
    const grown = readCatalogue({ ...files, "causes/start/another.yaml": added })
    for (const code of codes.filter(({ seed }) => seed < 2))
      expect(generateIncident(grown, planIncident(grown, code)).files).toEqual(
        generateIncident(catalogue, planIncident(catalogue, code)).files,
      )
    const later = codes.map((code) => planIncident(grown, { ...code, edition: edition + 1 }))
    expect(later.some(({ causes }) => causes[0]?.id === "another")).toBe(true)
  })
})

describe("choosing @slow", () => {
  test.each(levels)("a learner meets no cause twice in 30 incidents of level %i", (level) => {
    const earlier: IncidentPlan[] = []
    for (let i = 0; i < 45; i++) {
      earlier.push(chooseIncident(catalogue, { level, earlier }, i * 7_919)!)
      const met = earlier.slice(-30).flatMap(({ causes }) => causes)
      expect(new Set(met).size).toBe(met.length)
    }
  })

  test.each(levels)("incidents of level %i rarely repeat the symptom or the application of the one before", (level) => {
    const earlier: IncidentPlan[] = []
    for (let i = 0; i < 20; i++) earlier.push(chooseIncident(catalogue, { level, earlier }, i * 7_919)!)
    for (const trait of ["symptom", "application"] as const)
      expect(earlier.filter((plan, i) => plan[trait] === earlier[i - 1]?.[trait]).length).toBeLessThanOrEqual(2)
  })

  test("the incident of a day is the same whenever it is asked for, and has a cause that is new that month", () => {
    const year = incidentsOfTheYear(catalogue, { year: 2027, dayOfYear: 364, weekday: 5 })
    expect(new Set(year.slice(-30).map(({ causes }) => causes[0])).size).toBe(30)
    expect(incidentOfTheDay(catalogue, { year: 2027, dayOfYear: 3, weekday: 1 })).toEqual(year[3]?.code)
    expect(year[3]?.code.level).toBe(1)
  })

  test("a topic gets a cause of its family, and not the learner's last one", () => {
    const first = chooseIncident(catalogue, { level: 2, family: "storage", earlier: [] }, 5)!
    const second = chooseIncident(catalogue, { level: 2, family: "storage", earlier: [first] }, 5)!
    expect([first, second].map(({ causes }) => causes[0]?.family)).toEqual(["storage", "storage"])
    expect(second.causes).not.toEqual(first.causes)
    const withoutNodes = { ...catalogue, causes: catalogue.causes.filter(({ family }) => family !== "nodes") }
    expect(chooseIncident(withoutNodes, { level: 1, family: "nodes", earlier: [] }, 5)).toBeUndefined()
  })
})

test("a code survives as text and as a scenario's name, and other text is refused @slow", () => {
  const code = { edition: 1, level: 2, seed: 48213 } as const
  expect([formatCode(code), parseCode(" a2-48213"), codeInName(scenarioNameOf(code))]).toEqual(["A2-48213", code, code])
  expect(["Z1-1", "A4-1", "A1-", "A1-9999999999", "today"].map(parseCode)).toEqual(Array(5).fill(undefined))
})

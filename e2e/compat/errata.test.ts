// Applies archive/errata.yaml to scenarios as they were released.
import { expect, test } from "vitest"
import { equalJson } from "../../src/core/base/json.ts"
import { readErrata } from "../../src/tooling/archive/errata.ts"
import { readArchive } from "../../src/tooling/archive/store.ts"
import { rulesHash, versionOf, writtenRulesHash } from "../../src/worker/grading/rules.ts"
import { withErrata } from "../../src/world/scenarios/errata/correct.ts"
import { match, type Values } from "../../src/world/scenarios/errata/pattern.ts"
import { readCorrected } from "../../src/world/scenarios/errata/read-corrected.ts"
import { sampleOf } from "./draws.ts"

const samples = new Map(readArchive("samples").flatMap(({ content }) => Object.entries(content)))
const scripts = [...samples.values()].map(({ script }) => script)
const { tasks, incidents, placeholders } = readErrata()

test.each([
  ...tasks.map((entry, i) => ({ name: `tasks[${i}]`, tasks: [entry], incidents: [] })),
  ...incidents.map((entry, i) => ({ name: `incidents[${i}]`, tasks: [], incidents: [entry] })),
])("the erratum $name changes a released scenario, but only once", (errata) => {
  const wrong = scripts.find((script) => !equalJson(withErrata(script, errata), script))
  expect(wrong, "no released scenario matches; quote the text as `--out` writes it").toBeDefined()
  const corrected = withErrata(wrong!, errata)
  expect(withErrata(corrected, errata)).toEqual(corrected)
})

const code = "incident-b1-0"
const { topology, script } = samples.get(code)!

test("a run from before an erratum has today's rules, and keeps the version that a course accepts @medium", () => {
  const today = sampleOf(code)
  expect(rulesHash(topology, script)).toBe(rulesHash(today.topology, today.script))
  expect(writtenRulesHash(topology, script)).not.toBe(writtenRulesHash(today.topology, today.script))
  expect(versionOf(writtenRulesHash(topology, script))).toBe("860174f7e7b3")
})

test("the common placeholders are found in a released incident", () => {
  const values = placeholders.reduce<Values>((known, pattern) => match(pattern, script, known) ?? known, {})
  expect(values).toMatchObject({
    kind: "Deployment",
    resource: "deployment/api",
    namespace: "retail",
    product: "outlet",
  })
})

test("an exported incident is mitigated by the threshold that its instructor gave the alert", () => {
  const edited = JSON.parse(JSON.stringify(script).replaceAll("> 0.05", "> 0.33"))
  expect(readCorrected(edited).goals?.[0]?.expect).toContain("> 0.33)[45s:15s]")
})

test.each([
  ["Some responses take more than 500 ms.", "Slow"],
  ["duration('5s')", "duration('10s')"],
  ["must be fully rolled out", "The spread constraint"],
])("an exported incident gets the same conditions after %j was changed to %j", (released, own) => {
  const edit = (value: unknown) => JSON.parse(JSON.stringify(value).replaceAll(released, own))
  const conditionsOf = (copy: typeof script) => readCorrected(copy).goals?.map((goal) => goal.expect)
  expect(edit(script)).not.toEqual(script)
  expect(conditionsOf(edit(script))).toEqual(edit(conditionsOf(script)))
})

test("a copy that a correction would make invalid is read and graded as it was written", () => {
  const edited = JSON.parse(JSON.stringify(script))
  edited.goals[0].expect = edited.goals[0].expect.padEnd(5_000)
  expect(readCorrected(edited).goals?.[0]?.expect).toBe(edited.goals[0].expect)
  expect(rulesHash(topology, edited)).toBe(writtenRulesHash(topology, edited))
})

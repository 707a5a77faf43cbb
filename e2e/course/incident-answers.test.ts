// @long
// Further answers to the incidents of edition 1: mistakes, and unusual valid ones.
import { readFileSync } from "node:fs"
import { load } from "js-yaml"
import { assert, expect, test } from "vitest"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { minutes, seconds } from "../../src/core/base/time.ts"
import { openIncident } from "../../src/cli/incident/audit.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { type Level } from "../../src/teaching/practice/incidents/code.ts"
import { generateIncident, type GeneratedIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { scriptOf } from "../../src/teaching/practice/incidents/scripts.ts"
import { repairOf } from "../../src/teaching/practice/incidents/solution.ts"

/** Commands with a cause's placeholders, for the workload at that index. A wrong answer gets the feedback `says`. */
interface Answer {
  readonly application: string
  readonly workload: number
  readonly valid?: string
  readonly wrong?: string
  readonly says?: string
}

const edition = 1
const catalogue = loadCatalogue(edition)
const text = readFileSync(new URL("answers/incidents.yaml", import.meta.url), "utf8")
const answers = load(text) as Readonly<Record<string, readonly Answer[]>>

/** The first incident with that cause in the answer's workload. The answer takes the place of the cause's repair. */
function incidentFor(id: string, { application, workload, valid, wrong }: Answer): GeneratedIncident {
  const cause = catalogue.causes.find((each) => each.id === id)
  assert(cause, `${id} is a cause`)
  const plan = Array.from({ length: 200 }, (_, i) =>
    planIncident(catalogue, { edition, level: cause.level as Level, seed: i + 1 }, cause),
  ).find((each) => each.application.id === application && each.target === workload)
  assert(plan, `${id} applies to that workload`)
  const repair = `repair: |\n${(valid ?? wrong ?? "").replaceAll(/^/gm, "  ")}\n`
  const answered = { ...cause, text: cause.text.replace(/^repair:[^]*?(?=^\w)/m, () => repair) }
  return generateIncident(catalogue, { ...plan, causes: [answered] })
}

const cases = Object.entries(answers).flatMap(([id, list]) => list.map((answer, i) => ({ id, answer, i })))

for (const { id, answer, i } of sampleCases(cases, 6)) {
  const isValid = "valid" in answer
  test(`${id}: ${isValid ? "valid" : "wrong"} answer ${i + 1}`, () => {
    const { incident, files } = incidentFor(id, answer)
    const cluster = openIncident(files)
    if (typeof cluster === "string") expect.fail(cluster)
    expect(cluster.enter(scriptOf(["set -e", ...repairOf(incident, undefined)]))).toBe("")
    cluster.runUntil(() => cluster.hasEnded, minutes(isValid ? 8 : 2), seconds(2))
    const { state, why = "" } = cluster.scenarioRun?.goals[0] ?? {}
    expect(state === "passed", why).toBe(isValid)
    expect(why).toContain(answer.says ?? "")
  })
}

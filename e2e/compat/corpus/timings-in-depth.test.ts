// @long
import { dirname } from "node:path"
import { describe, expect, test } from "vitest"
import { groupBy } from "../../../src/core/base/group.ts"
import { sampleCases } from "../../../src/dev/testing/sample-cases.ts"
import { open } from "../headless.ts"
import { fixture, fixturePath } from "../release-709eb452.ts"
import { alteredOrrery, replayAltered } from "./altered/engine.ts"
import { expectSameInCorpus, expectSameOutcomes, type NamedText } from "./check-timings.ts"
import { ofKind, quotingResult, quotingResults } from "./files.ts"

const quoting = quotingResults.map((name): NamedText => [name, quotingResult(name)])

test.each(sampleCases(["slower", "slowest", "faster"] as const, 1))(
  "the ids quoted in 0.3.0 are found on the %s engine",
  (timings) => expectSameOutcomes(timings, quoting),
)

test("they are kept once this engine has saved the results", async () => {
  const resaved: NamedText[] = []
  for (const [name, text] of quoting) {
    const page = await open({ type: "file", text })
    page.send({ type: "result", id: 1 })
    while (!page.last("result")) await page.advance()
    const result = page.last("result")?.result
    expect(result?.recording.branches[0]?.commits).toBeDefined()
    resaved.push([name, JSON.stringify(result)])
  }
  await expectSameOutcomes("slowest", resaved)
})

const sampled = [...sampleCases(ofKind("lessons"), 2), ...sampleCases([...ofKind("drills"), ...ofKind("exams")], 1)]

describe.each(sampleCases(["slower", "faster"] as const, 1))("on the %s engine", (timings) => {
  test.each([...groupBy(sampled, dirname)])("%s keep their goals and points", (_, names) =>
    expectSameInCorpus(timings, names),
  )
})

test.each([
  ["a command waits for the Pods that were ready", "0.2.0/lessons/volumes"],
  ["the first command waits for the setup", "0.2.0/lessons/overlay"],
  ["a lesson's step waits for the goal of the one before", "0.4.0/lessons/start"],
  ["the saved moment waits for the verdict", "0.2.0/drills/zone-loss"],
])("on the slower engine, %s", (_, name) => expectSameInCorpus("slower", [name]))

test("the student of 0.3.0 keeps every point, without a flag", async () => {
  const [handIn, course] = [fixturePath("results/student.hand-in.json"), fixturePath("course")]
  const sheet = await alteredOrrery("slower", "grade", handIn, "--course", course)
  expect(sheet).toMatch(/ ok .* 10\/10 diagnosed +5\/10 +62\.5%/)
  expect(sheet).not.toContain("the replay")
})

test("the GitOps recording of 0.3.0 keeps its commit and its Pods", async () => {
  const [replayed] = await replayAltered("slower", [fixture("recording-gitops.json")])
  expect(replayed?.differences).toEqual([])
  for (const suffix of ["868vl", "gs9fc"])
    expect(replayed?.identifiers).toHaveProperty([`Pod default/web-dtw4pnhjc6-${suffix}`])
})

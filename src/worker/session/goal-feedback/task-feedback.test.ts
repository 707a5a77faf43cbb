import { assert, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { FakePage } from "../../fixtures/page.ts"
import type { GoalQuestion, GoalReport } from "../../protocol/scenario.ts"

const create = (schedule: string): string => `kubectl create cronjob a --image=busybox:1.37 --schedule='${schedule}'`
const patch = (spec: string): string => `kubectl patch cronjob a -p 'spec: {jobTemplate: {spec: {${spec}}}}'`

const tasks = [
  {
    name: "job",
    title: "Job",
    text: "Run a Job on Mondays at 06:30, for at most two minutes.",
    checks: [
      { text: "On Mondays.", expect: "runsLike(get('CronJob', 'a'), '30 6 * * 1')" },
      { text: "In time.", expect: "get('CronJob', 'a').spec.jobTemplate.spec.activeDeadlineSeconds == 120" },
    ],
    solution: [create("30 6 * * 1"), patch("activeDeadlineSeconds: 120")],
  },
]

const mistakes = `${create("30 6 1 * *")}; ${patch("template: {spec: {activeDeadlineSeconds: 120}}")}`

async function submitted(rules: JsonObject, line: string): Promise<(question: GoalQuestion) => Promise<GoalReport>> {
  const page = await new FakePage(1).boot(1, { profile: 3, nodes: 1 })
  const student = "exam" in rules ? { student: "A" } : {}
  page.send({ type: "play", input: { type: "play/start", script: { minutes: 10, tasks, ...rules }, ...student } })
  page.send({ type: "pace", playing: true, speed: 100, confirmed: "spendTime" })
  await page.advance(60, 20)
  page.send({ type: "run", run: "r", line, follow: false })
  await page.advance(60, 20)
  page.send({ type: "play", input: { type: "play/submit" } })
  await page.advance(400, 20)
  page.send({ type: "pace", playing: false, speed: 1 })
  expect((await page.frame()).now).toBeGreaterThan(seconds(100))
  let id = 0
  return async (question) => {
    page.send({ type: "diagnose", id: ++id, ...question })
    while (page.last("diagnosed")?.id !== id) await page.advance()
    const report = page.last("diagnosed")
    assert(report)
    return report
  }
}

test("each check gets the diagnosis of its own field, with the expected value kept apart @slow", async () => {
  const ask = await submitted({ practice: true }, mistakes)
  expect(await ask({ goal: "job-1" })).toMatchObject({ canCompare: true })
  const { answer, comparison, ...shown } = await ask({ goal: "job-1", wantsComparison: true })
  expect(shown).toMatchObject({ text: expect.stringContaining("day of the month 1"), causes: [] })
  expect(JSON.stringify([shown, comparison?.mistake])).not.toContain("30 6 * * 1")
  for (const each of [answer, comparison?.correction]) expect(JSON.stringify(each)).toContain("30 6 * * 1")
  expect(await ask({ goal: "job-2", wantsComparison: true })).toMatchObject({
    comparison: { mistake: { reason: { say: "solution/misplaced" } }, correction: [{ about: { value: "120" } }] },
  })
})

test.each([
  ["before an attempt", { practice: true }, "kubectl get cronjobs"],
  ["in an exam that allows no solutions", { exam: { allow: ["why"] } }, mistakes],
])("there is no comparison %s @slow", async (_, rules, line) => {
  const report = await (await submitted(rules, line))({ goal: "job-2", wantsComparison: true })
  for (const field of ["canCompare", "comparison"]) expect(report).not.toHaveProperty(field)
})

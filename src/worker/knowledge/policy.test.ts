import { expect, test } from "vitest"
import { minutes, never, seconds } from "../../core/base/time.ts"
import { sandboxPolicy, type RunPolicy } from "../protocol/policy.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import { policyOf, type Situation } from "./policy.ts"

const goal = { state: "open", mode: "Eventually", openedAt: minutes(1), within: minutes(15) }
const drill = {
  begunAt: minutes(1),
  status: "playing",
  curtain: "down",
  levelMin: "Commands",
  hasHiddenSteps: true,
  levelHint: { hint: 51, cost: 3 },
  goals: [goal],
}
const assigned = { ...drill, attempt: { startedAt: 1, number: 1 } }

const policy = (run: object | undefined, more: Partial<Situation> = {}): RunPolicy =>
  policyOf({
    run: run as ScenarioRunView | undefined,
    level: run ? "Commands" : "Everything",
    examFeatures: undefined,
    causes: "shown",
    hasAssessment: run !== undefined,
    ...more,
  })

const abilities = ({ can }: RunPolicy) => Object.keys(can).filter((name) => can[name as keyof typeof can])

test("without a run, the policy is the one that the page starts with", () => {
  expect(policy(undefined)).toEqual(sandboxPolicy)
})

test("a drill that is not assigned gives its levels and its answer away for free", () => {
  expect(policy(drill)).toMatchObject({
    levels: ["Commands", "API", "Everything"],
    can: { revealFaults: true, giveUp: false, changeMachines: true, seeFindings: true },
  })
  expect(policy(drill)).not.toHaveProperty("levelHint")
  expect(policy(drill)).not.toHaveProperty("fastUntil")
})

test("graded work shows a path only after the hint that shows everything, and an exam never does", () => {
  const seesGates = (run: object, more: Partial<Situation>) => policy(run, more).can.seeGates
  expect(seesGates(drill, { level: "API" })).toBe(true)
  expect(seesGates(assigned, { level: "API" })).toBe(false)
  expect(seesGates(assigned, { level: "Everything" })).toBe(true)
  expect(seesGates({ ...assigned, levelMin: "Everything" }, { level: "Everything" })).toBe(false)
  expect(seesGates(drill, { level: "Everything", causes: "hidden" })).toBe(false)
  expect(seesGates(drill, { level: "Everything", examFeatures: ["diagram", "why"] })).toBe(false)
})

test("an assigned drill allows only what keeps its answer secret and what grading replays", () => {
  expect(policy(assigned)).toMatchObject({ levels: [], levelHint: { cost: 3 }, expressions: "none" })
  expect(abilities(policy(assigned))).toEqual([
    "seeDiagram",
    "seeHistory",
    "seeCauses",
    "seeSolutions",
    "askAboutGoals",
    "getAdvice",
    "rewind",
    "evaluate",
    "lecture",
    "giveUp",
  ])
})

test("assigned work shows what has changed only if it has a past, or shows everything", () => {
  expect(policy(assigned, { level: "API" }).can.seeChanges).toBe(false)
  expect(policy(assigned, { level: "Everything" }).can.seeChanges).toBe(true)
  expect(policy({ ...assigned, hasPast: true }).can.seeChanges).toBe(true)
})

test("the answer stays secret after the run while its debrief is withheld", () => {
  const ended = { ...assigned, status: "failed" }
  expect(policy({ ...ended, isWithheld: true })).toMatchObject({ levels: [], can: { seeFindings: false } })
  expect(policy({ ...ended, curtain: "over" })).toMatchObject({ isProtected: false, can: { seeFindings: true } })
})

test("practice after the answer is free again, but has no instructor tools", () => {
  const { levels, can, fastUntil } = policy({ ...assigned, isAfterAnswer: true })
  expect([levels.length, can.revealFaults, can.useInstructorTools, fastUntil]).toEqual([3, true, false, undefined])
})

test("the page cannot show the causes that an assigned scenario hides", () => {
  const diagram = { causes: "hidden" }
  expect([drill, assigned].map((run) => policy({ ...run, diagram }).can.seeCauses)).toEqual([true, false])
})

test("no button installs an add-on while a drill's goals are open", () => {
  const runs = [drill, { ...drill, status: "passed" }, { ...drill, isOfLesson: true }, undefined]
  expect(runs.map((run) => policy(run).can.installAddons)).toEqual([false, true, true, true])
})

test("an exam allows only what its author lists", () => {
  expect(abilities(policy(drill, { examFeatures: [] }))).toEqual(["seeCauses", "seeFindings"])
  const { can } = policy(drill, { examFeatures: ["diagram", "why", "machines"], level: "Everything" })
  expect(can).toMatchObject({ askWhy: true, changeMachines: true, changeTraffic: false, seeRequestPaths: false })
})

test.each([
  ["a minute before a goal's limit", { goals: [goal, { ...goal, within: minutes(30) }] }, minutes(15)],
  ["halfway through a short limit", { goals: [{ ...goal, within: seconds(40) }] }, seconds(80)],
  ["never for a goal that is being met", { goals: [{ ...goal, holdsSince: minutes(2) }] }, never],
  [
    "also for a goal that is being met, if its limit decides another",
    { goals: [{ ...goal, holdsSince: 1 }, { mode: "AtEnd" }] },
    minutes(15),
  ],
  ["never for a goal without a limit", { goals: [{ ...goal, within: undefined }] }, never],
  ["at once if a condition can end the run", { canEndAnyTime: true }, minutes(1)],
  ["at once if a violation can end the run", { goals: [{ ...goal, mode: "Never" }] }, minutes(1)],
  ["a minute before an exam's deadline", { taskList: { deadline: minutes(121) } }, minutes(120)],
  ["not after the tasks are submitted", { taskList: { deadline: minutes(121), submittedAt: 5 } }, undefined],
])("a fast-forward stops %s", (_, run, fastUntil) => {
  expect(policy({ ...assigned, ...run }).fastUntil).toBe(fastUntil)
})

test("outside a lesson, advice looks at the cluster only in a run with goals that has neither points nor secrets", () => {
  const unscored = { ...drill, pointsMax: 0, hasHiddenSteps: false }
  const others = [{ pointsMax: 1 }, { hasHiddenSteps: true }, { goals: [] }].map((more) => ({ ...unscored, ...more }))
  const advises = (run: object) => policy(run, { level: "Everything" }).can.getAdviceOnCluster
  expect([unscored, { ...drill, isOfLesson: true }, ...others].map(advises)).toEqual([true, true, false, false, false])
})

import { expect, it } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { faultFacts } from "../../../worker/views/fault-facts.ts"
import { checkDraft } from "../../../worker/session/check-draft.ts"
import { inspectDraft } from "../../../worker/session/inspect-draft.ts"
import type { DraftFiles } from "../../../worker/protocol/builder.ts"
import { edited, specOf, start, withGoal, withStep } from "../../../../e2e/support/builder-drafts.ts"
import { newFault } from "../../learning/scenario/fault-fields.tsx"
import { goalEdits, goalKindNames, readGoal } from "./goal-kinds.ts"
import { itemsOf, under } from "./spec.ts"

const goalOf = (draft: DraftFiles): JsonObject => itemsOf(specOf(draft), "goals")[0] ?? {}

it("writes every kind of goal and of fault as a valid scenario, and reads each goal back @medium", () => {
  const goals = goalKindNames.reduce(withGoal, start)
  const targets = {
    machines: inspectDraft(start).machines,
    pods: [{ label: "", namespace: "default", selector: "app=nginx" }],
    images: ["nginx:1.27"],
    containers: [],
  }
  const faults = faultFacts().map((facts, i) => ({ name: `step-${i}`, at: "1s", fault: newFault(facts, targets) }))
  expect(inspectDraft(edited(goals, [[["timeline"], faults]])).problems).toEqual([])
  expect(itemsOf(specOf(goals), "goals").map((goal) => readGoal(goal)?.kind)).toEqual(goalKindNames)
})

it("changes a goal's values, but not the feedback that its author has rewritten", () => {
  const draft = edited(withGoal(start, "replicas"), [[["goals", 0, "unless", 0, "say"], "Count again."]])
  const changed = edited(draft, under(["goals", 0], goalEdits(goalOf(draft), { workload: "api", count: "1" })))
  expect(goalOf(changed)).toMatchObject({
    name: "replicas",
    title: "Api has 1 ready replica",
    expect: "workload('Deployment', 'api', 'default').ready >= 1",
    unless: [{ say: "Count again." }],
  })
})

it("shows a goal whose condition was extended as a condition of the author's own", () => {
  const goal = goalOf(withGoal(start, "replicas"))
  expect(readGoal({ ...goal, expect: `${goal["expect"] as string} && nodes().size() == 3` })).toBeUndefined()
})

it("gives students one file without comments and, in an exam, without the debrief", () => {
  const draft = edited(withGoal(start, "nodes"), [
    [["debrief"], "It was DNS."],
    [["exam"], {}],
  ])
  const { studentText = "" } = inspectDraft({ ...draft, scenario: `# It was DNS.\n${draft.scenario}` }).valid ?? {}
  expect(studentText).not.toContain("DNS")
  expect(inspectDraft({ scenario: studentText, solution: "", manifests: {} }).problems).toEqual([])
})

it("checks a draft without its solution and with it, and names the step whose command fails @slow", () => {
  const broken = withGoal(withStep(start, { do: { run: "kubectl set image deploy/nginx nginx=nginx:1.26" } }), "image")
  const solution = `timeline:
- {name: typo, at: 8s, do: {kubectl: rollout undo deploy/ngnix}}
- {name: fix, at: 10s, do: {kubectl: rollout undo deploy/nginx}}`
  expect([...checkDraft({ ...edited(broken, [[["goals", 0, "within"], "30s"]]), solution }, 1)]).toMatchObject([
    { isSolved: false, verdict: "failed", goals: [{ why: "Not every Pod of nginx is ready with the right image." }] },
    {
      isSolved: true,
      verdict: "passed",
      history: { lanes: expect.arrayContaining([expect.objectContaining({ type: "pod" })]) },
      warnings: [expect.stringMatching(/^typo: .*"ngnix" not found/)],
    },
  ])
})

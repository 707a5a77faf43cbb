import { assert, expect, it } from "vitest"
import { edited, specOf, start, withGoal } from "../../../../e2e/support/builder-drafts.ts"
import { checkDraft } from "../../../worker/session/check-draft.ts"
import { inventoryOf } from "./inventory.ts"
import { defectEdits, moveEdits, releaseAddition, releaseEdits, releasesOf } from "./release.ts"

const [release] = releasesOf(inventoryOf(Object.values(start.manifests)).workloads)
assert(release)
const draft = withGoal(edited(start, releaseAddition(specOf(start), "5s", release)), "answers")

it("ships a release that fails users until it is rolled back @slow", () => {
  const solution = "timeline: [{name: fix, at: 70s, do: {kubectl: rollout undo deploy/nginx}}]"
  expect([...checkDraft({ ...edited(draft, [[["goals", 0, "within"], "90s"]]), solution }, 1)]).toMatchObject([
    { verdict: "failed" },
    { verdict: "passed", warnings: [] },
  ])
})

it("keeps the defect tied to the release's image", () => {
  expect(specOf(edited(draft, releaseEdits(specOf(draft), 0, { ...release, image: "nginx:1.29" })))).toMatchObject({
    timeline: [
      { do: { kubectl: "set image deployment/nginx nginx=nginx:1.29" } },
      { fault: { target: { image: "nginx:1.29" } } },
    ],
  })
})

it("counts a goal from the release once its defect is removed", () => {
  expect(specOf(edited(draft, defectEdits(specOf(draft), 0, release, undefined)))).toMatchObject({
    timeline: [{ name: "release" }],
    goals: [{ since: "release" }],
  })
})

it("moves the defect with its release", () => {
  expect(specOf(edited(draft, moveEdits(specOf(draft), 0, "2m")))["timeline"]).toMatchObject([
    { at: "2m" },
    { at: "2m45s" },
  ])
})

it.each(["default", "other"])(
  "keeps a defect when another release of its image changes in namespace %s",
  (namespace) => {
    const second = { ...release, object: "deployment/second", namespace }
    const both = edited(draft, releaseAddition(specOf(draft), "1m", second))
    expect(
      specOf(edited(both, releaseEdits(specOf(both), 2, { ...second, image: "nginx:9" })))["timeline"],
    ).toMatchObject([
      {},
      { fault: { target: { image: release.image } } },
      {},
      { fault: { target: { image: "nginx:9" } } },
    ])
  },
)

it("says which command failed, and which Pods a failed solution leaves unready @long", () => {
  const solution = "timeline: [{name: fix, at: 70s, do: {kubectl: rollout undo deploy/ngnix}}]"
  const [idle, solved] = checkDraft({ ...edited(draft, [[["goals", 0, "within"], "40s"]]), solution }, 1)
  expect(idle?.failedSteps).toEqual([])
  expect(solved?.failedSteps).toEqual(["fix"])
  expect(solved?.unreadyPods[0]).toMatch(/^default\/nginx-.* \(node-\d\)$/)
})

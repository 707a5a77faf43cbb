// @long
import { expect, test } from "vitest"
import { blocksIn } from "./blocks.ts"
import { checkerOf, testsOf } from "./coverage.ts"

for (const [title, check] of testsOf("long")) test(title, check)

test.each([
  ["expressions", "reaches(", "reach("],
  ["expressions", ".rolledOut", ".rolledUp"],
  ["faults", "mibPerSecond", "mbPerSecond"],
  ["lesson-reference", "callout{card=", "callout{on="],
  ["lesson-reference", "pods().map", "pod().map"],
  ["class-sheet", "lesson: pods", "lesson: pod"],
  ["translating", "app>menu", "app>menus"],
  ["translating", ":::hint", ":::debrief"],
  ["incident-reference", "Service/<<name>>", "Service/<<service>>"],
  ["alerts", "receiver: pager", "receiver: phone"],
  ["promql", "sum(rate(", "sum(rates("],
  ["monitoring", "matchLabels", "labels"],
  ["monitoring", '"3000"', "3000"],
  ["etcd", "alarm disarm", "alarm clear"],
  ["git", "docker push", "docker upload"],
  ["git", "runs/latest", "jobs/latest"],
  ["serve", "scheduler,controllers", "scheduler,controller"],
  ["hosting", "--out site", "--output site"],
  ["publishing", "--scorm all", "--scorm every"],
  ["extending", "generate:docs", "docs"],
  ["promql", "upstream.test.ts", "prometheus.test.ts"],
  ["preserve", "has lost", "lost"],
  ["embedding", 'view="application"', 'view="app"'],
  ["embedding", "exitCode", "status"],
  ["extending", "files.remove", "files.delete"],
])("a mistake in %s.md is caught: %s becomes %s", async (page, right, wrong) => {
  const block = blocksIn(page).find((each) => each.text.includes(right) && checkerOf(each))
  if (!block) throw new Error(`no checked block of ${page}.md contains ${right}`)
  const mistaken = { ...block, text: block.text.replace(right, wrong) }
  await expect(async () => checkerOf(mistaken)?.check(mistaken)).rejects.toBeInstanceOf(Error)
})

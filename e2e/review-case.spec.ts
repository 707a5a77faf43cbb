import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "@playwright/test"
import { reachInStep } from "./support/course.ts"
import { focusAndPress } from "./support/keyboard.ts"
import { expectAccessible, expectNoHorizontalOverflow } from "./support/page.ts"

const files = {
  "lesson.md": `---
{id: reviewing, title: Reviewing, minutes: 1, cluster: {profile: 6}, review: [pod-listing]}
---
:::predict{#first answer="a"}
Ready?

- a: Yes
- b: No
:::
:::explain{for="first"}
Yes.
:::
:::case{#port file="case.yaml" change="expose" shows="requests" answer="a"}
An assistant was asked: "Give the Pod a Service."

- a: Connections are refused
  > The server listens on 8080.
- b: The name does not resolve
- approve:

~~~console
kubectl exec web -- curl -sm2 shop # A client
~~~
:::`,
  "case.yaml": `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: port}
spec:
  cluster: {profile: 6}
  timeline:
  - {name: run, at: 0s, do: {kubectl: "run web --image=orrery.dev/server:1"}}
  - name: expose
    at: 4s
    do:
      apply:
        name: shop.yaml
        text: "{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {run: web}, ports: [{port: 80}]}}"
  goals: [{name: key, expect: "!reaches('web', 'http://shop')"}]
  experiment: {duration: 8s}`,
}

test.use({ viewport: { width: 1366, height: 700 } })

test("a review shows its consequence only after the answer, and comes back beside the lesson's tasks @slow", async ({
  page,
}) => {
  const folder = test.info().outputPath("reviewing")
  mkdirSync(folder, { recursive: true })
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  await page.goto("/?page=course")
  await page.getByTestId("course-folder").setInputFiles(folder)
  await page.getByTestId("choice-a").check()
  await page.getByTestId("guess").click()
  await reachInStep(page.getByTestId("case"))

  const [change, consequence] = [page.getByTestId("proposed-change"), page.getByTestId("consequence")]
  await expect(change).toContainText("port: 80")
  await expect(change).not.toContainText("clusterIP")
  await expect(consequence).toHaveCount(0)
  await expectAccessible(page)
  await expect(page.getByRole("radio").last()).toHaveAccessibleName("Nothing. Approve the change")
  await focusAndPress(page.getByRole("radio").last(), "Space")
  await page.keyboard.press("Enter")
  await expect(page.getByTestId("case-verdict")).toContainText("The server listens on 8080.")
  await expect(consequence.getByTestId("path")).toContainText("A client")
  await expect(change).toBeHidden()
  await focusAndPress(page.locator("summary", { hasText: "The proposed change" }), "Enter")
  await expect(change).toBeVisible()
  await expectAccessible(page)
  await page.getByTestId("continue").click()
  await expect(page.getByTestId("earned")).toBeVisible()

  await page.clock.setFixedTime(Date.now() + 2 * 86_400_000)
  await page.setViewportSize({ width: 375, height: 667 })
  await page.goto("/?page=course")
  await expect(page.getByTestId("start-review")).toBeVisible()
  await page.getByTestId("reviews").getByRole("button").last().click()
  await expect(change).toContainText("port: 80")
  await page.getByTestId("choice-a").check()
  await page.getByTestId("guess").click()
  await expect(consequence).toBeVisible()
  await expect(page.getByTestId("reviews")).toContainText("in 3 days")
  await expectNoHorizontalOverflow(page)
})

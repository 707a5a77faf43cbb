import { expect, test } from "./support/fixtures.ts"
import { clickInStep, skipStep } from "./support/course.ts"
import { clickControl } from "./support/page.ts"

test("a run without an explanation stays in view when it ends @long", async ({ page }) => {
  test.slow()
  await page.setViewportSize({ width: 1366, height: 700 })
  await page.goto("/?lesson=probes")
  for (let step = 1; step < 7; step++) await skipStep(page, { mayMiss: true })
  await clickInStep(page, "ahead")
  await expect(page.getByTestId("continue")).toBeVisible()
  // The pane scrolls once more when its layout has settled.
  await page.waitForTimeout(2_000)
  await expect(page.getByTestId("current-step")).toBeInViewport({ ratio: 0.95 })
})

test("a phone pins the task below a long text, and gives earlier steps no room @long", async ({ page }) => {
  test.slow()
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto("/?lesson=probes")
  await expect(page.getByTestId("check")).toBeEnabled()
  await clickControl(page, "leave-out")
  const step = page.getByTestId("current-step")
  const task = step.locator("[data-task]")
  await expect(task).toContainText("this probe")
  await expect(step.locator("p").first()).toBeInViewport({ ratio: 0.99 })
  await expect(task.locator("p").first()).toBeInViewport({ ratio: 0.99 })

  const isExampleCovered = async (): Promise<boolean> =>
    (await step.locator("pre").evaluate((example) => example.getBoundingClientRect().bottom)) >
    (await task.evaluate((band) => band.getBoundingClientRect().top))
  await expect.poll(isExampleCovered).toBe(true)
  await page.getByTestId("read-on").click()
  await expect.poll(isExampleCovered).toBe(false)

  await clickControl(page, "leave-out")
  await expect(page.getByTestId("guess")).toBeVisible()
  await expect(page.getByTestId("earlier-step").last()).not.toBeInViewport({ ratio: 0.05 })
})

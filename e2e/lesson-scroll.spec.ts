// @slow
import { expect, test } from "./support/fixtures.ts"
import { clickInStep, skipStep } from "./support/course.ts"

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

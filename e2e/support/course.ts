// Navigation in the course home and the lesson reader.
import { expect, type Locator, type Page } from "@playwright/test"
import { clickControl } from "./page.ts"

/** Goes to the course home by the link in the header. */
export async function openCourseHome(page: Page): Promise<void> {
  await page.getByTestId("lessons").click()
  await expect(page.getByTestId("course-search")).toBeVisible()
}

/** Waits for a part of the lesson's current step, and continues past the finished step that may still be shown. */
export async function reachInStep(target: Locator): Promise<Locator> {
  const proceed = target.page().getByTestId("continue")
  await expect(target.or(proceed).first()).toBeVisible()
  if (!(await target.first().isVisible())) await proceed.click()
  await expect(target.first()).toBeVisible()
  return target
}

/** Clicks a control of the lesson's current step. */
export async function clickInStep(page: Page, testId: string): Promise<void> {
  await (await reachInStep(page.getByTestId(testId))).click()
}

/**
 * Skips the current task or question, or skips ahead in a run, and waits for the next step. `mayMiss` also skips a run
 * that fails because an earlier task was skipped.
 */
export async function skipStep(page: Page, { mayMiss = false } = {}): Promise<void> {
  const current = await reachInStep(page.getByTestId("way").locator("[data-status=current]"))
  const step = page.getByTestId((await current.getAttribute("data-testid")) ?? "")
  await clickControl(page, (await page.locator("[data-here] [data-step=run]").isVisible()) ? "ahead" : "leave-out")
  if (mayMiss) {
    const missed = page.getByTestId("missed")
    await expect(step.and(page.locator(":not([data-status=current])")).or(missed)).toBeAttached()
    if (await missed.isVisible()) await page.getByTestId("leave-out").click()
  }
  await expect(step).not.toHaveAttribute("data-status", "current")
}

/** Checks the released fixtures' place in the lesson desired-state: one task passed with a hint, and the next open. */
export async function expectHalfDone(page: Page): Promise<void> {
  await expect(await reachInStep(page.getByTestId("standing"))).toHaveAttribute("data-state", "open")
  await page.getByTestId("step-2").click()
  await expect(page.getByTestId("step-2")).toHaveAttribute("data-status", "done")
  await expect(page.getByTestId("verdict-deleted")).toHaveAttribute("data-verdict", "right")
  await expect(page.getByTestId("hint-text")).toHaveCount(1)
}

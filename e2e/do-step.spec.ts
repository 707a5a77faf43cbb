import { expect, test, type Page } from "@playwright/test"
import type { LessonRecord, Progress } from "../src/teaching/lessons/progress.ts"
import { reachInStep, skipStep } from "./support/course.ts"
import { clickControl } from "./support/page.ts"
import { timeout } from "./support/timeout.ts"

async function recordOf(page: Page, lesson: string): Promise<LessonRecord | undefined> {
  const stored = await page.evaluate(() => localStorage.getItem("orrery.progress.v2") ?? "")
  return (JSON.parse(stored) as Progress).journeys[lesson]
}

async function expectDoneForLearner(page: Page): Promise<void> {
  await expect(page.getByTestId("outcome")).toHaveText("Task done for you", { timeout: timeout(60) })
}

test("a step is done for the learner after a mistake and a reload, and earns nothing @slow", async ({ page }) => {
  await page.goto("./?lesson=kubectl")
  await skipStep(page)
  await reachInStep(page.getByTestId("standing"))
  const terminal = page.locator("[data-testid=terminal][data-ready=true]")
  await terminal.click()
  // The solution alone would not repair this.
  await page.keyboard.type("kubectl config set-context --current --namespace=production\n")
  await expect(terminal).toContainText("modified")
  await clickControl(page, "do-step")
  await expectDoneForLearner(page)
  await expect(terminal).toContainText("kubectl config use-context staging")

  await page.getByTestId("continue").click()
  await clickControl(page, "do-step")
  await expectDoneForLearner(page)

  await page.getByTestId("continue").click()
  await clickControl(page, "do-step")
  await page.getByTestId("stop-doing").click()
  await expect(page.getByTestId("doing")).toHaveAttribute("data-state", "interrupted")
  await page.reload()
  await page.getByTestId("do-again").click()
  await expect(page.getByTestId("editor")).toContainText("site:3.0", { timeout: timeout(30) })
  await expectDoneForLearner(page)
  const record = await recordOf(page, "kubectl")
  expect(record?.doneAt).toBeDefined()
  expect(record?.earned).toEqual({})
})

test("a command that was stopped before it ran does not stay at the prompt @slow", async ({ page }) => {
  await page.goto("./?lesson=services")
  await expect(page.getByTestId("standing")).toBeVisible()
  await skipStep(page)
  await reachInStep(page.getByTestId("standing"))
  // The command is on show for too short a time to click from outside the page.
  await page.evaluate(() => {
    const timer = setInterval(() => {
      if (!document.querySelector("[data-testid=terminal]")?.textContent.includes("restart")) return
      document.querySelector<HTMLElement>("[data-testid=stop-doing]")?.click()
      clearInterval(timer)
    }, 20)
  })
  await clickControl(page, "do-step")
  await expect(page.getByTestId("doing")).toHaveAttribute("data-state", "interrupted")
  await expect(page.getByTestId("terminal")).not.toContainText("restart")
})

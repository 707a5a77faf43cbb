import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test, type Page } from "@playwright/test"
import { experimentLesson } from "../src/worker/fixtures/experiment-lesson.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { clickControl, expectAccessible, expectNoHorizontalOverflow } from "./support/page.ts"
import { timeout } from "./support/timeout.ts"

test.use({ viewport: { width: 1366, height: 700 } })

const expectRun = (page: Page): Promise<void> =>
  expect(page.getByTestId("experiment")).toHaveAttribute("data-status", "done", { timeout: timeout(60) })

async function openLesson(page: Page): Promise<void> {
  const folder = test.info().outputPath("sizing")
  mkdirSync(folder, { recursive: true })
  for (const [name, text] of Object.entries(experimentLesson)) writeFileSync(join(folder, name), text)
  await page.goto("/?page=course")
  await page.getByTestId("course-folder").setInputFiles(folder)
  await expectRun(page)
}

test("meeting an experiment's goals passes the step, and a reload keeps the values @slow", async ({ page }) => {
  await openLesson(page)
  const slider = page.getByRole("slider", { name: "Replicas" })
  await slider.fill("2")
  await expectRun(page)
  await expect(page.getByTestId("outcome")).toBeHidden()
  await expectAccessible(page)
  await page.reload()
  await expect(slider).toHaveValue("2")
  await expect(page.getByTestId("result-curve").first().getByTestId("result-point")).toHaveCount(2)

  await page.getByTestId("toggle-experiment").click()
  await expect(page.getByTestId("diagram-view")).toBeVisible()
  await page.getByTestId("toggle-experiment").click()
  await expect(slider).toHaveValue("2")

  await slider.fill("4")
  await expect(page.getByTestId("outcome")).toBeVisible()
  await page.reload()
  await expect(page.getByTestId("earned")).toContainText("1 of 1")
  await expect(page.getByTestId("experiment")).toBeHidden()
  await page.getByTestId("revisit-experiment").click()
  await expectRun(page)
  await expect(slider).toHaveValue("4")
})

test("on a phone, the experiment is the step's surface @slow", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 })
  await openLesson(page)
  await expect(page.getByRole("slider", { name: "Replicas" })).toBeInViewport()
  await expectNoHorizontalOverflow(page)
})

test("the editor's example takes the stage, and fits it @long", async ({ page }) => {
  await EngineDriver.open(page)
  await clickControl(page, "experiment-example")
  await page.getByTestId("play-draft").click()
  await expectRun(page)
  const slider = page.getByRole("slider", { name: "periodSeconds" })
  await slider.fill("2")
  await expectRun(page)
  for (const part of [slider, page.getByTestId("run-chart")]) await expect(part).toBeInViewport({ ratio: 0.99 })
  await expect(page.getByTestId("terminal")).toBeHidden()
  await page.getByTestId("close-experiment").click()
  await expect(page.getByTestId("experiment")).toBeHidden()
  await expect(page.getByTestId("terminal")).toBeVisible()
})

test("a file with an experiment opens as a figure @slow", async ({ page }) => {
  await page.goto("/?page=course")
  await page.getByTestId("scenario-file").setInputFiles("lessons/50-probes/period.yaml")
  await expectRun(page)
})

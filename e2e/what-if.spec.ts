// @slow
import { expect, test } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { expectAccessible, savePicture, shareLink, showTool } from "./support/page.ts"
import { timeout } from "./support/timeout.ts"
import { readFileSync } from "node:fs"

const manifest = readFileSync("e2e/inputs/figure/web.yaml", "utf8")

test("What if? replays an outage with a shorter probe period under the first run", async ({ page }) => {
  const cluster = await EngineDriver.open(page, "/?view=history")
  await cluster.apply(manifest)
  await showTool(page, "traffic")
  await page.getByTestId("traffic-offer").click()
  await cluster.advance(10)
  const lane = await page.locator('[data-row^="pods/default/web-"]').first().getAttribute("data-row")
  await cluster.run(`kubectl exec ${lane?.split("/").at(-1)} -- rm /usr/share/nginx/html/index.html`, 45)

  await page.getByTestId("what-if").click()
  const dialog = page.getByTestId("what-if-dialog")
  const field = dialog.getByTestId("editor-field")
  await expect(field).toHaveValue(manifest)
  await field.fill(manifest.replace("periodSeconds", "period"))
  await page.getByTestId("what-if-run").click()
  await expect(dialog.getByRole("alert")).toContainText("unknown field")
  await expectAccessible(page)
  await savePicture(page, "what-if-dialog")

  await field.fill(manifest.replace("periodSeconds: 10", "periodSeconds: 2"))
  await page.getByTestId("what-if-run").click()
  const [first, second] = [page.getByTestId("branch-other"), page.getByTestId("branch-current")]
  await expect(second).toContainText("periodSeconds: 2", { timeout: timeout(30) })
  await expect(second).toHaveAttribute("aria-busy", "false", { timeout: timeout(30) })
  await expect(second.getByTestId("failed-requests")).toBeInViewport()
  await expect(page.getByTestId("undo-toast")).toBeHidden()
  await expect(first).toContainText("main")
  const [before = 0, after] = await Promise.all(
    [first, second].map(async (run) => Number(await run.getByTestId("failed-requests").getAttribute("data-count"))),
  )
  expect(after).toBeGreaterThan(0)
  expect(after).toBeLessThan(before / 2)
  await expectAccessible(page)
  await savePicture(page, "what-if")

  await page.getByTestId("side-by-side").click()
  await expect(page.getByTestId("history-view").getByTestId("history-chart")).toHaveCount(1)

  await page.goto(await shareLink(page))
  await expect(page.getByText("Opened from a link")).toBeVisible()
})

test("the palette opens What if?, which says what to do first in an empty cluster", async ({ page }) => {
  await EngineDriver.open(page)
  await page.keyboard.press("ControlOrMeta+k")
  await page.keyboard.type("What if")
  await page.getByRole("option", { name: /^What if\?/ }).click()
  await expect(page.getByTestId("what-if-dialog")).toContainText("Apply a manifest")
})

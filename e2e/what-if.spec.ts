import { expect, test } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { expectAccessible, savePicture, shareLink, showTool } from "./support/page.ts"
import { openDocumentation } from "./support/host-page.ts"
import { timeout } from "./support/timeout.ts"
import { readFileSync } from "node:fs"

const manifest = readFileSync("e2e/inputs/figure/web.yaml", "utf8")

test("What if? replays an outage with a shorter probe period over the first run @slow", async ({ page }) => {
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
  const figure = page.getByTestId("branch-figure")
  await expect(figure).toContainText("“periodSeconds: 2”, over a faint copy of “main”", { timeout: timeout(30) })
  const finding = figure.getByTestId("run-finding")
  await expect(finding).toHaveText(/^\d+ requests failed, now \d+ \(in the time shown\)$/)
  await expect(page.getByTestId("undo-toast")).toBeHidden()
  const [before = 0, after] = (await finding.innerText()).match(/\d+/g)?.map(Number) ?? []
  expect(after).toBeGreaterThan(0)
  expect(after).toBeLessThan(before / 2)
  await expectAccessible(page)
  await savePicture(page, "what-if")
  const comparison = await shareLink(page)
  await page.keyboard.press("Escape")

  for (const size of [
    { width: 390, height: 844 },
    { width: 1366, height: 700 },
  ]) {
    await page.setViewportSize(size)
    await expect(figure).toBeInViewport({ ratio: 1 })
  }
  await figure.getByTestId("run-chart").click()
  await expect(figure.getByTestId("history-playhead")).toBeVisible()
  await page.getByTestId("to-present").click()
  await figure.getByRole("button", { name: "Show as text" }).click()
  await expect(figure.getByTestId("history-sentences")).toContainText("Readiness probe failed")

  await figure.getByRole("button", { name: "Full History" }).click()
  await expect(page.getByTestId("history-view").getByTestId("history-chart")).toHaveCount(1)

  await page.goto(await shareLink(page))
  await expect(page.getByText("Opened from a link")).toBeVisible()

  const sameFinding = new RegExp(`^${before} requests failed, now ${after}`)
  await page.goto("about:blank")
  await page.goto(comparison)
  await expect(finding).toHaveText(sameFinding, { timeout: timeout(30) })
  const { origin } = new URL(comparison)
  const embed = `<script src="${origin}/embed.js"></script><orrery-cluster load="eager" link="${comparison}"></orrery-cluster>`
  const post = await openDocumentation(page, origin, embed)
  await expect(page.frameLocator("iframe").getByTestId("run-finding")).toHaveText(sameFinding, { timeout: timeout(30) })
  await savePicture(page, "what-if-embedded")
  post.close()
})

test("the palette opens What if?, which says what to do first in an empty cluster @slow", async ({ page }) => {
  await EngineDriver.open(page)
  await page.keyboard.press("ControlOrMeta+k")
  await page.keyboard.type("What if")
  await page.getByRole("option", { name: /^What if\?/ }).click()
  await expect(page.getByTestId("what-if-dialog")).toContainText("Apply a manifest")
})

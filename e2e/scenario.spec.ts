import { expect, test } from "@playwright/test"
import { monaco, openEditor, pasteText } from "./support/editor.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { focusAndPress, press } from "./support/keyboard.ts"
import { expectAccessible, expectAccessibleWithForcedColors, shareLink, showTool } from "./support/page.ts"

/** Markup that must be shown as plain text, since a scenario can come from an untrusted author. */
const hostile = "<img src=x onerror=\"document.title='broken'\">"

const scenario = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: silence}
spec:
  title: Silence ${hostile}
  timeline:
  - name: silence
    at: 2s
    fault: {kind: NodeCrash, target: {names: [node-2]}}
    reveal: Never
  goals:
  - {name: noticed, within: 3m, expect: "node('node-2').ready == 'Unknown'", points: 3}
  cluster: {profile: 3}
`

test("by keyboard: find a scenario's error by line, fix it, run it, and reveal its hidden fault @long", async ({
  page,
}) => {
  await EngineDriver.open(page)
  await openEditor(page)
  await pasteText(page, scenario.replace("at: 2s", "at: 2"))
  const problem = page.getByTestId("problems").getByRole("button")
  await expect(problem).toHaveText(/spec\.timeline\[0\]\.at: must be a duration such as 90s or 2m, not 2\s*line 8/i)
  // Trying to run it moves the cursor to the error.
  await press(monaco(page), "Control+Enter")
  await expect(page.getByTestId("monaco").locator(".active-line-number")).toHaveText("8")
  await press(monaco(page), "End", "s")
  await expect(page.getByTestId("judgement")).toHaveText("Valid scenario, ready to run")
  await press(monaco(page), "Control+Enter")
  const title = page.getByRole("banner").getByRole("heading", { level: 2 })
  await expect(title).toHaveText(`Silence ${hostile}`)
  await focusAndPress(page.getByTestId("decide"), "Enter")
  await expect(page.getByTestId("verdict")).toHaveAttribute("data-verdict", "passed")
  await expect(page.getByTestId("evidence")).toContainText("Unknown")
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem("orrery.progress.v2")))
    .toContain('"silence":{"passed":true,"points":3')
  await showTool(page, "events")
  const faultEntry = page.locator('[data-testid=lines] [data-say="fault/NodeCrash"]')
  await expect(page.getByTestId("causes")).toBeEmpty()
  await expect(faultEntry).toHaveCount(0)
  await expectAccessibleWithForcedColors(page)
  await focusAndPress(page.getByTestId("reveal"), "Enter")
  await expect(page.getByTestId("causes")).toContainText("The scenario crashed node-2.")
  await expect(faultEntry).toHaveCount(1)
  expect(await page.title()).not.toBe("broken")
  // Moving the simulation back to the time of the fault keeps the verdict.
  await focusAndPress(page.getByTestId("causes").getByTestId("moment"), "Enter")
  await expect(page.getByTestId("elapsed")).toHaveText(/^12:01:02/)
  await expect(page.getByTestId("verdict")).toHaveAttribute("data-verdict", "passed")
  await expectAccessible(page)
  // A share link opens the scenario pane too.
  const link = await shareLink(page)
  await page.evaluate(() => localStorage.removeItem("settings"))
  await page.goto("about:blank")
  await page.goto(link)
  await expect(title).toHaveText(`Silence ${hostile}`)
})

test("a pass after ending the fault with the instructor tools is not saved @long", async ({ page }) => {
  const engine = await EngineDriver.open(page)
  await openEditor(page)
  const recovery = scenario
    .replace("    reveal: Never\n", "")
    .replace("within: 3m", "since: silence, within: 30m")
    .replace("node('node-2').ready == 'Unknown'", "lease('node-2').age < duration('15s')")
  await pasteText(page, recovery)
  await expect(page.getByTestId("judgement")).toHaveText("Valid scenario, ready to run")
  await press(monaco(page), "Control+Enter")
  await expect(page.getByTestId("decide")).toBeVisible()
  await engine.advance(60)
  await page.getByTestId("scenario-pane").getByText("Instructor tools").click()
  await page.getByTestId("recover-silence").click()
  await engine.advance(60)
  await expect(page.getByTestId("verdict")).toContainText("Not saved in your progress")
  expect(await page.evaluate(() => localStorage.getItem("orrery.progress.v2") ?? "")).not.toContain('"silence"')
})

test("a drill's goal does not show as passing before its fault has had an effect @slow", async ({ page }) => {
  await page.goto("/?scenario=not-ready")
  await page.getByTestId("play-scenario").click()
  const standing = page.getByTestId("standing")
  await expect(standing).toContainText("No symptoms at the moment")
  await expect(standing).toContainText("Not yet")
})

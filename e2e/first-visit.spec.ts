import { expect, test, type Page, type Route } from "@playwright/test"
import { clickInStep, openCourseHome, reachInStep, skipStep } from "./support/course.ts"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { dismiss, flushFocusChanges, focusAndPress, press, tabTo } from "./support/keyboard.ts"
import { clickControl, runFromPalette, searchPalette } from "./support/page.ts"

// Empty storage opens the introductory lesson. Lessons control the clock themselves, so these tests play on the wall clock.
test.use({ storageState: { cookies: [], origins: [] } })

const shop = (page: Page) => page.frameLocator("iframe:visible").last().locator("body")

test("a first-time visitor sees the shop, leaves the lesson, returns, deletes a Pod, and resumes after a reload", async ({
  page,
}) => {
  await skipSlowMotion(page)
  await page.goto("/")
  const suggestedAction = page.getByTestId("suggested-action")
  await expect(suggestedAction).toHaveText("Delete Pod")
  await expect(shop(page)).toContainText("Brass orrery")
  await expect(page.getByTestId("terminal")).toBeHidden()
  const downloads = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name))
  expect(downloads.filter((url) => /\/inter-(?!extra)/.test(url))).toEqual([
    expect.stringContaining("inter-latin-wght"),
  ])
  await clickControl(page, "go-sandbox")
  await expect(page.getByTestId("editor")).toBeVisible()
  await expect(page.getByTestId("lesson-pane")).toBeHidden()
  await openCourseHome(page)
  await page.getByTestId("lesson-start").click()
  await suggestedAction.click()
  await expect(page.getByTestId("lesson-text")).toContainText("The shop is still up")
  await page.getByTestId("continue").click()
  await page.reload()
  await expect(page.getByTestId("choice-a")).toBeVisible()
  await expect(suggestedAction).toBeHidden()
  await expect(shop(page)).toContainText("Brass orrery")
  await expect(page.getByTestId("keep-notice")).toHaveCount(0)
})

test("the first step appears without the engine, which then takes an early click @slow", async ({ page }) => {
  const engine = new Promise<Route>((resolve) => void page.context().route("**/engine.worker-*", resolve))
  await skipSlowMotion(page)
  await page.goto("/")
  await expect(shop(page)).toContainText("Brass orrery")
  const pods = page.locator("[data-card^='pods/default/']")
  await expect(pods).toHaveCount(3)
  await page.getByTestId("lesson-action").click()
  await (await engine).continue()
  await expect(page.getByTestId("continue")).toBeVisible()
})

test("a suggested action that failed is offered again @long", async ({ page }) => {
  await page.goto("/")
  const suggestedAction = page.getByTestId("suggested-action")
  await expect(suggestedAction).toBeVisible()
  await runFromPalette(page, "stop kube-apiserver")
  await expect(page.getByText("You stopped kube-apiserver").first()).toBeVisible()
  await suggestedAction.click()
  await expect(page.getByTestId("command-toast")).toHaveAttribute("data-exit", "1")
  await expect(suggestedAction).toBeVisible()
  await expect(page.getByTestId("lesson-action")).toBeVisible()
})

test("the introductory lesson and the start of the next work by keyboard @long", async ({ page }) => {
  test.slow()
  const text = page.getByTestId("lesson-text")
  await page.goto("/")
  await pressButton(page, "Delete Pod")
  await pressButton(page, "Continue")
  await tabTo(page.getByRole("radio", { name: "The shop stays up" }), tabPressesMax)
  await press(page.getByRole("radiogroup"), "ArrowDown", "Enter")
  await pressButton(page, "Delete all Pods")
  await expect(page.getByText("ERR_CONNECTION_REFUSED").first()).toBeVisible()
  await expect(page.getByTestId("verdict-outage")).toHaveAttribute("data-verdict", "right")
  await pressButton(page, "Continue")
  await pressButton(page, "Open menu")
  const crash = page.getByRole("menuitem", { name: "Crash the machine" })
  await expect(crash).toBeVisible()
  await flushFocusChanges(page)
  for (const item of await page.getByRole("menuitem").all()) {
    if (await crash.evaluate((element) => element.matches(":focus"))) break
    await press(item, "ArrowDown")
    await flushFocusChanges(page)
  }
  await press(crash, "Enter")
  await pressButton(page, "Continue")
  await pressButton(page, "Skip ahead")
  await expect(text).toContainText("Three Pods again")
  await pressButton(page, "Continue")
  await expect(page.getByTestId("experiment")).toContainText("The shop is closed")
  await page.getByRole("slider", { name: "Copies" }).press("ArrowRight")
  await expect(page.getByTestId("experiment")).toContainText(/The shop stays open.*with Copies set to 2/)
  await page.keyboard.press("Shift+F6")
  await pressButton(page, "Continue")
  await expect(text).toContainText("Two copies keep the shop open")
  await pressButton(page, "Continue")
  await pressButton(page, "Release 2.0")
  await pressButton(page, "Continue")
  await expect(page.getByTestId("case-evidence")).toContainText("Pods on node-1")
  await expect(page.getByTestId("way")).toContainText("A new case")
  await page.getByRole("radio", { name: "It had only one Pod" }).press("Space")
  await pressButton(page, "Submit answer")
  await page.reload()
  await expect(page.getByTestId("case-verdict")).toContainText("Correct answerIts Pods shared one node")
  await pressButton(page, "Continue")
  await expect(page.getByTestId("earned")).toContainText("4 of 4")
  await expect(shop(page)).toContainText("v2.0")

  await pressButton(page, "Next: Why Kubernetes exists")
  await pressButton(page, "Insert in terminal")
  await press(page.getByRole("textbox", { name: "Shell on laptop" }), "Enter")
  await expect(page.getByTestId("outcome")).toBeVisible()
  await expect(page.getByTestId("way-out").filter({ visible: true })).toContainText("back to the lesson")
  await press(page.locator("[data-testid=terminal]:focus-within"), "Escape", "Tab")
  await expect(page.locator("[data-here]")).toBeFocused()
  await pressButton(page, "Continue")
  await expect(shop(page)).toContainText("site 1.0")
})

test("an undo does not cancel a lesson's crash, and a rewind pauses until the next action @long", async ({ page }) => {
  await page.goto("/?lesson=first-minutes")
  for (let step = 0; step < 4; step++) await skipStep(page)
  await press(await searchPalette(page, "delete pod/web"), "Enter", "Enter")
  await expect(page.getByTestId("command-toast")).toBeVisible()
  await skipStep(page)
  await expect(page.getByTestId("rewind-before")).toBeDisabled()
  await focusAndPress(page.getByTestId("play"), "z")
  await expect(page.getByTestId("fork-toast")).toContainText("New branch: “before delete pod")
  await clickInStep(page, "ahead")
  await expect(page.getByTestId("lesson-text")).toContainText("Requests failed until the crash was detected")
  await expectCheckpoint(page, "before")
  await (await reachInStep(page.getByTestId("rewind-before"))).click()
  await expect(page.getByTestId("history")).toContainText("have not happened yet")
  // The second Enter confirms the deletion.
  await press(await searchPalette(page, "delete pod/web"), "Enter", "Enter")
  await expect(page.getByTestId("history")).toBeHidden()
  await expect(page.getByTestId("play")).toHaveAccessibleName("Pause")
})

async function expectCheckpoint(page: Page, mark: string): Promise<void> {
  await clickControl(page, "checkpoints")
  await expect(page.getByTestId(`mark-${mark}`)).toBeVisible()
  await dismiss(page)
}

/** How many Tab presses may separate one step of the lesson from the next. */
const tabPressesMax = 10

/** Tabs to the lesson's button whose text starts with `name`, and presses Enter. */
async function pressButton(page: Page, name: string): Promise<void> {
  const buttons = page.getByTestId("lesson-text").locator("button", { hasText: new RegExp(`^${name}`) })
  await tabTo(buttons, tabPressesMax)
  await press(buttons.and(page.locator(":focus")), "Enter")
}

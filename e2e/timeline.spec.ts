import { expect, test, type Page } from "@playwright/test"
import { dismiss, focusAndPress, press, pressShortcut, typeText } from "./support/keyboard.ts"
import {
  expectAccessible,
  expectNoHorizontalOverflow,
  openMenuByKeyboard,
  openMockEngine,
  savePicture,
  showTool,
  waitForStableRendering,
} from "./support/page.ts"
import { sampleDisplays } from "./support/sample.ts"

const clock = (page: Page) => page.getByTestId("clock")
const track = (page: Page) => page.getByRole("slider", { name: "Timeline position" })

for (const { name, viewport, colorScheme } of sampleDisplays(1))
  test(`viewing history is clearly marked, and accessible: ${name} @slow`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize(viewport)
    await openMockEngine(page, "time")
    await savePicture(page, `time-present-${name}`)
    await expect(page.getByTestId("history")).toBeHidden()
    const box = await track(page).boundingBox()
    if (!box) throw new Error("The timeline is not visible")
    await page.mouse.move(box.x + box.width * 0.9, box.y + box.height / 2)
    await page.mouse.down()
    await page.mouse.move(box.x + box.width * 0.42, box.y + box.height / 2, { steps: 8 })
    await expect(page.getByTestId("history")).toBeVisible()
    await expect(page.getByTestId("track-tip")).toBeVisible()
    await savePicture(page, `time-history-${name}`)
    await page.mouse.up()
    await expectAccessible(page)
    await expectNoHorizontalOverflow(page)
    await page.getByTestId("branches").click()
    await expect(page.getByTestId("branches-dialog")).toBeVisible()
    await savePicture(page, `time-branches-${name}`)
    await expectAccessible(page)
    await dismiss(page)
    await page.getByTestId("to-present").click()
    await showTool(page, "compare")
    await expect(page.getByTestId("run-finding")).toContainText(
      "96 requests failed on “main”, and 412 on “before crash node-2”",
    )
    await waitForStableRendering(page)
    await savePicture(page, `time-compare-${name}`)
    await expectAccessible(page)
  })

test("clicking a marker seeks to its exact time, and the event log ends there @slow", async ({ page }) => {
  await openMockEngine(page, "time")
  await page.locator("[data-sort=fault]").first().click({ force: true })
  await expect(clock(page)).toContainText("12:05:00")
  await expect(page.getByTestId("history")).toContainText("Viewing 12:05:00, 7 minutes 34 seconds ago.")
  await showTool(page, "events")
  await expect(page.locator('[data-say="host/hang"]')).toBeVisible()
  await expect(page.locator('[data-say="node/unknown"]')).toHaveCount(0)
  await page.getByTestId("to-present").click()
  await expect(page.getByTestId("history")).toBeHidden()
  await expect(page.locator('[data-say="node/unknown"]')).toHaveCount(2)
})

test("by keyboard: seek, jump between markers, and create, rename, switch and delete a branch @slow", async ({
  page,
}) => {
  await openMockEngine(page, "time")
  await focusAndPress(track(page), "Home")
  await expect(clock(page)).toContainText("12:00:00")
  await press(track(page), "PageUp", "Shift+ArrowRight", "ArrowRight")
  await expect(clock(page)).toContainText("12:01:11")
  await expect(track(page)).toHaveAttribute(
    "aria-valuetext",
    "12:01:11, 1 minute 11 seconds after the start, 11 minutes 23 seconds ago",
  )
  await pressShortcut(page, "n")
  await expect(clock(page)).toContainText("12:02:02")
  await pressShortcut(page, "n", "n", "p")
  await expect(clock(page)).toContainText("12:02:06")
  await focusAndPress(page.getByTestId("continue-here"), "Enter")
  await expect(page.getByTestId("fork-toast")).toContainText(
    "New branch: “branch 3”. “before crash node-2” is unchanged.",
  )
  await pressShortcut(page, "b")
  await focusAndPress(page.getByTestId("rename-branch-3"), "Enter")
  const nameField = page.getByTestId("branches-dialog").getByRole("textbox")
  await press(nameField, "ControlOrMeta+a")
  await typeText(nameField, "careful\n")
  await expect(page.getByTestId("branch-3")).toContainText("careful")
  await focusAndPress(page.getByTestId("show-branch-1"), "Enter")
  await expect(page.getByTestId("branch-1")).toContainText("current")
  await focusAndPress(page.getByTestId("delete-branch-3"), "Enter")
  // The second Enter confirms the deletion.
  await press(page.getByTestId("branch-3"), "Enter")
  await expect(page.getByTestId("branch-3")).toHaveCount(0)
  await dismiss(page)
})

test("Undo reverts a fault on a new branch @long", async ({ page }) => {
  await openMockEngine(page, "time")
  await openMenuByKeyboard(page, "node-1")
  await page.getByTestId("action-host/crash").click()
  await expect(page.getByTestId("undo-toast")).toContainText("You crashed the machine node-1.")
  await page.getByTestId("undo").click()
  await expect(page.getByTestId("fork-toast")).toContainText("New branch: “before crash node-1”.")
  await page.getByTestId("fork-back").click()
  await page.getByTestId("branches").click()
  await expect(page.getByTestId("branch-2")).toContainText("current")
})

test("a branch comparison summarizes both outcomes and lists the differences @long", async ({ page }) => {
  await openMockEngine(page, "time")
  await pressShortcut(page, "b")
  await page.getByTestId("compare-branch-1").click()
  await expect(page.getByTestId("run-figure")).toContainText(
    "from 3 to 1 for 2 min 28 s on “main”, and fell from 3 to 1 for 42 s on “before crash node-2”",
  )
  await page.getByTestId("search-differences").fill("toleration")
  await expect(page.getByTestId("difference")).toHaveCount(1)
  await page.getByTestId("difference").click()
  await expect(page.getByRole("complementary", { name: "Details" }).getByRole("heading", { name: "web" })).toBeVisible()
})

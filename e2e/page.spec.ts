import { expect, test, type Page } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { dismiss, focusAndPress, pressShortcut } from "./support/keyboard.ts"
import {
  chooseAction,
  chunkContaining,
  clickControl,
  elapsedSeconds,
  holdRequests,
  openMockEngine,
  pressIfOffered,
  showTool,
} from "./support/page.ts"
import { timeout } from "./support/timeout.ts"

test("the page starts playing by itself, without errors or CSP violations @slow", async ({ page }) => {
  const errors: string[] = []
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(message.text())
  })
  page.on("pageerror", (error) => errors.push(error.message))
  await page.goto("/")
  await expect(page).toHaveTitle(/Orrery/)
  await expect(page.locator("#root")).not.toBeEmpty()
  await expect.poll(() => elapsedSeconds(page)).toBeGreaterThan(60)
  expect(errors).toEqual([])
})

test("applying the suggested example follows it in slow motion, with a caption for each component @long", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "no-preference" })
  await EngineDriver.open(page)
  await expect(page.getByTestId("card-services/default/kubernetes")).toHaveAccessibleName(/API server 10\.0\.0\.10/)
  await page.getByTestId("play").click()
  await expect(page.getByTestId("play")).toHaveAccessibleName("Pause")
  const captions = await recordCaptions(page)
  await page.getByTestId("hint-apply").click()
  await expect(page.getByTestId("hint")).toBeHidden()
  await expect(page.getByTestId("following")).toBeVisible()
  await expect
    .poll(captions, { timeout: timeout(60), intervals: [100] })
    .toEqual(["You ran kubectl apply", "Deployment controller", "ReplicaSet controller", "Scheduler"])
  await pressIfOffered(page.getByTestId("run-on"))
  await expect(page.getByTestId("following")).toBeHidden()
})

/**
 * Starts recording the diagram's captions. The returned function reads the first four, each shortened to its opening
 * words, which name the user or the component that acted.
 */
async function recordCaptions(page: Page): Promise<() => Promise<readonly string[]>> {
  const recorded = await page.evaluateHandle(() => {
    const all: string[] = []
    const record = (): void => {
      const text = document.querySelector("[data-testid=caption]")?.textContent?.replace(/^[\d:]+/, "")
      if (text !== undefined && text !== all.at(-1)) all.push(text)
    }
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, characterData: true })
    return all
  })
  return async () =>
    (await recorded.jsonValue()).slice(0, 4).map((text) => /^(You ran kubectl apply|[^:]*)/.exec(text)?.[0] ?? "")
}

test("the event log stays scrolled to the newest entry when it is resized @long", async ({ page }) => {
  await EngineDriver.open(page)
  await showTool(page, "events")
  const distanceToEnd = (): Promise<number> =>
    page.getByTestId("lines").evaluate((list) => list.scrollHeight - list.scrollTop - list.clientHeight)
  for (const height of [600, 1000, 620]) {
    await page.setViewportSize({ width: 1200, height })
    await expect.poll(distanceToEnd).toBeLessThan(2)
  }
  await chooseAction(page, "node-1", "host/hang")
  await expect(page.getByTestId("lines").getByText("froze the machine node-1.")).toBeInViewport()
  await expect(page.getByRole("button", { name: "Jump to latest" })).toBeHidden()
})

test("an icon button shows a tooltip on hover and on focus, and hides it when pressed @long", async ({ page }) => {
  await openMockEngine(page)
  const tip = page.getByRole("tooltip")
  await page.getByTestId("close-editor").hover()
  await expect(tip).toContainText("Close")
  await page.mouse.move(400, 300, { steps: 5 })
  await expect(tip).toHaveCount(0)
  await focusAndPress(page.getByTestId("close-editor"), "Shift+Tab")
  await expect(tip).toContainText("Maximize")
  await page.getByTestId("maximize-editor").hover()
  await page.mouse.down()
  await expect(tip).toHaveCount(0)
})

test("a pane that fails to load says so, and offers a reload @long", async ({ page }) => {
  await page.route(/\/help-[^/]*\.js$/, (route) => route.abort())
  await openMockEngine(page)
  await clickControl(page, "menu-help")
  await expect(page.getByTestId("missing")).toContainText("failed to load")
  await page.unroute(/\/help-[^/]*\.js$/)
  await page.getByRole("button", { name: "Reload page" }).click()
  await clickControl(page, "menu-help")
  await expect(page.getByTestId("help-dialog")).toBeVisible()
  await dismiss(page)
  await expect(page.getByTestId("main-menu")).toBeFocused()
})

test("a menu opens on the first click on a slow network, and works by keyboard @slow", async ({ page }) => {
  const release = await holdRequests(page, /\/menu-[^/]*\.js$/)
  await openMockEngine(page)
  const button = page.getByTestId("examples")
  await button.click()
  await expect(page.getByText("Loading…")).toBeVisible()
  release()
  await expect(page.getByRole("menu")).toBeVisible()
  await button.click()
  await expect(page.getByRole("menu")).toBeHidden()
  await focusAndPress(button, "Enter")
  await expect(page.getByRole("menuitem").first()).toBeFocused()
  await dismiss(page)
  await expect(button).toBeFocused()
})

test("keys typed while a dialog loads trigger no shortcuts @slow", async ({ page }) => {
  const release = await holdRequests(page, chunkContaining("palette-query"))
  await openMockEngine(page)
  await pressShortcut(page, "Control+k")
  // Type with `page.keyboard`, which does not wait for an element to have the focus.
  await page.keyboard.type("be")
  release()
  await expect(page.getByTestId("palette")).toBeVisible()
  await expect(page.getByRole("dialog")).toHaveCount(1)
  await expect(page.getByTestId("terminal")).toBeAttached()
})

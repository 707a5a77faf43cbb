import { Announcements } from "./support/announcements.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { focusAndPress } from "./support/keyboard.ts"
import {
  chooseAction,
  clickControl,
  diagramItem,
  expectAccessible,
  expectNoHorizontalOverflow,
  nodeWithStatus,
  openMockEngine,
  runFromPalette,
  savePicture,
  showTool,
} from "./support/page.ts"
import { sampleDisplays } from "./support/sample.ts"

const displays = [...sampleDisplays(1, ["desktop"]), ...sampleDisplays(2, ["embed", "phone"])]

for (const { name, size, viewport, colorScheme } of displays)
  test(`the page fits the viewport and is accessible: ${name} @slow`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize(viewport)
    const cluster = await EngineDriver.open(page)
    await chooseAction(page, "node-2", "host/crash")
    await cluster.advanceUntil(nodeWithStatus(page, "node-2", "Unknown"), 60)
    await diagramItem(page, "node-2").click()
    await expect(page.getByTestId("details")).toBeVisible()
    await savePicture(page, name)
    await expectNoHorizontalOverflow(page)
    await expectAccessible(page)
    await showTool(page, "outline")
    await expect(page.getByTestId("outline")).toContainText(/node-2, node in [\w-]+\. Node status: Unknown/)
    if (size === "desktop") {
      await page.getByTestId("outline").getByRole("button", { name: /^etcd/ }).click()
      await expect(page.getByTestId("process-condition")).toHaveText("running")
      await expect(page.getByTestId("outline")).toBeVisible()
    }
    await expectAccessible(page)
    await clickControl(page, "menu-help")
    await expect(page.getByTestId("help-dialog")).toBeVisible()
    await expectAccessible(page)
  })

test("the theme survives a reload, and corrupt settings are ignored @slow", async ({ page }) => {
  await openMockEngine(page)
  await clickControl(page, "theme-dark")
  await page.reload()
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark")
  await expect(diagramItem(page, "node-1")).toBeVisible()
  // Written as the next page starts, because the open one may still save its settings over it.
  await page.addInitScript(() => localStorage.setItem("orrery.settings", '{"theme":7'))
  await page.reload()
  await expect(page.getByTestId("editor")).toBeVisible()
})

test("panes resize by pointer and keyboard, and a reload restores their size without a layout shift @long", async ({
  page,
}) => {
  await EngineDriver.open(page)
  const editor = page.getByTestId("editor")
  const separator = page.getByRole("separator").first()
  const width = async (): Promise<number> => (await editor.boundingBox())?.width ?? 0
  await separator.waitFor()
  const before = await width()
  const { x = 0, y = 0 } = (await separator.boundingBox()) ?? {}
  await page.mouse.move(x, y + 300)
  await page.mouse.down()
  await page.mouse.move(x + 80, y + 300, { steps: 4 })
  await page.mouse.up()
  await expect.poll(width).toBeCloseTo(before + 80, -1)
  await focusAndPress(separator, "ArrowRight")
  await expect.poll(width).toBeGreaterThan(before + 85)
  const after = await width()
  await page.reload()
  await editor.waitFor()
  expect(await width()).toBe(Math.round(after))
})

test("actions are captioned with reduced motion, and announced to screen readers @long", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" })
  const announcements = await Announcements.record(page)
  await EngineDriver.open(page)
  await page.getByTestId("play").click()
  await diagramItem(page, "node-1").click({ button: "right" })
  await focusAndPress(page.getByTestId("machine-processes"), "ArrowRight")
  await focusAndPress(page.getByTestId("process-kubelet"), "ArrowRight")
  await page.getByTestId("action-process/kill").click()
  await expect(page.getByTestId("caption")).toContainText("You killed kubelet on node-1.")

  await announcements.expect(/check Screen reader mode at the top/)
  // The palette finds a machine by name, without the diagram.
  await runFromPalette(page, "freeze node-1")
  await announcements.expect(/You froze the machine node-1\./)
})

test.describe("on a phone, a step has room to be read @slow", () => {
  test.use({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true })

  test("above ten rows of the terminal", async ({ page }) => {
    await page.goto("/?lesson=from-scratch")
    const task = page.locator("[data-task] li > button").first()
    const rows = page.locator(".xterm-rows > div")
    await expect.poll(() => rows.count()).toBeGreaterThanOrEqual(10)
    await expect(task).toBeInViewport({ ratio: 1 })
    await savePicture(page, "phone-terminal-in-use")
  })

  test("until the editor needs that room", async ({ page }) => {
    await page.goto("/?lesson=from-scratch")
    const height = async () => (await page.locator("[data-region=task]").boundingBox())?.height
    await expect.poll(height).toBeGreaterThan(844 / 2)
    await clickControl(page, "menu-editor")
    await expect.poll(height).toBeLessThan(844 / 2)
  })
})

import { expect, test, type Page } from "@playwright/test"
import { focusAndPress, press, pressShortcut } from "./support/keyboard.ts"
import {
  clickControl,
  expectAccessible,
  expectNoHorizontalOverflow,
  openMockEngine,
  savePicture,
  showTool,
  waitForStableRendering,
} from "./support/page.ts"
import { sampleDisplays } from "./support/sample.ts"

/** Selects a Pod in the text outline, which exists at every viewport size. */
async function selectPod(page: Page, name: string): Promise<void> {
  await showTool(page, "outline")
  await page
    .getByTestId("outline")
    .getByRole("button", { name: new RegExp(`^Pod .*${name}`) })
    .first()
    .click()
}

for (const { name, viewport, colorScheme } of sampleDisplays(0))
  test(`the Why pane's causes and waiting reasons are readable and accessible: ${name} @slow`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize(viewport)
    await openMockEngine(page)
    await selectPod(page, "x2k4q")
    await pressShortcut(page, "w")
    await expect(page.getByTestId("why-question")).toHaveText("Why is web-5d7f8c9b4f-x2k4q here?")
    await expect(page.getByTestId("why")).toContainText("Why on this node?")
    await savePicture(page, `why-${name}`)
    await expectAccessible(page)
    await selectPod(page, "waits-alone")
    await pressShortcut(page, "w")
    await expect(page.getByTestId("why-question")).toHaveText("What is waits-alone waiting for?")
    await expect(
      page
        .getByTestId("refusals")
        .getByRole("row", { name: /node-3 NodeResourcesFit Insufficient cpu, Insufficient memory/ }),
    ).toBeVisible()
    await savePicture(page, `why-not-${name}`)
    await expectAccessible(page)
    await expectNoHorizontalOverflow(page)
  })

test("by keyboard: ask why, expand the object revisions that a component read, go to a cause's time, and close the pane @slow", async ({
  page,
}) => {
  await openMockEngine(page)
  await selectPod(page, "x2k4q")
  await pressShortcut(page, "w")
  await expect(page.getByTestId("why-question")).toBeFocused()
  await expect(page.getByTestId("sentence").first()).toBeVisible()
  await press(page.getByTestId("why-question"), "Tab")
  await expect(page.getByTestId("sentence").first()).toBeFocused()
  await press(page.getByTestId("why"), "Tab", "Tab", "Enter")
  await expect(page.getByText("revision 812")).toBeVisible()
  await focusAndPress(page.getByTestId("sentence").nth(2), "Enter")
  await expect(page.locator("body")).toHaveAttribute("data-seek-target", "540000000")
  // The cause is about a machine, which is now selected. The explanation stays open.
  await expect(page.getByTestId("card-node-2")).toHaveAttribute("aria-pressed", "true")
  await expect(page.getByTestId("chain").first()).toBeVisible()
  await press(page.getByTestId("why"), "Escape")
  await expect(page.getByTestId("why")).toBeHidden()
  await expect(page.getByTestId("details")).toContainText("node-2")
})

test("waiting reasons are nested, and link to the time when they began @slow", async ({ page }) => {
  await openMockEngine(page)
  await focusAndPress(page.getByTestId("card-services/default/web"), "Enter")
  await pressShortcut(page, "w")
  await expect(page.getByTestId("waits")).toContainText(
    "The machine node-2 is off. The control plane sees only missed heartbeats.",
  )
  await page.getByTestId("since").nth(2).click()
  await expect(page.locator("body")).toHaveAttribute("data-seek-target", "554000000")
  await savePicture(page, "why-service")
})

test("a slow question shows progress, and one without an answer says so @long", async ({ page }) => {
  await openMockEngine(page)
  await focusAndPress(page.getByTestId("card-node-1"), "Enter")
  await page.getByTestId("conditions").getByTestId("ask-why").last().click()
  await expect(page.getByTestId("why-question")).toHaveText("Why does node-1 have this Ready status?")
  await expect(page.getByTestId("why-reading")).toHaveText("Tracing causes…")
  await expect(page.getByTestId("why-reading")).toContainText("Replaying history")
  await page.getByTestId("why-back").click()
  await page.getByTestId("details").getByTestId("ask-why").first().click()
  await expect(page.getByTestId("why-nothing")).toContainText("No cause found.")
  await expectAccessible(page)
})

test("the W shortcut without a selection explains what to select @slow", async ({ page }) => {
  await openMockEngine(page)
  await pressShortcut(page, "w")
  await expect(page.getByTestId("why")).toContainText("Select a Pod")
})

/** The place of a request in flight, which is the only small filled circle on the canvas. */
function findRequest(canvas: HTMLCanvasElement): { x: number; y: number } {
  const { data, width, height } = canvas.getContext("2d")!.getImageData(0, 0, canvas.width, canvas.height)
  const box = canvas.getBoundingClientRect()
  const scale = width / box.width
  const filledCorners = (x: number, y: number, distance: number): number =>
    [-1, 1]
      .flatMap((dx) => [-1, 1].map((dy) => (y + dy * distance) * width + x + dx * distance))
      .filter((pixel) => data[4 * pixel + 3] === 255).length
  for (let y = 0; y < height; y++)
    for (let x = 0; x < width; x++)
      if (filledCorners(x, y, Math.round(2 * scale)) === 4 && filledCorners(x, y, Math.round(6 * scale)) === 0)
        return { x: box.x + x / scale, y: box.y + y / scale }
  throw new Error("No request is drawn")
}

test("an event log entry and a message in flight can be explained @slow", async ({ page }) => {
  // With reduced motion, only a message's lane is drawn.
  await page.emulateMedia({ reducedMotion: "no-preference" })
  await openMockEngine(page)
  await clickControl(page, "display-messages")
  await page.getByRole("menuitemradio", { name: "Routine messages too" }).click()
  await showTool(page, "events")
  const line = page.getByTestId("lines").locator("li").nth(7)
  await line.hover()
  await line.getByTestId("ask-why").click()
  await expect(page.getByTestId("why-question")).toHaveText("Why? You crashed the machine node-2.")
  await waitForStableRendering(page)
  const { x, y } = await page.getByTestId("overlay").evaluate(findRequest)
  await page.mouse.click(x, y)
  await expect(page.getByTestId("why-question")).toHaveText(/^Why was this sent\? .+, from \S+ to \S+$/)
  await savePicture(page, "why-packet")
})

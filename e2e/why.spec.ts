import { expect, test, type Page } from "@playwright/test"
import { Lanes, pointOn } from "../src/ui/stage/diagram/packets/lanes.ts"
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

test("an event log entry and a message in flight can be explained @slow", async ({ page }) => {
  await openMockEngine(page)
  await clickControl(page, "display-messages")
  await page.getByRole("menuitemradio", { name: "Routine messages too" }).click()
  await showTool(page, "events")
  const line = page.getByTestId("lines").locator("li").nth(7)
  await line.hover()
  await line.getByTestId("ask-why").click()
  await expect(page.getByTestId("why-question")).toHaveText("Why? You crashed the machine node-2.")
  // In the mock engine's frame, node-1's heartbeat is 60% of the way to the API server.
  const ends = ["node-1", "control-plane/kube-apiserver"] as const
  const rectOf = (id: string) =>
    page.locator(`[data-box="${id}"]`).evaluate((box) => box.getBoundingClientRect().toJSON() as DOMRect)
  await waitForStableRendering(page)
  const rects = await Promise.all(ends.map(async (id) => [id, await rectOf(id)] as const))
  const lane = new Lanes(new Map(rects)).between(...ends)
  if (!lane) throw new Error("The message has no lane")
  const { x, y } = pointOn(lane, 0.6)
  await page.mouse.click(x, y)
  await expect(page.getByTestId("why-question")).toHaveText(/^Why was this sent\? .+, from \S+ to \S+$/)
  await savePicture(page, "why-packet")
})

import { expect, test } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { pressShortcut } from "./support/keyboard.ts"
import {
  applyFirstExample,
  heartbeatRing,
  nodeWithStatus,
  openMenuByKeyboard,
  savePicture,
  showTool,
} from "./support/page.ts"

test("a crash's failed requests are attributed, and it can be rewound, undone and compared @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await applyFirstExample(cluster)
  await showTool(page, "traffic")
  await page.getByTestId("traffic-send").click()
  await cluster.advance(20)
  await expect(page.getByTestId("traffic-said")).toContainText("all requests succeed")
  await openMenuByKeyboard(page, "node-1")
  await page.getByTestId("action-host/crash").click()
  await expect(page.getByTestId("undo-toast")).toContainText("You crashed the machine node-1.")
  await cluster.advance(90)
  await expect(nodeWithStatus(page, "node-1", "Unknown")).toBeVisible()
  await expect(page.getByTestId("traffic-outage")).toContainText(
    /^\d+ failed from .*at\s*nginx-\S+ \(node-1\)\s*until the Service stopped routing there\./,
  )
  await expect(page.getByTestId("traffic-said")).toContainText("all requests succeed")
  // Wait for the crash's marker, because the timeline is updated at most four times a second.
  await cluster.waitForFrames(4)
  const track = page.getByTestId("track")
  const box = await track.boundingBox()
  if (!box) throw new Error("The timeline is not visible")
  const crash = await page.locator("[data-sort=fault]").boundingBox()
  if (!crash) throw new Error("The timeline has no marker for the crash")

  await page.mouse.move(box.x + box.width * 0.7, box.y + box.height / 2)
  await page.mouse.down()
  await page.mouse.move(crash.x - 12, box.y + box.height / 2, { steps: 12 })
  await expect(nodeWithStatus(page, "node-1", "Ready")).toBeVisible()
  await page.mouse.up()
  await expect(page.getByTestId("history")).toContainText(/Viewing .* ago/)
  await expect.poll(() => heartbeatRing(page, "node-1")).toBeGreaterThan(0.2)

  await page.getByTestId("to-present").click()
  await expect(nodeWithStatus(page, "node-1", "Unknown")).toBeVisible()
  await expect(page.getByTestId("history")).toBeHidden()
  await pressShortcut(page, "z")
  await expect(page.getByTestId("fork-toast")).toContainText("New branch: “before crash node-1”. “main” is unchanged.")
  await expect(nodeWithStatus(page, "node-1", "Ready")).toBeVisible()
  await cluster.advance(90)

  await showTool(page, "compare")
  await expect(page.getByTestId("run-finding")).toContainText(
    /^\d+ requests failed on “main”, and none on “before crash node-1”/,
  )
  await expect(page.getByTestId("run-figure")).toContainText(/Ready Pods fell from 3 to 2 .* and stayed at 3/)
  await savePicture(page, "time-outcomes")
  await page.getByTestId("search-differences").fill("node-1")
  await page.getByTestId("difference").first().click()
  await expect(
    page.getByRole("complementary", { name: "Details" }).getByRole("heading", { name: "node-1" }),
  ).toBeVisible()
})

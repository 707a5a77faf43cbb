import { expect, test, type Page } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { dismiss, focusAndPress, press, tabTo } from "./support/keyboard.ts"
import {
  applyFirstExample,
  clickControl,
  diagramItem,
  expectAccessible,
  expectNoHorizontalOverflow,
  openMockEngine,
  openSubmenuByKeyboard,
  savePicture,
  showTool,
  waitForStableRendering,
} from "./support/page.ts"
import { sampleDisplays } from "./support/sample.ts"

/** Tabs to a control and presses a key there. */
async function tabAndPress(page: Page, testId: string, key: string): Promise<void> {
  await tabTo(page.getByTestId(testId), 60)
  await press(page.getByTestId(testId), key)
}

for (const { name, viewport, colorScheme } of sampleDisplays(4))
  test(`the traffic pane shows charts and totals, and is accessible: ${name} @slow`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize(viewport)
    await openMockEngine(page, "traffic")
    await showTool(page, "traffic")
    await expect(page.getByTestId("traffic-offer")).toContainText("Send 10 requests per second to")
    await expectAccessible(page)
    await savePicture(page, `traffic-none-${name}`)
    await page.getByTestId("traffic-offer").click()
    await expect(page.getByTestId("traffic-totals")).toContainText(
      "Sent 6900, completed 6735, failed 165, in flight 0.",
    )
    await expect(page.getByTestId("traffic-said")).toContainText("all requests succeed; p95")
    await expect(page.getByTestId("traffic-chart").locator("[data-row]")).toHaveCount(3)
    await waitForStableRendering(page)
    await expectAccessible(page)
    await savePicture(page, `traffic-charts-${name}`)
    await page.getByTestId("part-path").click()
    await waitForStableRendering(page)
    await savePicture(page, `traffic-path-${name}`)
    await expectAccessible(page)
    await expectNoHorizontalOverflow(page)
  })

test("by keyboard: start traffic, read the summary, the table and a request's path, and stop it @slow", async ({
  page,
}) => {
  await openMockEngine(page, "traffic")
  await focusAndPress(page.getByTestId("tab-traffic"), "Enter")
  await tabAndPress(page, "traffic-offer", "Enter")
  await expect(page.getByTestId("traffic-said")).toContainText("all requests succeed")
  await expect(page.getByTestId("traffic-outage")).toContainText(/^165 failed from 12:09:\d\d to 12:09:\d\d/)
  await page.getByTestId("tab-traffic").focus()
  await tabAndPress(page, "part-table", "Enter")
  await expect(page.getByTestId("traffic-table").getByRole("row")).toHaveCount(1 + 60 + 55)
  await expect(page.getByTestId("traffic-table").getByRole("row").nth(1)).toContainText("12:12:33")
  await expect(page.getByTestId("traffic-table").getByRole("row").last()).toContainText("3 timed out")
  await expect(page.getByTestId("traffic-endpoints")).toContainText("10.244.1.2:80")
  await tabAndPress(page, "part-path", "Enter")
  const path = page.getByTestId("path")
  await expect(path).toContainText("DNS server 10.96.0.10 resolved web.default.svc.cluster.local to 10.96.12.7")
  await expect(path).toContainText("OUTPUT → KUBE-SERVICES → KUBE-SVC-LOLE6NP6Q5H5YQ4F")
  await expect(path).toContainText("Request failed: timed out after 2.0 s")
  await tabAndPress(page, "path-choice", "ArrowUp")
  await expect(path).toContainText("HTTP 200 after 11 ms")
  await focusAndPress(page.getByTestId("tab-traffic"), "Enter")
  await tabAndPress(page, "traffic-stop", "Enter")
  await expect(page.getByTestId("traffic-again")).toBeVisible()
})

test("a crash is drawn on one time axis, and leads the list of changes @slow", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 })
  const cluster = await EngineDriver.open(page)
  await expect(page.getByTestId("timeline").locator("button, [role=slider]")).toHaveCount(4)
  await applyFirstExample(cluster)
  await cluster.sendTraffic("nginx", 5)
  await showTool(page, "traffic")
  await cluster.act({ type: "host/crash", host: "node-2" }, 20)
  const centreOf = (selector: string): Promise<number> =>
    page
      .locator(selector)
      .first()
      .evaluate((element) => {
        const { left, right } = element.getBoundingClientRect()
        return (left + right) / 2
      })
  const distance = async (a: string, b: string): Promise<number> => Math.abs((await centreOf(a)) - (await centreOf(b)))
  const [strip, traffic] = ["[data-testid=history-strip]", "[data-testid=traffic-chart]"]
  await expect
    .poll(() => distance(`${strip} g:has(> title:text("crashed")) > path`, "[data-sort=fault]"))
    .toBeLessThan(2)
  // The first path of a chart is its grid.
  await expect
    .poll(() => distance(`${strip} .history > svg > path`, `${traffic} .history > svg > path`))
    .toBeLessThan(2)
  await expect(page.locator(".history text", { hasText: /^12:/ })).toHaveCount(0)
  await expect(page.locator("body")).not.toContainText(/\+\d\d:\d\d/)
  await cluster.advance(400)
  await clickControl(page, "past-changes")
  await expect(page.getByTestId("actions-done")).toHaveText(/^12:\d\d:\d\d You crashed the machine node-2$/)
  await clickControl(page, "past-branches")
  await expect(page.getByTestId("branches-dialog")).toBeVisible()
  await dismiss(page)
  await expect(page.getByTestId("branches")).toBeFocused()
  await clickControl(page, "past-whatIf")
  await expect(page.getByTestId("what-if-run")).toBeVisible()
})

test("the visitors' card says when requests fail at the DNS lookup @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  const users = diagramItem(page, "users")
  await applyFirstExample(cluster)
  await cluster.sendTraffic("nginx", 5)
  await expect(users).toHaveAccessibleName(/5 req\/s\. No requests were lost\.$/)
  await cluster.run("kubectl -n kube-system scale deployment coredns --replicas=0", 60)
  await expect(users).toHaveAccessibleName(/Most are being lost\. DNS failure\.$/)
  await cluster.run("kubectl -n kube-system scale deployment coredns --replicas=2", 60)
  await expect(users).toHaveAccessibleName(/Some were lost earlier\.$/)
  await cluster.run("kubectl delete service nginx", 60)
  await expect(users).toHaveAccessibleName(/Most are being lost\. DNS failure\.$/)
})

test("the traffic pane says how an outage without endpoints ended, and that a stopped flow has no results @slow", async ({
  page,
}) => {
  const cluster = await EngineDriver.open(page)
  await applyFirstExample(cluster)
  await cluster.run("kubectl scale deployment nginx --replicas=0")
  await cluster.sendTraffic("nginx", 5)
  await showTool(page, "traffic")
  await expect(page.getByTestId("traffic-said")).toContainText("100% are refused")
  await cluster.run("kubectl scale deployment nginx --replicas=3")
  await expect(page.getByTestId("traffic-outage")).toContainText("until the Service's endpoints changed.")
  await cluster.act({ type: "traffic/stop", id: "users" }, 15)
  await expect(page.getByTestId("traffic-said")).toHaveText("No results in the last 10 seconds.")
})

test("a message type can be hidden by keyboard @slow", async ({ page }) => {
  await openMockEngine(page, "traffic")
  await openSubmenuByKeyboard(page, "diagram-options", "display")
  await focusAndPress(page.getByTestId("packets"), "ArrowRight")
  const heartbeats = page.getByRole("menuitemcheckbox", { name: "Heartbeats" })
  await expect(heartbeats).toBeChecked()
  await focusAndPress(heartbeats, "Space")
  await expect(heartbeats).not.toBeChecked()
  await dismiss(page)
  await expect(page.getByTestId("diagram-options")).toBeFocused()
})

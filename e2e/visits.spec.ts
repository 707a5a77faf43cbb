import { expect, test, type Page } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { applyFirstExample, chooseAction } from "./support/page.ts"

const countOf = async (page: Page, outcome: string): Promise<number> =>
  Number(await page.getByTestId(`${outcome}-users`).getAttribute("data-count"))

test("in the first lesson, visits travel to the Pods, and an empty slot starts a Pod @slow", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" })
  await page.goto("/?lesson=start")
  await expect(page.locator('.request-dot[data-source="users"][data-end^="pods/default/shop-"]').first()).toBeAttached()
  await expect(page.locator('.request-dot[data-source="browser"]').first()).toBeAttached()
  await page.getByRole("button", { name: "Delete Pod" }).first().click()
  await expect(page.getByText("3 wanted, 2 ready, 1 starting")).toBeVisible()
  await expect(page.locator('[data-purpose="control"][data-from="deployments/default/shop"]')).toHaveCount(1)
  await expect(page.locator('[data-testid=slot][data-state="ready"]')).toHaveCount(3)
  expect([(await countOf(page, "served")) > 0, await countOf(page, "lost")]).toEqual([true, 0])
})

test("with reduced motion nothing travels, and a cross stays where requests are lost @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await applyFirstExample(cluster)
  await cluster.sendTraffic("nginx", 5)
  await cluster.run("kubectl scale deployment nginx --replicas=0", 10)
  await expect(page.locator('[data-testid=loss][data-end="services/default/nginx"] text')).toHaveText("refused")
  await expect(page.locator(".request-dot")).toHaveCount(0)
  expect(await countOf(page, "lost")).toBeGreaterThan(0)
})

test("requests to a frozen machine wait as rings, which go when they time out @slow", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" })
  const cluster = await EngineDriver.open(page)
  await applyFirstExample(cluster)
  await cluster.sendTraffic("nginx", 10)
  await chooseAction(page, "node-2", "host/hang")
  await page.getByTestId("play").click()
  const rings = page.locator('.request-dot[data-outcome="waiting"]')
  await expect(rings.first()).toBeAttached()
  await page.getByTestId("play").click()
  // By then the Pod is no endpoint any more.
  await cluster.advance(90)
  await expect(rings).toHaveCount(0)
  expect(await countOf(page, "lost")).toBeGreaterThan(0)
})

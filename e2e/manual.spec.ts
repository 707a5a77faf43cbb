import { once } from "node:events"
import type { AddressInfo } from "node:net"
import type { Page } from "@playwright/test"
import { createSiteServer } from "../src/cli/site/server.ts"
import { readSite } from "../src/tooling/site/files.ts"
import { expect, test } from "./support/fixtures.ts"
import { clickControl, expectAccessible } from "./support/page.ts"
import { timeout } from "./support/timeout.ts"

async function openFirstResult(page: Page, query: string): Promise<void> {
  await page.getByRole("searchbox").fill(query)
  await expect(page.getByRole("list", { name: "Search results" }).getByRole("link").first()).toBeVisible()
  await page.keyboard.press("Enter")
}

test("the manual loads its search on demand, and opens the heading that it finds @slow", async ({ page }) => {
  const requested: string[] = []
  page.on("request", (request) => requested.push(new URL(request.url()).pathname))
  await page.goto("/manual/")
  expect(requested.filter((path) => !path.endsWith(".woff2")).toSorted()).toEqual([
    "/manual/",
    "/manual/manual.css",
    "/manual/manual.js",
  ])
  await openFirstResult(page, "--scale-down-unneeded-time")
  await expect(page).toHaveURL(/\/manual\/cloud\.html#cluster-autoscaler$/)
  await expect(page.getByRole("heading", { name: "Cluster autoscaler" })).toBeInViewport()
})

test("notes on what is not simulated, Help and the palette open the manual @long", async ({
  page,
  terminal,
  context,
}) => {
  const expectTab = async (open: () => Promise<void>, address: RegExp): Promise<void> => {
    const [tab] = await Promise.all([context.waitForEvent("page"), open()])
    await expect(tab).toHaveURL(address)
    await tab.close()
  }
  await terminal.run("kubectl kuberc")
  const kubectl = /manual\/kubectl\.html#what-is-not-simulated$/
  await expectTab(() => page.getByTestId("gap").getByRole("link").click(), kubectl)
  // The words start in the 26th column of "error: kubectl kuberc is not simulated".
  const row = page.locator(".xterm-rows > div", { hasText: "is not simulated" })
  const { x = 0, y = 0 } = (await row.boundingBox()) ?? {}
  await page.mouse.move(x + 215, y + 6, { steps: 3 })
  await expect(page.locator(".xterm-cursor-pointer")).toBeVisible()
  await expectTab(() => page.mouse.click(x + 215, y + 6), kubectl)
  await terminal.run("true")
  await expect(page.getByTestId("gap")).toBeHidden()

  await clickControl(page, "menu-help")
  await expectTab(
    () => page.getByTestId("help-dialog").getByRole("link", { name: "Manual" }).click(),
    /manual\/index\.html$/,
  )
  await page.keyboard.press("Escape")
  await page.keyboard.press("Control+k")
  await page.getByRole("combobox").fill("manual")
  await expectTab(() => page.keyboard.press("Enter"), /manual\/index\.html$/)
})

test("a live example runs after the earlier ones, and stores nothing @long", async ({ page }) => {
  await page.goto("/manual/kubectl.html")
  const stored = (): Promise<unknown> =>
    page.evaluate(async () => [Object.entries(localStorage), await indexedDB.databases()])
  const before = await stored()
  await page.getByRole("button", { name: "Run" }).nth(1).click()
  const terminal = page.frameLocator("orrery-cluster iframe").getByTestId("terminal")
  await expect(terminal).toContainText("Server: nginx/1.27", { timeout: timeout(90) })
  await expect(page.frameLocator("orrery-cluster iframe").getByText("3/3").first()).toBeVisible()
  expect(await stored()).toEqual(before)
  await page.getByRole("button", { name: "Close" }).click()
  await expect(page.locator("orrery-cluster")).toHaveCount(0)
})

test("the manual is accessible in both themes, and fits a phone @long", async ({ page }) => {
  await page.goto("/manual/kubectl.html")
  await expectAccessible(page)
  for (const theme of ["system", "light"]) await page.getByRole("button", { name: `Theme: ${theme}` }).click()
  await page.setViewportSize({ width: 360, height: 640 })
  await page.goto("/manual/index.html")
  await expect(page.locator("html")).toHaveCSS("color-scheme", "dark")
  await expectAccessible(page)
  const addresses = await page
    .locator("article li > a")
    .evaluateAll((links) => links.map((link) => (link as HTMLAnchorElement).href))
  expect(addresses.length).toBeGreaterThan(30)
  for (const address of addresses) {
    await page.goto(address)
    expect(await page.evaluate(() => document.documentElement.scrollWidth), address).toBe(360)
  }
})

test.describe("under a base path", () => {
  test.use({ serviceWorkers: "allow" })

  test("pages, search and examples work after the server has stopped @long", async ({ page }) => {
    const files = new Map([...readSite("e2e/output/site")].map(([path, content]) => [`a/b/${path}`, content]))
    const server = createSiteServer(() => files).listen(0, "127.0.0.1")
    await once(server, "listening")
    const base = `http://localhost:${(server.address() as AddressInfo).port}/a/b/`
    try {
      await page.goto(`${base}?sandbox`)
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { timeout: timeout(90) })
    } finally {
      server.close().closeAllConnections()
    }
    await page.goto(`${base}manual/index.html`)
    await openFirstResult(page, "object with an unsimulated field")
    await expect(page).toHaveURL(`${base}manual/simulation.html#fields-and-kinds`)
    await page.getByRole("button", { name: "Run" }).click()
    await expect(page.frameLocator("orrery-cluster iframe").getByTestId("terminal")).toContainText("pod/web created")
  })
})

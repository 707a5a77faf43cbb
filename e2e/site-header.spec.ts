// The React page has the same header as the static pages, which src/tooling/site/pages.test.ts checks.
import type { Page } from "@playwright/test"
import { expect, test } from "./support/fixtures.ts"
import { clickControl, expectAccessible } from "./support/page.ts"

const labels = ["Course", "Answers", "Test my manifest", "Sandbox", "Manual"]
const laptop = { width: 1366, height: 700 }
const phone = { width: 360, height: 740 }

/** Where the name and each link are drawn, and where the links lead. */
async function headerOf(page: Page, address: string): Promise<unknown> {
  await page.goto(address)
  const header = page.getByRole("banner")
  await expect(header.getByRole("link")).toHaveText(labels)
  await expect(header.getByRole("link").last()).toBeInViewport({ ratio: 1 })
  await page.evaluate(() => document.fonts.ready)
  return header.locator("svg:first-child, small, a").evaluateAll((parts) =>
    parts
      .filter((part) => part.closest(".site-name, .site-links"))
      .map((part) => {
        const { x, y } = part.getBoundingClientRect()
        return [part.textContent, (part as HTMLAnchorElement).href, Math.round(x), Math.round(y)]
      }),
  )
}

test("the header stays in place from page to page, on a laptop and on a phone @medium", async ({ page }) => {
  for (const size of [phone, laptop]) {
    await page.setViewportSize(size)
    const expected = await headerOf(page, "/glossary/")
    for (const address of ["/?page=course", "/rollout/", ...(size === laptop ? ["/?sandbox"] : [])])
      expect(await headerOf(page, address), address).toEqual(expected)
  }
})

test("on a phone, a lesson says what Orrery is, and its menu has the header's links @medium", async ({ page }) => {
  await page.setViewportSize(phone)
  await page.goto("/?lesson=start")
  await expect(page.getByTestId("way")).toBeVisible()
  await expect(page.getByText("Kubernetes simulator in your browser", { exact: true })).toBeInViewport({ ratio: 1 })
  await expectAccessible(page)
  await clickControl(page, "site-menu")
  await expect(page.getByTestId(/^go-/)).toHaveText(labels)
  await page.getByTestId("go-test").press("Enter")
  await expect(page).toHaveURL("/?page=test")
})

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false })

  test("the first page says what Orrery is, and leads to the lessons @medium", async ({ page }) => {
    await page.goto("/")
    await expect(page.locator("h1")).toBeInViewport()
    await page.locator("main a").first().click()
    await page.getByRole("link", { name: "Break a website and watch it heal" }).click()
    await expect(page).toHaveURL("/lessons/start.html")
  })
})

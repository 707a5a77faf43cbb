import type { FrameLocator, Locator, Page } from "@playwright/test"
import { expect, test } from "./support/fixtures.ts"
import { openDocumentation } from "./support/host-page.ts"
import { expectAccessible } from "./support/page.ts"

const heightOf = async (element: Locator): Promise<number> => (await element.boundingBox())?.height ?? 0

/** The page hides its own overflow, so this looks for controls that end outside it, and that nothing scrolls to. */
async function expectNothingCut(page: Page): Promise<void> {
  const cut = await page.locator("a, button, input, select").evaluateAll((controls) => {
    const scrolls = (element: Element | null): boolean =>
      element !== null && (element.matches("nav, table, [role=tablist]") || scrolls(element.parentElement))
    return controls
      .filter((control) => control.getBoundingClientRect().right > innerWidth + 1 && !scrolls(control))
      .map((control) => control.outerHTML)
  })
  expect(cut).toEqual([])
}

async function expectOnePane(root: Page | FrameLocator, tab: string, heightMin: number): Promise<void> {
  await root.getByRole("tab", { name: tab, exact: true }).click()
  expect(await heightOf(root.getByRole("tabpanel", { name: tab, exact: true }))).toBeGreaterThan(heightMin)
}

test.describe("at 400% zoom @slow", () => {
  test.use({ viewport: { width: 320, height: 256 } })

  test("a lesson opens on its task, and shows one pane at a time", async ({ page }) => {
    await page.goto("/?lesson=start")
    await expect(page.getByText("runs on Kubernetes")).toBeInViewport()
    await expect(page.getByRole("tab", { name: "Task" })).toHaveAttribute("aria-selected", "true")
    await expectOnePane(page, "Diagram", 170)
    await expect(page.locator('[data-card^="pods/"]').first()).toBeInViewport()
    await expectOnePane(page, "Task", 170)
    await expectAccessible(page)
    // A dialog that is higher than the window scrolls.
    await page.getByTestId("lesson-action").click()
    await page.getByTestId("lessons").click()
    await page.getByTestId("hand-in").click()
    const download = page.getByRole("button", { name: "Download file" })
    await download.scrollIntoViewIfNeeded()
    await expect(download).toBeInViewport()
  })

  test("an exam has its tasks in a tab beside the terminal", async ({ page }) => {
    await page.goto("/?scenario=ckad")
    await page.getByRole("button", { name: /^Start/ }).click({ timeout: 60_000 })
    await expect(page.getByTestId("exam")).toBeInViewport({ timeout: 60_000 })
    await expectNothingCut(page)
    await expectOnePane(page, "Terminal", 170)
    await expect.poll(() => page.locator(".xterm-rows > div").count()).toBeGreaterThanOrEqual(7)
  })

  test("an embed's diagram is a tab", async ({ page, baseURL }) => {
    const body = `<script src="${baseURL}/embed.js"></script><orrery-cluster load="eager" manifest="web.yaml"></orrery-cluster>`
    const server = await openDocumentation(page, baseURL ?? "", body, "")
    await page.locator("orrery-cluster").evaluate((element) => element.style.setProperty("height", "256px"))
    const frame = page.frameLocator("orrery-cluster iframe")
    await expectOnePane(frame, "Diagram", 100)
    await expectOnePane(frame, "Events", 170)
    server.close()
  })

  test("the course home and the builder reflow", async ({ page }) => {
    await page.goto("/?page=course")
    await expect(page.getByRole("button", { name: /^Theme/ })).toBeInViewport({ ratio: 1 })
    await expectNothingCut(page)
    for (const place of ["lessons", "practice", "instructors"]) {
      await page.getByTestId(`open-${place}`).click()
      await expectNothingCut(page)
      await page.goBack()
    }
    await page.goto("/?page=builder")
    await expect.poll(() => heightOf(page.locator("#builder-form"))).toBeGreaterThan(200)
    await expectNothingCut(page)
  })
})

test("with WCAG's text spacing, the diagram's cards grow and the terminal scrolls sideways @slow", async ({
  page,
  terminal,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.addStyleTag({
    content: "* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }",
  })
  const name = page.getByTestId("diagram-view").getByText("node-1", { exact: true })
  await expect.poll(() => name.evaluate((span) => span.scrollWidth - span.clientWidth)).toBe(0)
  await terminal.run("kubectl get pods -n kube-system -o wide")
  const overflow = await page.locator(".xterm").evaluate(({ parentElement: scroller }) => {
    scroller?.scrollTo({ left: scroller.scrollWidth })
    const ends = [...document.querySelectorAll(".xterm-rows span")].map((span) => span.getBoundingClientRect().right)
    return {
      scrolled: scroller?.scrollLeft,
      hidden: Math.max(...ends) - (scroller?.getBoundingClientRect().right ?? 0),
    }
  })
  expect(overflow.scrolled).toBeGreaterThan(0)
  expect(overflow.hidden).toBeLessThan(1)
})

test("with forced colours, a visit's mark has the colour of text @slow", async ({ page }) => {
  await page.emulateMedia({ forcedColors: "active" })
  await page.goto("/?lesson=start")
  const colour = await page.locator("body").evaluate((body) => getComputedStyle(body).color)
  await expect(page.getByTestId("browser-responses").locator("[title]").first()).toHaveCSS("background-color", colour)
})

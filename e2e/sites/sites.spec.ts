// Leaves screenshots in e2e/output/sites/.
import { readFileSync } from "node:fs"
import { expect, test, type Page } from "@playwright/test"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { listFiles } from "../../src/tooling/site/files.ts"
import { closeServers, serve } from "../support/hosting.ts"
import { dockOf, layoutOf, press, reachableIn, runControl } from "../support/run-buttons.ts"
import { timeout } from "../support/timeout.ts"
import { buildWith, folderOf, isAvailable, tutorialSource } from "./build.ts"
import { generators, vitePress } from "./generators.ts"

const windows = [
  { width: 390, height: 780 },
  { width: 820, height: 1100 },
  { width: 1366, height: 700 },
  { width: 1920, height: 1080 },
]
const displays = windows.flatMap((size) => (["light", "dark"] as const).map((colorScheme) => ({ size, colorScheme })))

// The sites of one generator share a folder.
test.describe.configure({ mode: "default" })
test.afterAll(closeServers)
// Docsy loads jQuery from another site.
test.beforeEach(({ context }) =>
  context.route(/^https:/, (route) =>
    route.request().url().includes("jquery")
      ? route.fulfill({ path: `${folderOf("Hugo")}/node_modules/jquery/dist/jquery.min.js` })
      : route.abort(),
  ),
)

const terminalOf = (page: Page) => dockOf(page).locator(".xterm-rows")

async function expectUnchangedPage(page: Page, url: string, colorScheme: "light" | "dark"): Promise<void> {
  const withoutOrrery = await page.context().newPage()
  await withoutOrrery.setViewportSize(page.viewportSize()!)
  await withoutOrrery.emulateMedia({ colorScheme })
  await withoutOrrery.route("**/embed.js", (route) => route.abort())
  await withoutOrrery.goto(url)
  const requests = new Set<string>()
  page.on("request", (request) => requests.add(request.url().split("/orrery/")[1] ?? "embed.js"))
  await page.goto(url, { waitUntil: "networkidle" })
  await expect(page.locator("orrery-run")).toHaveCount(7)
  await expect(async () => expect(await layoutOf(page)).toEqual(await layoutOf(withoutOrrery))).toPass({
    timeout: timeout(15),
  })
  await withoutOrrery.close()
  expect([...requests].toSorted()).toEqual(["embed-page.js", "embed.js"])
}

async function followTutorial(page: Page, shoot: (name: string) => Promise<unknown>): Promise<void> {
  const [dock, terminal] = [dockOf(page), terminalOf(page)]
  const reachable = await reachableIn(page)
  expect(reachable.length).toBeGreaterThan(10)
  await runControl(page, "get pods")
    .getByRole("button")
    .evaluate((button) => button.scrollIntoView({ block: "center", behavior: "instant" }))
  await shoot("1-before")
  await press(page, "apply -f web.yaml")
  await expect(terminal).toContainText('deployment "web" successfully rolled out')
  const stillReachable = await reachableIn(page)
  expect(reachable.filter((each) => !stillReachable.includes(each))).toEqual([])
  await press(page, "get deployments")
  await press(page, "get pods")
  await expect(terminal).toContainText(/web-\S+ +1\/1 +Running/)
  await shoot("2-running")
  await expect(runControl(page, "get services").getByRole("button")).toBeHidden()
  await page.getByText("Names", { exact: true }).click()
  await press(page, "get services")
  await expect(terminal).toContainText("service/kubernetes")
  await press(page, "port-forward", /Still running/)
  await dock.getByRole("button", { name: "Open in the simulated browser" }).click()
  await expect(dock.getByTestId("browser").locator("iframe").last().contentFrame().locator("body")).toContainText(
    "nginx",
  )
  await shoot("3-browser")

  await page.getByRole("link", { name: "Continue", exact: true }).click()
  await press(page, "autoscale")
  if (await dock.getByTestId("tab-diagram").isVisible()) await dock.getByTestId("tab-diagram").click()
  await expect(dock.locator('[data-card="horizontalpodautoscalers/default/web"]')).toBeInViewport()
  await shoot("4-autoscaler")
  await press(page, "Apply this manifest")
  await expect(terminal).toContainText("configmap/settings created")
  await press(page, "get configmap")
  await expect(terminal).toContainText('{"new":"2"}')
  await press(page, "namespace.yaml", /Orrery's own example/)
  await page.getByRole("button", { name: "Hide cluster" }).click()
  const deploy = page.getByRole("button", { name: "Deploy", exact: true })
  await expect(deploy).toHaveCSS("border-top-width", "1px")
  await deploy.click()
  await expect(page.locator("[bare] iframe").contentFrame().locator('[data-card^="pods/default/"]')).toHaveCount(3)
  await shoot("5-figure")
}

for (const generator of generators)
  test.describe(`${generator.name}${generator.needs ? ` (needs ${generator.needs.program})` : ""} @long`, () => {
    let url = ""
    test.beforeAll(async () => {
      test.skip(!isAvailable(generator), `${generator.needs?.program} is not installed`)
      test.setTimeout(timeout(600))
      const site = buildWith(generator, tutorialSource(generator))
      url = (await serve(() => site)) + generator.firstPage
    })

    for (const { size, colorScheme } of sampleCases(displays, 1))
      test(`a tutorial of two pages, ${size.width} pixels wide and ${colorScheme}`, async ({ page }) => {
        const errors: string[] = []
        page.on("pageerror", ({ message }) => errors.push(message))
        page.on("console", (message) => /hydrat|React error/i.test(message.text()) && errors.push(message.text()))
        await page.setViewportSize(size)
        await page.emulateMedia({ colorScheme })
        await expectUnchangedPage(page, url, colorScheme)
        const prefix = `e2e/output/sites/${generator.name.split(" ")[0]}-${size.width}-${colorScheme}`
        await followTutorial(page, (name) => page.screenshot({ path: `${prefix}-${name}.png` }))
        await expect(dockOf(page).locator("html")).toHaveAttribute("data-theme", colorScheme)
        expect(errors).toEqual([])
      })
  })

test("an author's VitePress site keeps its tabs, and its titles and removed lines are understood @long", async ({
  page,
}) => {
  test.slow()
  const folder = "e2e/inputs/vitepress"
  const site = buildWith(
    vitePress,
    Object.fromEntries(listFiles(folder).map((path) => [path, readFileSync(`${folder}/${path}`, "utf8")])),
  )
  await page.goto(`${await serve(() => site)}one.html`)
  await expect(page.locator("orrery-run")).toHaveCount(4)
  await press(page, "apply -f web.yaml")
  await expect(terminalOf(page)).toContainText("deployment.apps/web created")
  await page.locator("label", { hasText: "npm" }).click()
  await expect(page.getByText("npm install")).toBeVisible()
  await page.getByRole("link", { name: "Two", exact: true }).click()
  await press(page, "Apply this manifest")
  await press(page, "get configmap")
  await expect(terminalOf(page)).toContainText('{"new":"2"}')
})

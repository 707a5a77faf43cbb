import { execFileSync } from "node:child_process"
import { chromium, expect, test, type Locator } from "@playwright/test"
import { databaseActivities, leaveBusyDatabase } from "./support/busy-database.ts"
import { returningVisitor } from "./support/chromium.ts"
import { findProgram, playwrightDriver, startWebKit, type Driver } from "./support/drivers.ts"
import { openEditor, pasteText } from "./support/editor.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { startFirefox } from "./support/firefox.ts"
import { dismiss, focusAndPress } from "./support/keyboard.ts"
import { deployNginx, expectSameHistory } from "./support/smoke.ts"
import { isSampled } from "./support/sample.ts"
import { Journeys } from "./support/journeys.ts"
import { olderSafariFiles } from "./support/older-safari.ts"
import { Terminal } from "./support/terminal.ts"
import { serveWatchedSite, type WatchedSite } from "./support/watched-site.ts"

function startWebKitOrSkip(): Promise<Driver> {
  test.skip(!findProgram("WebKitWebDriver") || !findProgram("xvfb-run"), "Install webkit2gtk-driver, xvfb and xauth")
  return startWebKit()
}

const otherBrowsers = [
  {
    name: "WebKit",
    needs: "needs WebKitWebDriver and Xvfb",
    start: startWebKitOrSkip,
  },
  {
    name: "Firefox",
    needs: "needs Firefox",
    start: (): Promise<Driver> => {
      const path = process.env["FIREFOX_PATH"] ?? findProgram("firefox-esr", "firefox") ?? ""
      test.skip(path === "", "Install Firefox, or set FIREFOX_PATH")
      return startFirefox(path)
    },
  },
]

type Journey = "essay" | "embeds" | "sandbox" | "lesson" | "incident" | "exam"

/** Takes the journeys one after another, and closes the browser. */
async function take(names: readonly Journey[], driver: Driver, changedFiles?: typeof olderSafariFiles): Promise<void> {
  test.slow()
  let site: WatchedSite | undefined
  try {
    site = await serveWatchedSite(changedFiles)
    const journeys = new Journeys(driver, site)
    for (const name of names) await journeys[name]()
  } finally {
    await driver.close()
    site?.close()
  }
}

for (const { name, needs, start } of otherBrowsers.filter((_, index) => isSampled(index, otherBrowsers.length)))
  test(`${name} runs a Deployment, with the same history as Node (${needs}) @slow`, async ({ baseURL }) => {
    test.slow()
    const link = await deployNginx(await start(), String(baseURL).replace("localhost", "127.0.0.1"))
    await expectSameHistory(
      link,
      execFileSync(process.execPath, ["src/cli/orrery.js", "replay", link], { encoding: "utf8" }),
    )
  })

for (const { name, needs, start } of otherBrowsers)
  test(`${name} takes the essay, two embeds, a lesson and an incident without a fallback (${needs}) @slow`, async () => {
    await take(["essay", "embeds", "sandbox", "lesson", "incident"], await start())
  })

test("a page in WebKit's back/forward cache locks no database (needs WebKitWebDriver and Xvfb) @slow", async () => {
  test.slow()
  const driver = await startWebKitOrSkip()
  try {
    // Creating a database has several stages, and the page can be frozen in any of them.
    for (let round = 0; round < 4; round++)
      for (const activity of databaseActivities) await leaveBusyDatabase(driver, activity)
  } finally {
    await driver.close()
  }
})

test("the journeys and an exam need nothing that Safari 16.4 lacks @long", async ({ launchOptions }) => {
  const driver = await playwrightDriver(await chromium.launch(launchOptions))
  await take(["essay", "embeds", "lesson", "incident", "exam"], driver, olderSafariFiles)
})

/** The distance in pixels between two elements, or 0 if they overlap. */
async function gapBetween(first: Locator, second: Locator): Promise<number> {
  const [a, b] = [await first.boundingBox(), await second.boundingBox()]
  if (!a || !b) return Infinity
  return Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height)
}

test("as in Safari 16.4, URLs and F6 work, and menus open where they belong @slow", async ({ page }) => {
  const site = await serveWatchedSite(olderSafariFiles)
  try {
    const cluster = await EngineDriver.open(page, `${site.url}?sandbox`)
    expect(await page.evaluate(() => "canParse" in URL)).toBe(false)
    expect(await page.workers()[0]?.evaluate(() => "groupBy" in Object)).toBe(false)
    const terminal = await new Terminal(page, cluster).open()
    await terminal.run("kubectl run c --image=busybox --restart=Never -- wget -qO- http://web")
    await terminal.expectText("pod/c created")
    await page.keyboard.press("F6")
    await expect(page.locator("[data-pane]:not([data-pane=dock]):focus-within")).toHaveCount(1)

    const node = page.getByTestId("card-node-2")
    await node.click({ button: "right", position: { x: 8, y: 8 } })
    await expect(page.getByRole("menu")).toBeVisible()
    const [menu, card] = [await page.getByRole("menu").boundingBox(), await node.boundingBox()]
    expect(Math.abs(Number(menu?.x) - Number(card?.x))).toBeLessThan(20)
    await dismiss(page)
    await openEditor(page)
    await pasteText(page, "apiVersion: v1\nkind: Pod\nmeta")
    await page.keyboard.press("Control+Space")
    const suggestions = page.locator(".suggest-widget", { hasText: "metadata" })
    await expect.poll(() => gapBetween(suggestions, page.locator(".view-line").last())).toBeLessThan(20)
    expect(site.problems).toEqual([])
  } finally {
    site.close()
  }
})

test("the page boots and copies a link on plain HTTP @slow", async ({ baseURL, launchOptions }) => {
  const origin = String(baseURL).replace("localhost", "classroom.test")
  const args = ["--host-resolver-rules=MAP classroom.test 127.0.0.1", "--no-proxy-server"]
  const browser = await chromium.launch({ ...launchOptions, args })
  try {
    const page = await browser.newPage({ baseURL: origin, storageState: returningVisitor(origin) })
    await EngineDriver.open(page)
    expect(await page.evaluate(() => isSecureContext)).toBe(false)
    await page.getByTestId("share-open").click()
    await page.getByTestId("share-copy").click()
    expect(await page.pageErrors()).toEqual([])
    await page.goto("data:text/html,<input>")
    await focusAndPress(page.locator("input"), "ControlOrMeta+v")
    await expect.poll(() => page.locator("input").inputValue()).toContain(`${origin}/#orrery`)
  } finally {
    await browser.close()
  }
})

test("an old browser is told which versions are supported @slow", async ({ page }) => {
  await page.addInitScript("delete Array.prototype.toSorted")
  for (const path of ["/", "/frame.html", "/experiment.html", "/sandboxed.html"]) {
    await page.goto(path)
    await expect(page.getByRole("alert")).toContainText("Firefox 128")
  }
})

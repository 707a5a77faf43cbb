// @slow
import { execFileSync } from "node:child_process"
import { chromium, expect, test } from "@playwright/test"
import { returningVisitor } from "./support/chromium.ts"
import { findProgram, startWebKit, type Driver } from "./support/drivers.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { startFirefox } from "./support/firefox.ts"
import { focusAndPress } from "./support/keyboard.ts"
import { deployNginx, expectSameHistory } from "./support/smoke.ts"
import { isSampled } from "./support/sample.ts"

async function smokeTest(driver: Driver, url: string): Promise<void> {
  test.slow()
  const link = await deployNginx(driver, url)
  await expectSameHistory(
    link,
    execFileSync(process.execPath, ["src/cli/orrery.js", "replay", link], { encoding: "utf8" }),
  )
}

if (isSampled(1, 2))
  test("Firefox runs a Deployment, with the same history as Node (needs Firefox)", async ({ baseURL }) => {
    const path = process.env["FIREFOX_PATH"] ?? findProgram("firefox-esr", "firefox") ?? ""
    test.skip(path === "", "Install Firefox, or set FIREFOX_PATH")
    await smokeTest(await startFirefox(path), String(baseURL).replace("localhost", "127.0.0.1"))
  })

if (isSampled(0, 2))
  test("WebKit runs a Deployment, with the same history as Node (needs WebKitWebDriver and Xvfb)", async ({
    baseURL,
  }) => {
    test.skip(!findProgram("WebKitWebDriver") || !findProgram("xvfb-run"), "Install webkit2gtk-driver, xvfb and xauth")
    await smokeTest(await startWebKit(), String(baseURL))
  })

test("the page boots and copies a link on plain HTTP", async ({ baseURL, launchOptions }) => {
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

test("an old browser is told which versions are supported", async ({ page }) => {
  await page.addInitScript("delete Array.prototype.toSorted")
  for (const path of ["/", "/frame.html", "/sandboxed.html"]) {
    await page.goto(path)
    await expect(page.getByRole("alert")).toContainText("Firefox 128")
  }
})

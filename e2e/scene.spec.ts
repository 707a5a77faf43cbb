import { expect, test, type FrameLocator, type Page } from "@playwright/test"

test.use({ viewport: { width: 1366, height: 700 }, reducedMotion: "no-preference" })

async function openEssay(page: Page, name: string) {
  await page.goto("/rollout/")
  const element = page.locator(`[experiment="${name}.yaml"]`)
  await element.scrollIntoViewIfNeeded()
  const figure = element.frameLocator("iframe")
  await expect(figure.getByTestId("scene")).toBeVisible()
  return figure
}

async function dragTo(page: Page, figure: FrameLocator, share: number) {
  const { x = 0, y = 0, width = 0, height = 0 } = (await figure.getByTestId("playhead").boundingBox()) ?? {}
  await page.mouse.move(x + width / 2, y + height - 24)
  await page.mouse.down()
  await page.mouse.move(x + width * share, y + height - 24, { steps: 3 })
  await page.mouse.up()
}

const timeIn = async (figure: FrameLocator) => Number(await figure.getByTestId("playhead").getAttribute("data-at"))

test("requests bounce off a Service without endpoints, and arrive with the other setting @slow", async ({ page }) => {
  const figure = await openEssay(page, "strategy")
  const [tally, entrance] = [figure.getByTestId("scene-tally"), figure.getByTestId("scene-entrance")]
  await expect(figure.getByTestId("play-scene")).toHaveAttribute("data-playing", "true")
  await expect(figure.getByTestId("result-curve")).toBeHidden()
  await expect(entrance).toContainText("No endpoints")
  await expect(figure.locator("[data-request=cross]").first()).toBeAttached()
  await figure.getByRole("button", { name: "Pause" }).click()
  await dragTo(page, figure, 0.25)
  await expect(entrance).toContainText("No endpoints")
  await expect(figure.getByTestId("scene-loss")).toContainText("refused")
  await expect(figure.locator("[data-testid=scene-pod][data-state=Ready]")).toHaveCount(0)
  const paused = await timeIn(figure)

  await figure.getByText("RollingUpdate", { exact: true }).first().click()
  await expect(entrance).toContainText("3 endpoints")
  await expect(figure.locator("[data-request=cross]")).toHaveCount(0)
  await expect(figure.getByTestId("result-curve").first()).toContainText("Failed requests")
  expect(await timeIn(figure)).toBe(paused)

  await figure.getByText("Recreate", { exact: true }).first().click()
  await figure.getByTestId("play-scene").press("End")
  const [failed] = /\d+/.exec(await figure.getByTestId("finding").innerText()) ?? []
  await expect(tally).toContainText(`${failed} failed`)
})

test("a figure that has left the view stops, and goes on when it returns @slow", async ({ page }) => {
  const figure = await openEssay(page, "strategy")
  await expect.poll(() => timeIn(figure)).toBeLessThan(3)
  await page.locator("footer").scrollIntoViewIfNeeded()
  const last = page.frameLocator('[experiment="release.yaml"] iframe')
  await page.locator('[experiment="release.yaml"]').scrollIntoViewIfNeeded()
  await expect(last.getByTestId("play-scene")).toHaveAttribute("data-playing", "true")
  const stopped = await timeIn(figure)
  const started = await timeIn(last)
  await expect.poll(() => timeIn(last)).toBeGreaterThan(started + 1)
  expect(await timeIn(figure)).toBe(stopped)
  await page.locator('[experiment="strategy.yaml"]').scrollIntoViewIfNeeded()
  await expect.poll(() => timeIn(figure)).toBeGreaterThan(stopped)
})

test("with reduced motion, a figure is a still of the moment that matters @slow", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" })
  const figure = await openEssay(page, "readiness")
  await expect(figure.getByTestId("play-scene")).toHaveAttribute("data-playing", "false")
  await expect(figure.getByTestId("scene-entrance")).toContainText("3 endpoints")
  await expect(figure.getByTestId("scene")).toContainText("refused")
})

const stills = [
  ["/rollout/", 5],
  ["/answers/oomkilled.html", 1],
] as const

async function expectStills(page: Page, count: number) {
  const images = page.locator("orrery-cluster + img")
  await expect(images).toHaveCount(count)
  for (const image of await images.all()) {
    await image.scrollIntoViewIfNeeded()
    await expect(image).not.toHaveJSProperty("naturalWidth", 0)
  }
}

for (const [path, count] of stills) {
  test(`in print, each figure of ${path} is a picture @slow`, async ({ page }) => {
    await page.goto(path)
    await expect(page.locator("orrery-cluster + img").first()).toBeHidden()
    await page.emulateMedia({ media: "print" })
    await expect(page.locator("figure > orrery-cluster").first()).toBeHidden()
    await expectStills(page, count)
  })

  test(`without JavaScript, each figure of ${path} is a picture @slow`, async ({ browser, baseURL }) => {
    const page = await browser.newPage({ javaScriptEnabled: false })
    await page.goto(`${baseURL}${path}`)
    await expectStills(page, count)
    await page.close()
  })
}

import { expect, test, type Locator } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"

test.use({ viewport: { width: 820, height: 1180 }, hasTouch: true, isMobile: true })

/** The names of the controls that the user would hit where the notice is, if it were not there. */
const controlsUnder = (notice: Locator): Promise<readonly string[]> =>
  notice.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect()
    const controls = new Set<Element>()
    for (let x = left + 1; x < right; x += 8)
      for (let y = top + 1; y < bottom; y += 8) {
        const below = document.elementsFromPoint(x, y).find((each) => !element.contains(each))
        const control = below?.closest("button, a, input, textarea, select, [role=slider], [data-card]")
        if (control) controls.add(control)
      }
    return [...controls].map((control) => control.ariaLabel ?? control.textContent)
  })

const tablets = [
  [820, 1180],
  [744, 1133],
  [1024, 1366],
] as const

test("the offer to undo covers no control on a tablet @slow", async ({ page }) => {
  // The notice must stay for as long as the test needs, however slow the machine is.
  await page.addInitScript(() => {
    const start = setTimeout
    const longMillis = 10_000
    Object.assign(window, {
      setTimeout: (action: () => void, millis = 0, ...rest: []) =>
        millis > longMillis ? 0 : start(action, millis, ...rest),
    })
  })
  const cluster = await EngineDriver.open(page)
  const notice = page.getByTestId("undo-toast")
  await page.getByTestId("apply").tap()
  await cluster.advanceUntil(notice)
  for (const [width, height] of tablets.flatMap(([a, b]) => [[a, b] as const, [b, a] as const])) {
    await page.setViewportSize({ width, height })
    await expect(notice).toBeInViewport({ ratio: 1 })
    expect(await controlsUnder(notice), `${width}×${height}`).toEqual([])
  }
})

// The README's figure: the essay's first figure, with both of its values.
import { writeFileSync } from "node:fs"
import { encodeGif, type Still } from "./gif.ts"
import { newPage, type Setup } from "./pages.ts"

const path = "media/figure.gif"
const frameMillis = 100
/** The part of each run that is recorded, in its own seconds. */
const recorded = { from: 1, until: 9 }

/** Runs in the figure's document. Its animations follow real time, so this holds them at the time of the fake clock. */
function holdAnimations(): void {
  for (const animation of document.getAnimations()) {
    if (animation instanceof CSSTransition || animation instanceof CSSAnimation) continue
    // Pausing clears the start time.
    animation.id ||= String(animation.startTime)
    animation.pause()
    animation.currentTime = performance.now() - Number(animation.id)
  }
}

export async function recordReadmeFigure(setup: Setup): Promise<void> {
  const page = await newPage(setup, { viewport: { width: 740, height: 900 }, deviceScaleFactor: 1 })
  await page.clock.install()
  await page.goto("./rollout/index.html")
  const element = page.locator('[experiment="strategy.yaml"]')
  await element.scrollIntoViewIfNeeded()
  const figure = element.frameLocator("iframe")
  await figure.getByTestId("scene").waitFor()
  await page.clock.pauseAt(Date.now() + 60_000)
  const timeShown = async (): Promise<number> => Number(await figure.getByTestId("playhead").getAttribute("data-at"))
  const stills: Still[] = []
  for (const name of ["Recreate", "RollingUpdate"]) {
    await figure.getByRole("radio", { name }).check()
    await figure.getByRole("button", { name: "Play" }).click()
    await page.mouse.move(0, 0)
    while ((await timeShown()) < recorded.until) {
      await page.clock.runFor(frameMillis)
      await figure.getByTestId("scene").evaluate(holdAnimations)
      if ((await timeShown()) >= recorded.from) stills.push({ png: await element.screenshot(), millis: frameMillis })
    }
    await page.clock.runFor(20_000)
  }
  await page.close()
  writeFileSync(path, await encodeGif(setup.browser, stills))
  console.log(`Wrote ${path}`)
}

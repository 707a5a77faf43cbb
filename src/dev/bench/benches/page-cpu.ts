// The CPU time that an open page uses while its user does nothing.
import type { Page } from "playwright"
import { returningVisitor } from "../../../../e2e/support/chromium.ts"
import { setTabHidden } from "../../../../e2e/support/hidden-tab.ts"
import type { Bench, Measurement } from "../bench.ts"
import { cpuSecondsOf, thisCheckout, withSite, lessonAction } from "../built-site.ts"

/** Long enough for the page to load what it prefetches, and for the browser to finish compiling it. */
const settleMillis = 7_000
/** Three periods of the nodes' heartbeats, and two of the automatic saves. */
const sampleMillis = 30_000

const movingDot = ".request-dot[data-source]"

interface Situation extends Pick<Bench, "id" | "title" | "aim" | "slowdownMax"> {
  /** A first visit opens the first lesson, and a later one the sandbox. */
  readonly isFirstVisit?: true
  readonly enter?: (page: Page) => Promise<void>
  /** Throws if the page is not in the state that the benchmark is about. It is called before and after the sample. */
  readonly check?: (page: Page) => Promise<void>
}

/** The user is there, so motion goes on for the next minute. */
async function movePointer(page: Page): Promise<void> {
  await page.locator(movingDot).first().waitFor({ state: "attached" })
  await page.waitForTimeout(settleMillis)
  await page.mouse.move(900, 20)
}

const checkDotsMove = (page: Page): Promise<void> =>
  page.locator(movingDot).first().waitFor({ state: "attached", timeout: 5_000 })

async function checkCountGrows(page: Page): Promise<void> {
  const count = await page.getByTestId("served-users").getAttribute("data-count")
  await page.locator(`[data-testid=served-users]:not([data-count="${count}"])`).waitFor({ timeout: 10_000 })
}

const measure = ({ isFirstVisit, enter, check }: Situation, checkout: string): Promise<Measurement> =>
  withSite(checkout, async (browser, url) => {
    const page = await browser.newPage({
      viewport: { width: 1366, height: 650 },
      serviceWorkers: "block",
      ...(!isFirstVisit && { storageState: returningVisitor(new URL(url).origin) }),
    })
    await page.goto(url)
    if (isFirstVisit) await page.locator(lessonAction).waitFor()
    else
      await page
        .getByTestId("elapsed")
        .getByText(/01:0\d/)
        .waitFor()
    await enter?.(page)
    await page.waitForTimeout(settleMillis)
    await check?.(page)
    const [cpuBefore, start] = [await cpuSecondsOf(browser), performance.now()]
    await page.waitForTimeout(sampleMillis)
    const cpuMillis = 1_000 * ((await cpuSecondsOf(browser)) - cpuBefore)
    const value = (100 * cpuMillis) / (performance.now() - start)
    await check?.(page)
    return { value }
  })

const situations: readonly Situation[] = [
  {
    id: "cpu-lesson",
    title: "The first lesson waits, while its dots move",
    slowdownMax: -0.4,
    isFirstVisit: true,
    enter: movePointer,
    check: checkDotsMove,
  },
  {
    id: "cpu-lesson-resting",
    title: "The first lesson, a minute after the last input",
    slowdownMax: -0.8,
    isFirstVisit: true,
    async enter(page) {
      await movePointer(page)
      await page.waitForTimeout(60_000 - settleMillis)
    },
    check: checkCountGrows,
  },
  { id: "cpu-idle", title: "An idle sandbox", slowdownMax: 0 },
  {
    id: "cpu-paused",
    title: "A paused sandbox",
    aim: { atMost: 2 },
    enter: (page) => page.getByTestId("play").click(),
  },
  {
    id: "cpu-hidden",
    title: "A sandbox in a hidden tab",
    aim: { atMost: 1 },
    enter: (page) => setTabHidden(page, true),
  },
]

export const pageCpu: readonly Bench[] = situations.map((situation) => ({
  ...situation,
  unit: "% of a core",
  run: () => measure(situation, thisCheckout),
  ...(situation.slowdownMax !== undefined && { runIn: (checkout: string) => measure(situation, checkout) }),
}))

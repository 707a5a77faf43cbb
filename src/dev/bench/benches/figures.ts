// How long a reader waits for an experiment's figure and for its response to a slider, and what it costs at rest.
import { join } from "node:path"
import type { Browser, Locator, Page } from "playwright"
import type { Bench, Measurement } from "../bench.ts"
import { buildOf, cpuSecondsOf, thisCheckout, withBrowser, withSite } from "../built-site.ts"
import { median } from "../clusters.ts"
import { withSlowServer } from "../slow-server.ts"

interface Visit {
  readonly millis: number
  readonly kilobytes: number
}

const visitCount = 5
const sampleMillis = 10_000
const periods = Array.from({ length: 15 }, (_, i) => i + 1)

async function newPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 700 }, serviceWorkers: "block" })
  page.setDefaultTimeout(120_000)
  return page
}

/** Runs in the figure's document. Moves its slider, and returns the milliseconds until the value's run is painted. */
async function moveSlider(root: ParentNode, value: number): Promise<number> {
  const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame)
  const find = (selector: string): Element | null => root.querySelector(`[data-testid=experiment]${selector}`)
  const slider = find(" input[type=range]") as HTMLInputElement
  const movedAt = Date.now()
  // React ignores an event after an assignment to `value`.
  slider.valueAsNumber = value
  slider.dispatchEvent(new Event("input", { bubbles: true }))
  do await nextFrame()
  while (!find("[data-status=done] [data-testid=setting-line]")?.textContent.includes(`periodSeconds: ${value}`))
  // A task that is queued during an animation frame runs after its paint.
  await new Promise((resolve) => setTimeout(resolve))
  return Date.now() - movedAt
}

/** Runs in the figure's document. Returns the time at which its scene was first painted in motion. */
async function sceneStart(): Promise<number> {
  const isPlaying = (): boolean =>
    ["[data-testid=scene-pod]", "[data-playing=true]"].every((selector) => document.querySelector(selector))
  while (!isPlaying()) await new Promise(requestAnimationFrame)
  await new Promise((resolve) => setTimeout(resolve))
  return Date.now()
}

/** Opens the essay at a figure, and returns the root of that figure's frame. */
async function openEssay(page: Page, url: string, name = "period"): Promise<Locator> {
  const figure = `[experiment="${name}.yaml"]`
  await page.addInitScript((selector) => {
    addEventListener("DOMContentLoaded", () => document.querySelector(selector)?.scrollIntoView({ block: "center" }))
  }, figure)
  await page.goto(`${url}rollout/`, { waitUntil: "commit" })
  return page.frameLocator(`${figure} iframe`).locator("#root")
}

async function visit(browser: Browser, url: string, bytesSent: () => number): Promise<Visit> {
  const page = await newPage(browser)
  const bytesBefore = bytesSent()
  // The frame reports for itself, because Playwright's search for it would add to the time.
  await page.addInitScript(`if (location.hash.includes("strategy.json")) (${String(sceneStart)})().then(console.info)`)
  const painted = page.waitForEvent("console", (message) => message.type() === "info")
  await openEssay(page, url, "strategy")
  const paintedAt = Number((await painted).text())
  const kilobytes = (bytesSent() - bytesBefore) / 1000
  const millis = paintedAt - (await page.evaluate(() => performance.timeOrigin))
  await page.close()
  return { millis, kilobytes }
}

/** The benchmarks of one process share their visits. */
let visits: readonly Visit[] | undefined

async function typicalVisit(figure: keyof Visit): Promise<Measurement> {
  visits ??= await withSlowServer(buildOf(thisCheckout), (url, bytesSent) =>
    withBrowser(async (browser) => {
      const all: Visit[] = []
      while (all.length <= visitCount) all.push(await visit(browser, url, bytesSent))
      // The first visit also waits for the server to compress the files.
      return all.slice(1)
    }),
  )
  return { value: median(visits.map((each) => each[figure])) }
}

/** Opens a lesson's experiment on the page's stage, where the engine computes its values ahead. */
async function openStaged(page: Page, url: string): Promise<Locator> {
  await page.goto(`${url}?page=course`)
  await page.getByTestId("scenario-file").setInputFiles(join(thisCheckout, "lessons/50-probes/period.yaml"))
  return page.locator("#root")
}

const sliderBench = (id: string, title: string, open: typeof openEssay): Bench => ({
  id,
  title,
  unit: "ms",
  aim: { atMost: 50 },
  run: () =>
    withSite(thisCheckout, async (browser, url) => {
      const root = await open(await newPage(browser), url)
      await root.getByTestId("scene").waitFor()
      // The curve comes with the second value, and is complete once every run is known.
      await root.evaluate(moveSlider, periods.length)
      await root
        .getByTestId("result-point")
        .nth(periods.length - 1)
        .waitFor()
      const times: number[] = []
      for (const period of periods) times.push(await root.evaluate(moveSlider, period))
      return { value: median(times), beside: { slowest: Math.max(...times) } }
    }),
})

/** Called when the essay's first scene has begun to play. */
type Enter = (page: Page, root: Locator) => Promise<void>

const figureCpu = (checkout: string, enter?: Enter): Promise<Measurement> =>
  withSite(checkout, async (browser, url) => {
    const page = await newPage(browser)
    const root = await openEssay(page, url, "strategy")
    await root.locator("[data-playing=true]").waitFor()
    await enter?.(page, root)
    await page.waitForTimeout(2_000)
    const [cpuBefore, start] = [await cpuSecondsOf(browser), performance.now()]
    await page.waitForTimeout(sampleMillis)
    return { value: (100_000 * ((await cpuSecondsOf(browser)) - cpuBefore)) / (performance.now() - start) }
  })

const stillBench = (id: string, title: string, enter: Enter): Bench => ({
  id,
  title,
  unit: "% of a core",
  aim: { atMost: 1 },
  run: () => figureCpu(thisCheckout, enter),
})

export const figures: readonly Bench[] = [
  {
    id: "essay-download",
    title: "Downloaded until the essay's first scene plays",
    unit: "kB gzip",
    aim: { atMost: 300 },
    run: () => typicalVisit("kilobytes"),
  },
  {
    id: "essay-ready",
    title: "First visit until the essay's first scene plays",
    unit: "ms",
    slowdownMax: 0,
    run: () => typicalVisit("millis"),
  },
  sliderBench("slider-stored", "A slider until a stored run is painted", openEssay),
  sliderBench("slider-ahead", "A slider until a run computed ahead is painted", openStaged),
  {
    id: "cpu-scene-playing",
    title: "A figure plays",
    unit: "% of a core",
    slowdownMax: -0.5,
    run: () => figureCpu(thisCheckout),
    runIn: (checkout) => figureCpu(checkout),
  },
  stillBench("cpu-scene-resting", "A figure is at rest", (_, root) => root.locator("[data-playing=false]").waitFor()),
  stillBench("cpu-scene-away", "A figure has left the view while it played", (page) =>
    page.evaluate(() => scrollTo(0, document.body.scrollHeight)),
  ),
]

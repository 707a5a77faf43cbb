// How long a learner waits until an incident's alert can be read, and until they can work on it.
import type { Browser, Page } from "playwright"
import type { Bench, Measurement } from "../bench.ts"
import { cpuSecondsOf, thisCheckout, withSite } from "../built-site.ts"
import { median } from "../clusters.ts"

/** In milliseconds since the last click, or else since the navigation. */
type Milestones = Record<"readable" | "open", number>

interface Opening extends Milestones {
  readonly cpuSeconds: number
}

interface Code {
  readonly level: number
  readonly seed: number
}

/** Takes a new tab to the incident. */
type Route = (page: Page, url: string, code: Code) => Promise<unknown>

declare const milestones: Promise<Milestones>

const codes: readonly Code[] = [1, 2, 3, 1, 2].map((level, index) => ({ level, seed: index + 1 }))
const readingMillis = 4_000

/** Runs in the page before its own scripts. */
function watchMilestones(): void {
  let start = 0
  addEventListener("click", ({ timeStamp }) => (start = timeStamp), true)
  const whenShown = (...selectors: readonly string[]): Promise<number> =>
    new Promise((resolve) => {
      const check = (): void =>
        selectors.every((selector) => document.querySelector(selector))
          ? void requestAnimationFrame(() => resolve(performance.now() - start))
          : void setTimeout(check, 20)
      check()
    })
  const times = Promise.all([
    whenShown("[data-alert]", "[data-testid=channel] li"),
    whenShown("[data-alert][data-state=firing]", "[data-testid=terminal][data-ready=true]"),
  ])
  Object.assign(globalThis, { milestones: times.then(([readable, open]) => ({ readable, open })) })
}

const byLink: Route = (page, url, { level, seed }) =>
  page.goto(`${url}?scenario=incident-b${level}-${seed}`, { waitUntil: "commit" })

const fromHome: Route = async (page, url, { level, seed }) => {
  await page.addInitScript((drawn) => void (Math.random = () => drawn / (1 << 30)), seed)
  await page.goto(`${url}?page=practice`)
  const offer = page.getByTestId("on-call")
  await offer.scrollIntoViewIfNeeded()
  await offer.getByRole("combobox").first().selectOption(String(level))
  await page.waitForTimeout(readingMillis)
  await offer.getByRole("button", { name: "New incident" }).click()
}

async function openAll(browser: Browser, url: string, route: Route): Promise<readonly Opening[]> {
  const openings: Opening[] = []
  for (const code of codes) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 700 }, serviceWorkers: "block" })
    page.setDefaultTimeout(120_000)
    await page.addInitScript(watchMilestones)
    const cpuBefore = await cpuSecondsOf(browser)
    await route(page, url, code)
    const reached = await (await page.waitForFunction(() => milestones)).jsonValue()
    openings.push({ ...reached, cpuSeconds: (await cpuSecondsOf(browser)) - cpuBefore })
    await page.close()
  }
  return openings
}

async function measure(route: Route): Promise<Measurement> {
  const openings = await withSite(thisCheckout, (browser, url) => openAll(browser, url, route))
  const all = (figure: keyof Opening): number[] => openings.map((each) => each[figure])
  const beside = {
    slowest: Math.max(...all("open")),
    "alert readable": median(all("readable")),
    "CPU s": median(all("cpuSeconds")),
  }
  return { value: median(all("open")), beside }
}

const benchOf = (id: string, title: string, route: Route): Bench => ({
  id,
  title,
  unit: "ms",
  aim: { atMost: 3_000 },
  run: () => measure(route),
})

export const incidents: readonly Bench[] = [
  benchOf("incident-new", "New incident until it is open", fromHome),
  benchOf("incident-link", "First visit by a link until its incident is open", byLink),
]

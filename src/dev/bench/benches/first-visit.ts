// How long a new visitor on a 10 Mbit/s link waits for the first lesson's text, its picture and the effect of a click.
import type { Browser } from "playwright"
import type { Bench, Measurement } from "../bench.ts"
import { buildOf, cpuSecondsOf, lessonAction, thisCheckout, withBrowser } from "../built-site.ts"
import { median } from "../clusters.ts"
import { withSlowServer } from "../slow-server.ts"

/** In milliseconds since the navigation. */
type Milestones = Record<"text" | "picture" | "usable", number>

interface Visit extends Milestones {
  readonly cpuSeconds: number
  readonly kilobytes: number
}

declare const milestones: Promise<Milestones>

const visitCount = 5

/** Runs in the page before its own scripts. It clicks the button as soon as that appears, before the engine runs. */
function watchMilestones(button: string): void {
  const when = (holds: () => boolean): Promise<number> =>
    new Promise((resolve) => {
      const check = (): void =>
        holds() ? void requestAnimationFrame(() => resolve(performance.now())) : void setTimeout(check, 10)
      check()
    })
  const shows = (selector: string, text: string): boolean =>
    [...document.querySelectorAll(selector)].some(({ textContent }) => textContent.includes(text))
  const times = Promise.all([
    when(() => shows("[data-lesson]", "Kubernetes")),
    when(() => shows(".react-flow", "shop-")),
    when(() => shows(`:is(${button}):enabled`, "Delete Pod")).then(() => {
      document.querySelector<HTMLElement>(button)?.click()
      return when(() => ["Terminating", "Pending", "ContainerCreating"].some((status) => shows(".react-flow", status)))
    }),
  ])
  Object.assign(globalThis, { milestones: times.then(([text, picture, usable]) => ({ text, picture, usable })) })
}

async function visit(browser: Browser, url: string, bytesSent: () => number): Promise<Visit> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 700 }, serviceWorkers: "block" })
  page.setDefaultTimeout(120_000)
  await page.addInitScript(watchMilestones, lessonAction)
  const [cpuBefore, bytesBefore] = [await cpuSecondsOf(browser), bytesSent()]
  await page.goto(url, { waitUntil: "commit" })
  const reached = await (await page.waitForFunction(() => milestones)).jsonValue()
  const kilobytes = (bytesSent() - bytesBefore) / 1000
  const cpuSeconds = (await cpuSecondsOf(browser)) - cpuBefore
  await page.close()
  return { ...reached, cpuSeconds, kilobytes }
}

const visitsTo = (checkout: string): Promise<readonly Visit[]> =>
  withSlowServer(buildOf(checkout), (url, bytesSent) =>
    withBrowser(async (browser) => {
      const visits: Visit[] = []
      while (visits.length <= visitCount) visits.push(await visit(browser, url, bytesSent))
      // The first visit also waits for the server to compress the files.
      return visits.slice(1)
    }),
  )

/** The benchmarks of one process share their visits. */
const visitsByCheckout = new Map<string, readonly Visit[]>()

async function measure(milestone: keyof Visit, checkout: string): Promise<Measurement> {
  const visits = visitsByCheckout.get(checkout) ?? (await visitsTo(checkout))
  visitsByCheckout.set(checkout, visits)
  const typical = (figure: keyof Visit): number => median(visits.map((each) => each[figure]))
  const beside = { "CPU s": typical("cpuSeconds"), "kB gzip": typical("kilobytes") }
  return { value: typical(milestone), ...(milestone === "usable" && { beside }) }
}

const benchOf = (id: string, title: string, milestone: keyof Milestones): Bench => ({
  id,
  title,
  unit: "ms",
  slowdownMax: 0.05,
  run: () => measure(milestone, thisCheckout),
  runIn: (checkout) => measure(milestone, checkout),
})

export const firstVisit: readonly Bench[] = [
  benchOf("first-text", "First visit until the lesson's text", "text"),
  benchOf("first-picture", "First visit until the diagram shows Pods", "picture"),
  benchOf("first-lesson", "First visit until Delete Pod takes effect", "usable"),
  {
    id: "first-download",
    title: "Downloaded until Delete Pod takes effect",
    unit: "kB gzip",
    aim: { atMost: 2_200 },
    run: () => measure("kilobytes", thisCheckout),
  },
]

import { readFileSync } from "node:fs"
import { join } from "node:path"
import { gzipSync } from "node:zlib"
import type { Browser, Page } from "playwright"
import { returningVisitor } from "../../../../e2e/support/chromium.ts"
import { EngineDriver } from "../../../../e2e/support/engine-driver.ts"
import type { Bench } from "../bench.ts"
import { buildOf, thisCheckout, withSite } from "../built-site.ts"
import { median } from "../clusters.ts"
import { web } from "../bench-cluster.ts"

const gzipped = (file: string): number => gzipSync(readFileSync(file), { level: 9 }).length / 1000

const loaderSize: Bench = {
  id: "embed-loader-size",
  title: "Embed script size, gzip",
  unit: "kB",
  aim: { atMost: 5 },
  run: () => ({ value: gzipped(join(buildOf(thisCheckout), "embed.js")) }),
}

/** Opens the built page in a fresh browser context and passes it to `action`. */
export async function withPage<T>(action: (page: Page, browser: Browser, url: string) => Promise<T>): Promise<T> {
  return withSite(thisCheckout, async (browser, url) => {
    const context = await browser.newContext({
      viewport: { width: 1440, height: 900 },
      serviceWorkers: "block",
      storageState: returningVisitor(new URL(url).origin),
    })
    return action(await context.newPage(), browser, url)
  })
}

/** Milliseconds from navigation until the diagram first draws a node's heartbeat indicator. */
export async function firstHeartbeat(page: Page, url: string): Promise<number> {
  await page.goto(url)
  const mark = await page.waitForFunction(() => performance.getEntriesByName("first-heartbeat")[0]?.startTime, null, {
    timeout: 20_000,
  })
  return (await mark.jsonValue()) as number
}

const heartbeat: Bench = {
  id: "first-heartbeat",
  title: "Navigation to first heartbeat drawn",
  unit: "ms",
  aim: { atMost: 1_000 },
  run: () =>
    withPage(async (page, _browser, url) => {
      const cold = await firstHeartbeat(page, url)
      const warm: number[] = []
      for (let i = 0; i < 5; i++) warm.push(await firstHeartbeat(page, url))
      return { value: median(warm), beside: { cold } }
    }),
}

/** The first interaction of a new visitor: deleting a Pod and seeing it replaced. */
const replacement: Bench = {
  id: "first-replacement",
  title: 'Click on "Delete Pod" to replacement drawn',
  unit: "ms",
  aim: { atMost: 5_000 },
  run: () =>
    withPage(async (_page, browser, url) => {
      const page = await (
        await browser.newContext({ viewport: { width: 1440, height: 900 }, serviceWorkers: "block" })
      ).newPage()
      await page.goto(url)
      await page.getByTestId("suggested-action").waitFor({ timeout: 60_000 })
      const { drawn, ready } = await page.evaluate(replacedAfter)
      return { value: drawn, beside: { ready } }
    }),
}

/**
 * Runs in the page. Clicks the suggested action, and returns the milliseconds until a new Pod is drawn and until it is
 * ready.
 */
const replacedAfter = (): Promise<{ readonly drawn: number; readonly ready: number }> =>
  new Promise((resolve) => {
    const pods = (): readonly HTMLElement[] => [
      ...document.querySelectorAll<HTMLElement>("[data-card^='pods/default/']"),
    ]
    const before = new Set(pods().map((pod) => pod.dataset["card"]))
    const startedAt = performance.now()
    let drawn: number | undefined
    const poll = (): void => {
      const fresh = pods().find((pod) => !before.has(pod.dataset["card"]))
      if (fresh) drawn ??= performance.now() - startedAt
      if (drawn !== undefined && fresh?.closest("[data-look=ready]"))
        resolve({ drawn, ready: performance.now() - startedAt })
      else requestAnimationFrame(poll)
    }
    document.querySelector<HTMLElement>("[data-testid=suggested-action]")?.click()
    poll()
  })

interface TraceEvent {
  readonly name: string
  readonly tid: number
  readonly pid: number
  readonly ts: number
  readonly dur?: number
  /**
   * The CPU time that the thread spent on the task, in microseconds. On a busy machine it is less than the task's
   * duration (`dur`).
   */
  readonly tdur?: number
  readonly args?: { readonly data?: { readonly url?: string }; readonly name?: string }
}

const longestTask: Bench = {
  id: "longest-task",
  title: "Longest Orrery page task: heartbeats",
  unit: "ms",
  aim: { atMost: 16 },
  run: () =>
    withPage(async (page, browser, url) => {
      await firstHeartbeat(page, url)
      await page.waitForTimeout(1_500)
      return traceTasks(page, browser, url)
    }),
}

const fortyPods: Bench = {
  id: "page-40-pods",
  title: "Longest Orrery page task: 40 Pods, 100 requests a second",
  unit: "ms",
  aim: { atMost: 50 },
  run: () =>
    withPage(async (page, browser, url) => {
      const cluster = await EngineDriver.open(page, url)
      await cluster.run("kubectl create deploy web --image=nginx --replicas=40; kubectl expose deploy web --port=80")
      await cluster.sendTraffic("web", 100)
      await cluster.send({ type: "pace", playing: true, speed: 1 })
      return traceTasks(page, browser, url)
    }),
}

/** Traces the page for five seconds, and then `during`. Reports its longest task. */
export async function traceTasks(
  page: Page,
  browser: Browser,
  url: string,
  during?: () => Promise<void>,
): Promise<Awaited<ReturnType<Bench["run"]>>> {
  await browser.startTracing(page, {
    categories: ["devtools.timeline", "toplevel", "disabled-by-default-devtools.timeline"],
  })
  await page.waitForTimeout(settleMillis + 5_000)
  await during?.()
  const trace = JSON.parse((await browser.stopTracing()).toString()) as { traceEvents: readonly TraceEvent[] }
  const tasks = ownTasks(trace.traceEvents, url)
  const durations = tasks.map(({ millis }) => millis)
  return {
    value: Math.max(0, ...durations),
    beside: {
      "longest by CPU": Math.max(0, ...tasks.map(({ cpuMillis }) => cpuMillis)),
      tasks: tasks.length,
      median: median(durations),
    },
  }
}

/** A Deployment of a thousand Pods. The default cluster fits a third of them, and the rest stay Pending. */
const thousand = `${JSON.stringify(web(1_000, "nginx:1.27", false))}\n`

const panned: Bench = {
  id: "page-1000-pods",
  title: "Longest Orrery page task: 1,000 Pods applied, panning",
  unit: "ms",
  aim: { atMost: 50 },
  run: () =>
    withPage(async (page, browser, url) => {
      // Pointing at the Apply button loads Monaco, so do that before tracing starts.
      await page.addInitScript((text) => localStorage.setItem("orrery.draft", text), thousand)
      await firstHeartbeat(page, url)
      await page.getByTestId("editor").hover()
      await page.getByTestId("monaco").locator(".view-lines").waitFor({ timeout: 60_000 })
      await page.getByTestId("speed-menu").click()
      await page.getByTestId("speed-20×").click()
      await browser.startTracing(page, {
        categories: ["devtools.timeline", "toplevel", "disabled-by-default-devtools.timeline"],
      })
      await page.waitForTimeout(settleMillis)
      await page.getByTestId("apply").click()
      await page.getByTestId("run-on").click()
      const frames = await panFor(page, 8_000)
      const trace = JSON.parse((await browser.stopTracing()).toString()) as { traceEvents: readonly TraceEvent[] }

      if (frames.length === 0) throw new Error("no frame was drawn: the measurement is invalid")
      const durations = ownTasks(trace.traceEvents, url).map(({ millis }) => millis)
      const percentile = (share: number): number =>
        frames.toSorted((a, b) => a - b)[Math.floor(frames.length * share)] ?? Number.NaN
      return {
        value: Math.max(0, ...durations),
        beside: {
          tasks: durations.length,
          "tasks over 16 ms": durations.filter((each) => each > 16).length,
          median: median(durations),
          "frame ms p50": percentile(0.5),
          p95: percentile(0.95),
          p99: percentile(0.99),
        },
      }
    }),
}

/** Drags the diagram back and forth for `millis`. Returns the frame intervals in milliseconds. */
async function panFor(page: Page, millis: number): Promise<readonly number[]> {
  await page.evaluate(() => {
    const frames: number[] = []
    let last = performance.now()
    const tick = (): void => {
      const now = performance.now()
      frames.push(now - last)
      last = now
      requestAnimationFrame(tick)
    }
    requestAnimationFrame(tick)
    Object.assign(window, { frames })
  })
  // Wait for the diagram's overview, because a drag that begins before it is rendered would not pan it.
  await page.getByTestId("pods").waitFor()
  const end = performance.now() + millis
  await page.mouse.move(500, 480)
  await page.mouse.down()
  for (let i = 0; performance.now() < end; i++)
    await page.mouse.move(500 + 120 * Math.sin(i / 9), 480 + 60 * Math.cos(i / 7), { steps: 2 })
  await page.mouse.up()
  return page.evaluate(() => (window as unknown as { readonly frames: readonly number[] }).frames)
}

/** How much of the start of a trace is ignored, because starting a trace briefly blocks the page. */
const settleMillis = 1_000

/** The duration of each main-thread task that ran a function from our scripts. */
function ownTasks(
  events: readonly TraceEvent[],
  url: string,
): readonly { readonly millis: number; readonly cpuMillis: number }[] {
  const main = events.find(({ name, args }) => name === "thread_name" && args?.name === "CrRendererMain")
  const own = events.filter(
    ({ name, pid, tid, args }) =>
      name === "FunctionCall" && pid === main?.pid && tid === main?.tid && args?.data?.url?.startsWith(url),
  )
  const begin = Math.min(...own.map(({ ts }) => ts)) + settleMillis * 1000
  const tasks = events.filter(
    ({ name, pid, tid, dur, ts }) =>
      name.endsWith("RunTask") && pid === main?.pid && tid === main?.tid && dur !== undefined && ts >= begin,
  )
  return tasks
    .filter(({ ts, dur = 0 }) => own.some((call) => call.ts >= ts && call.ts < ts + dur))
    .map(({ dur = 0, tdur = 0 }) => ({ millis: dur / 1000, cpuMillis: tdur / 1000 }))
}

export const page: readonly Bench[] = [loaderSize, heartbeat, replacement, longestTask, fortyPods, panned]

// What a new visitor waits for and downloads until the first lesson can be acted on.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { gzipSync } from "node:zlib"
import type { Browser } from "playwright"
import type { Bench, Measurement } from "../bench.ts"
import { buildOf, cpuSecondsOf, thisCheckout, withSite, lessonAction } from "../built-site.ts"
import { median } from "../clusters.ts"

interface Visit {
  readonly millis: number
  readonly cpuSeconds: number
  readonly paths: readonly string[]
}

async function visit(browser: Browser, url: string): Promise<Visit> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, serviceWorkers: "block" })
  const requests: { readonly path: string; readonly at: number }[] = []
  page.on("request", (request) => requests.push({ path: new URL(request.url()).pathname, at: Date.now() }))
  const cpuBefore = await cpuSecondsOf(browser)
  await page.goto(url)
  const whenReady = (selector: string): readonly [number, number] | null =>
    document.querySelector(selector) && [performance.now(), Date.now()]
  const [millis = 0, readyAt = 0] = (await (await page.waitForFunction(whenReady, lessonAction)).jsonValue()) ?? []
  const cpuSeconds = (await cpuSecondsOf(browser)) - cpuBefore
  await page.close()
  return { millis, cpuSeconds, paths: requests.filter(({ at }) => at <= readyAt).map(({ path }) => path) }
}

const measure = (checkout: string): Promise<Measurement> =>
  withSite(checkout, async (browser, url) => {
    const visits = [await visit(browser, url), await visit(browser, url), await visit(browser, url)]
    const gzippedKilobytes = (path: string): number =>
      gzipSync(readFileSync(join(buildOf(checkout), path === "/" ? "index.html" : path))).length / 1000
    return {
      value: median(visits.map(({ millis }) => millis)),
      beside: {
        "CPU s": median(visits.map(({ cpuSeconds }) => cpuSeconds)),
        requests: median(visits.map(({ paths }) => paths.length)),
        "kB gzip": median(visits.map(({ paths }) => paths.reduce((sum, path) => sum + gzippedKilobytes(path), 0))),
      },
    }
  })

export const firstVisit: Bench = {
  id: "first-lesson",
  title: "First visit until the lesson can be acted on",
  unit: "ms",
  speedup: 1.5,
  run: () => measure(thisCheckout),
  runIn: measure,
}

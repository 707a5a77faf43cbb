import { readFileSync } from "node:fs"
import type { Browser } from "playwright"
import type { Bench } from "../bench.ts"
import { thisCheckout, withSite } from "../built-site.ts"

const manifest = readFileSync(new URL("../../../../lessons/examples/web.yaml", import.meta.url), "utf8")
/** Long enough for the manifest's Pods to start, and for the frames to prefetch their panes. */
const settleMillis = 8_000

/** The proportional set size of the browser's renderers, which hold the frames and their workers. It needs Linux. */
async function rendererMegabytes(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession()
  const { processInfo } = await session.send("SystemInfo.getProcessInfo")
  const kilobytesOf = (id: number): number =>
    Number(/^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, "utf8"))?.[1])
  return processInfo.reduce((sum, { type, id }) => sum + (type === "renderer" ? kilobytesOf(id) : 0), 0) / 1000
}

/** `share` false hides the embeds from one another, each in a shadow root, so that each starts its own worker. */
const measure = (count: number, share: boolean): Promise<number> =>
  withSite(thisCheckout, async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1440, height: 1500 } })
    const body =
      '<!doctype html><script src="embed.js"></script><body style="display:grid;grid-template-columns:1fr 1fr">'
    await page.route(`${url}host`, (route) => route.fulfill({ contentType: "text/html", body }))
    await page.goto(`${url}host`)
    await page.evaluate(addEmbeds, { count, share, manifest })
    await page.waitForTimeout(settleMillis)
    return rendererMegabytes(browser)
  })

/** Runs in the page. */
async function addEmbeds(options: {
  readonly count: number
  readonly share: boolean
  readonly manifest: string
}): Promise<void> {
  const ready = Array.from({ length: options.count }, () => {
    const cell = document.body.appendChild(document.createElement("div"))
    const cluster = document.createElement("orrery-cluster")
    cluster.setAttribute("manifest", options.manifest)
    cluster.setAttribute("load", "visible")
    const parent = options.share ? cell : cell.attachShadow({ mode: "open" })
    parent.append(cluster)
    return new Promise((resolve) => cluster.addEventListener("ready", resolve))
  })
  await Promise.all(ready)
}

const fiveEmbeds: Bench = {
  id: "five-embeds",
  title: "Renderer memory of five visible embeds",
  unit: "MB",
  async run() {
    const [one, five, unshared] = [await measure(1, true), await measure(5, true), await measure(5, false)]
    return {
      value: five,
      beside: { "one embed": one, "each further": (five - one) / 4, "with a worker each": unshared },
    }
  },
}

export const embeds: readonly Bench[] = [fiveEmbeds]

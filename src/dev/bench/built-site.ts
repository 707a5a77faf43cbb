// Builds a checkout's site and opens it in Chromium.
import { execFileSync } from "node:child_process"
import { existsSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { chromium, type Browser } from "playwright"
import { preview } from "vite"
import { findBrowser } from "../../../e2e/support/chromium.ts"

export const thisCheckout = join(import.meta.dirname, "../../..")

let builds = process.env["ORRERY_BENCH_BUILDS"]

/** The temporary folder of built sites, which the processes of one run share. */
export function buildsFolder(): string {
  if (builds !== undefined) return builds
  const folder = mkdtempSync(join(tmpdir(), "orrery-bench-"))
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }))
  builds = folder
  return folder
}

/**
 * Builds a checkout's production site in a temporary folder, once for all benchmarks, and returns the folder. A folder
 * that holds a built site is used as it is.
 */
export function buildOf(checkout: string): string {
  if (existsSync(join(checkout, "sw.js"))) return resolve(checkout)
  const folder = join(buildsFolder(), resolve(checkout).replaceAll(/\W/g, "-"))
  if (existsSync(folder)) return folder
  const vite = resolve(checkout, "node_modules/vite/bin/vite.js")
  execFileSync(process.execPath, [vite, "build", "--logLevel", "error", "--outDir", folder], { cwd: checkout })
  return folder
}

/** Serves a checkout's site, and passes its URL and a new browser to `action`. */
export async function withSite<T>(checkout: string, action: (browser: Browser, url: string) => Promise<T>): Promise<T> {
  const server = await preview({
    configFile: false,
    logLevel: "error",
    build: { outDir: buildOf(checkout) },
    preview: { port: 0, open: false },
  })
  try {
    return await withBrowser((browser) => action(browser, server.resolvedUrls?.local[0] ?? ""))
  } finally {
    await server.close()
  }
}

export async function withBrowser<T>(action: (browser: Browser) => Promise<T>): Promise<T> {
  // Without a GPU, Chromium would otherwise emulate one, which no user's browser does.
  const browser = await chromium.launch({ executablePath: findBrowser(), args: ["--no-sandbox", "--disable-gpu"] })
  try {
    return await action(browser)
  } finally {
    await browser.close()
  }
}

/** The CPU seconds that all of a browser's running processes have used. */
export async function cpuSecondsOf(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession()
  const { processInfo } = await session.send("SystemInfo.getProcessInfo")
  await session.detach()
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
}

/** The first lesson's button. A baseline from release 0.1.0 has the second test id. */
export const lessonAction = "[data-testid=lesson-action], [data-testid=grant]"

// `npm run generate:pictures`: see "The manual" in docs/guides/contributing.md.
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { chromium } from "playwright"
import { findBrowser } from "../support/chromium.ts"
import { freePort } from "../support/free-port.ts"
import { serveTestSite } from "../support/web-server.ts"
import { guides } from "./guides.ts"
import { previews } from "./previews.ts"
import { recordReadmeFigure } from "./readme-figure.ts"
import { drawPastedManifest, recordFirstLesson } from "./readme.ts"

const subjects = {
  ...guides,
  ...previews,
  "readme/lesson": recordFirstLesson,
  "readme/manifest": drawPastedManifest,
  "readme/figure": recordReadmeFigure,
}

const { values: options, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { url: { type: "string" } },
})

/** "answers" selects "answers/oomkilled" and the others. */
const selects = (name: string, subject: string): boolean => `${subject}/`.startsWith(`${name}/`)

const unknown = names.find((name) => !Object.keys(subjects).some((subject) => selects(name, subject)))
if (unknown !== undefined) {
  console.error(`"${unknown}" is not one of: ${Object.keys(subjects).join(", ")}`)
  process.exit(2)
}

const port = await freePort()
const server = options.url === undefined ? await serveTestSite(port) : undefined
const baseURL = (options.url ?? `http://localhost:${port}`).replace(/\/?$/, "/")
const browser = await chromium.launch({ executablePath: findBrowser(), args: ["--disable-gpu", "--disable-lcd-text"] })
const folder = mkdtempSync(join(tmpdir(), "orrery-"))
try {
  for (const [subject, generate] of Object.entries(subjects))
    if (names.length === 0 || names.some((name) => selects(name, subject))) await generate({ browser, baseURL, folder })
} finally {
  await browser.close()
  server?.close()
  rmSync(folder, { recursive: true })
}

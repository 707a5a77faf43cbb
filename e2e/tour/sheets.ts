// Writes a lesson's contact sheets, and the index of all toured lessons.
import { existsSync, readdirSync, writeFileSync } from "node:fs"
import { basename, dirname, join } from "node:path"
import { pathToFileURL } from "node:url"
import type { Browser } from "playwright"

export interface Shot {
  readonly title: string
  /** The screenshot's name in the lesson's folder. */
  readonly file: string
  readonly violations: readonly string[]
}

/** A sheet with more would be too small to read. */
const shotsPerSheet = 12

const escaped = (text: string): string => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")

const htmlPage = (title: string, body: readonly string[]): string => `<!doctype html>
<meta charset="utf-8"><title>${title}</title>
<style>
  body { margin: 8px; font: 14px system-ui; background: #ddd }
  section { display: grid; gap: 12px; padding: 6px }
  figure, p { margin: 0; overflow-wrap: anywhere }
  img { width: 100% }
  p { color: #b00 }
</style>
<h1>${title}</h1>
${body.join("\n")}`

const figure = ({ title, file, violations }: Shot): string =>
  `<figure><b>${title}</b><a href="${file}"><img src="${file}" alt="${title}"></a>
${violations.map((violation) => `<p>${escaped(violation)}</p>`).join("")}</figure>`

/** Writes `index.html` in the lesson's folder, and updates the one above it. */
export function writeIndexes(folder: string, shots: readonly Shot[], columns: number): void {
  const sheets = Array.from({ length: Math.ceil(shots.length / shotsPerSheet) }, (_, index) => {
    const figures = shots.slice(index * shotsPerSheet, (index + 1) * shotsPerSheet).map(figure)
    return `<section style="grid-template-columns: repeat(${columns}, 1fr)">${figures.join("\n")}</section>`
  })
  writeFileSync(join(folder, "index.html"), htmlPage(basename(folder), sheets))
  const root = dirname(folder)
  const links = readdirSync(root)
    .filter((name) => existsSync(join(root, name, "index.html")))
    .map((name) => `<li><a href="${name}/index.html">${name}</a></li>`)
  writeFileSync(join(root, "index.html"), htmlPage("Tour", ["<ul>", ...links, "</ul>"]))
}

/** Saves the lesson's `index.html` as `sheet-1.png`, `sheet-2.png` and so on. */
export async function drawSheets(browser: Browser, folder: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 2000, height: 1000 } })
  await page.goto(pathToFileURL(join(folder, "index.html")).href)
  for (const [index, sheet] of (await page.locator("section").all()).entries())
    await sheet.screenshot({ path: join(folder, `sheet-${index + 1}.png`) })
  await page.close()
}

import { spawnSync } from "node:child_process"
import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { dirname, join } from "node:path"
import { expect, test } from "@playwright/test"
import { examplesIn } from "../src/dev/testing/guide.ts"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { manifest } from "./support/host-page.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))

test("the Hugo recipe gives a generated page a Run button and a cluster that follows its dark mode (needs Hugo) @content", async ({
  page,
  baseURL,
}, info) => {
  test.skip(spawnSync("hugo", ["version"]).status !== 0, "Hugo is not installed")
  const examples = examplesIn(readFileSync(new URL("../docs/site-generators.md", import.meta.url), "utf8"))
  const recipe = (language: string) => examples.find((example) => example.language === language)?.text ?? ""
  const files = {
    "hugo.toml": "[markup.highlight]\nlineNos = true",
    "layouts/index.html":
      "<!doctype html><style>.dark { color: #eee; background: #111 }</style><title>Docs</title>{{ .Content }}",
    "layouts/shortcodes/orrery.html": recipe("html").replace("https://example.com/orrery", baseURL ?? ""),
    "content/_index.md": `---\ntitle: Docs\n---\n\n\`\`\`yaml\n${manifest}\`\`\`\n\n${recipe("hugo")}`,
  }
  const site = info.outputPath("site")
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(site, name)), { recursive: true })
    writeFileSync(join(site, name), text)
  }
  expect(spawnSync("hugo", ["--source", site], { encoding: "utf8" })).toMatchObject({ status: 0 })
  const html = readFileSync(join(site, "public/index.html"))
  const server = createServer((_, response) => response.writeHead(200, { "content-type": "text/html" }).end(html))
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))

  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  await page.getByRole("button", { name: "Run" }).click()
  const frame = page.locator("iframe.on").contentFrame()
  await expect(frame.locator('[data-card^="pods/default/"]')).toHaveCount(3)
  await expect(frame.locator("html")).toHaveAttribute("data-theme", "light")
  await page.evaluate(() => document.documentElement.classList.add("dark"))
  await expect(frame.locator("html")).toHaveAttribute("data-theme", "dark")
  server.close()
})

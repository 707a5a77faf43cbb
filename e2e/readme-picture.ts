// `node e2e/readme-picture.ts` takes public/orrery.png, the README's picture: a rolling update under traffic.
import { chromium } from "playwright"
import { build, preview } from "vite"
import { returningVisitor, findBrowser } from "./support/chromium.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { waitForStableRendering } from "./support/page.ts"
import { situations } from "./support/situations.ts"

const config = { configFile: "e2e/site.config.ts", logLevel: "warn" } as const
if (!process.env["ORRERY_TEST_REUSE_BUILD"]) await build(config)
const server = await preview(config)
const browser = await chromium.launch({ executablePath: findBrowser(), args: ["--disable-gpu"] })
try {
  const baseURL = server.resolvedUrls?.local[0] ?? ""
  const page = await browser.newPage({
    viewport: { width: 1440, height: 900 },
    colorScheme: "dark",
    baseURL,
    serviceWorkers: "block",
    storageState: returningVisitor(new URL(baseURL).origin),
  })
  page.setDefaultTimeout(120_000)
  const cluster = await EngineDriver.open(page)
  await situations.rollout(cluster)
  await page.getByTestId("present").click()
  await page.getByRole("button", { name: "Undo" }).waitFor({ state: "hidden" })
  await waitForStableRendering(page)
  await page.screenshot({ path: "public/orrery.png" })
} finally {
  await browser.close()
  await server.close()
}

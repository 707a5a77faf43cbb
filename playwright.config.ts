import { defineConfig } from "@playwright/test"
import { returningVisitor } from "./e2e/support/chromium.ts"
import { freePort } from "./e2e/support/free-port.ts"
import { timeout } from "./e2e/support/timeout.ts"
import { filesToRun } from "./src/tooling/test-files.ts"
import { currentTier, titlesIn } from "./src/tooling/test-tiers.ts"

// Workers also load this file. They inherit these variables from the main process and the global setup.
const executablePath = process.env["CHROME_PATH"]
const port = (process.env["ORRERY_TEST_PORT"] ??= String(await freePort()))

export default defineConfig({
  testDir: "e2e",
  testMatch: filesToRun("e2e/**/*.spec.ts"),
  grep: titlesIn(currentTier),
  globalSetup: "./e2e/support/chromium.ts",
  // Node runs the sources as they are, which is much faster than transpiling the engine.
  build: { external: ["**/src/**/*.ts"] },
  outputDir: "e2e/output/browser",
  forbidOnly: Boolean(process.env["CI"]),
  workers: Number(process.env["ORRERY_TEST_WORKERS"] ?? 2),
  fullyParallel: true,
  timeout: timeout(120),
  expect: { timeout: timeout(30) },
  use: {
    baseURL: `http://localhost:${port}`,
    storageState: returningVisitor(`http://localhost:${port}`),
    viewport: { width: 1440, height: 900 },
    // Drawing animations without a GPU takes much CPU time. Tests of motion override this.
    reducedMotion: "reduce",
    actionTimeout: timeout(30),
    // Without a GPU, software compositing costs less than emulating one.
    launchOptions: { args: ["--disable-gpu"], ...(executablePath && { executablePath }) },
    // The service worker would download the whole build in every test. Only the offline test allows it.
    serviceWorkers: "block",
    screenshot: "only-on-failure",
    // DOM snapshots make the tests ten times slower. To get them, rerun one test with `--trace on`.
    trace: { mode: "retain-on-failure", snapshots: false, screenshots: false, sources: false },
  },
  webServer: {
    command: "node e2e/support/web-server.ts",
    port: Number(port),
    timeout: timeout(300),
  },
})

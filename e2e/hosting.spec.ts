// What docs/teaching/hosting.md promises, against servers that behave like common static hosts.
import { readFileSync } from "node:fs"
import { expect, test, type Page } from "@playwright/test"
import { examplesIn } from "../src/dev/testing/guide.ts"
import { readSite } from "../src/tooling/site/files.ts"
import type { OrreryCluster } from "../src/worker/protocol/embed.ts"
import { monaco, openEditor } from "./support/editor.ts"
import { EngineDriver, skipSlowMotion } from "./support/engine-driver.ts"
import { manifest } from "./support/host-page.ts"
import { closeServers, serve, type Host } from "./support/hosting.ts"
import { diagramItem, showTool } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"
import { timeout } from "./support/timeout.ts"

const [sitePolicy = "", embedPolicy = ""] = examplesIn(readFileSync("docs/teaching/hosting.md", "utf8"))
  .filter(({ language }) => language === "csp")
  .map(({ text }) => text.trim().replaceAll("\n", " "))

test.afterEach(closeServers)

function serveSite(host: Host): Promise<string> {
  const site = readSite("e2e/output/site")
  return serve(() => site, host)
}

function servePage(policy: string, body: string, others: Readonly<Record<string, string>>): Promise<string> {
  const texts = Object.entries({ "index.html": `<!doctype html><title>Tutorial</title>${body}`, ...others })
  return serve(() => new Map(texts.map(([path, text]) => [path, Buffer.from(text)])), { policy })
}

/** Collects uncaught errors, and what the browser reports as blocked in any frame. */
function problemsOf(page: Page): readonly string[] {
  const problems: string[] = []
  page.on("pageerror", ({ message }) => problems.push(message))
  page.on("console", (message) => {
    if (/Content.Security.Policy|Trusted/i.test(message.text())) problems.push(message.text())
  })
  return problems
}

async function saveOfflineCopy(page: Page, site: string): Promise<void> {
  await page.goto(`${site}?sandbox`)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { timeout: timeout(90) })
}

/** Each source with its directive, such as "img-src data:". */
const sourcesOf = (policy: string): readonly string[] =>
  policy.split("; ").flatMap((directive) => {
    const [name, ...sources] = directive.split(" ")
    return sources.filter((source) => source !== "'none'").map((source) => `${name} ${source}`)
  })

test("the documented policy allows exactly what the pages of the build allow themselves @slow", () => {
  const allowed = [...readSite("e2e/output/site")]
    .filter(([path]) => path.endsWith(".html") && !path.startsWith("e2e/"))
    .flatMap(([, html]) => sourcesOf(/"Content-Security-Policy"\s+content="(.*?)"/.exec(String(html))?.[1] ?? ""))
  expect(new Set(sourcesOf(sitePolicy))).toEqual(new Set(allowed))
})

test("the site and the manual work under the documented policy @long", async ({ page }) => {
  const problems = problemsOf(page)
  const site = await serveSite({ policy: sitePolicy })
  const cluster = await EngineDriver.open(page, `${site}?sandbox`)
  const terminal = await new Terminal(page, cluster).open()
  await terminal.run("node -p 6*7")
  await terminal.expectText(/^42$/m)
  await cluster.run("kubectl apply -f shop.yaml", 40)
  await showTool(page, "browser")
  await page.getByRole("textbox", { name: "Address" }).fill("node-1:30080")
  await page.keyboard.press("Enter")
  const header = page.getByTestId("browser-page").contentFrame().locator("header")
  await cluster.advanceUntil(header)
  await expect(header).toHaveCSS("background-color", "rgb(29, 78, 216)")
  await openEditor(page)
  await expect(monaco(page)).toBeVisible()

  await page.goto(`${site}manual/simulation.html`)
  await page.getByRole("button", { name: "Run" }).click()
  await expect(page.frameLocator("orrery-cluster iframe").getByTestId("terminal")).toContainText("pod/web created")
  expect(problems).toEqual([])
})

for (const attribute of ["dock", "sandbox"])
  test(`an embed with ${attribute} works when both servers send the documented policies @long`, async ({ page }) => {
    await skipSlowMotion(page)
    const problems = problemsOf(page)
    const site = await serveSite({ policy: sitePolicy })
    const body = `<pre><code class="language-sh">kubectl get deployments</code></pre>
      <script src="${site}embed.js"></script><orrery-cluster shell manifest="web.yaml" ${attribute}></orrery-cluster>`
    const policy = embedPolicy.replaceAll("https://orrery.example.com", new URL(site).origin)
    await page.goto(await servePage(policy, body, { "web.yaml": manifest }))
    await page.getByRole("button", { name: "Run" }).click()
    await expect(page.frameLocator("orrery-cluster iframe").getByTestId("terminal")).toContainText("UP-TO-DATE")
    const result = await page.locator("orrery-cluster").evaluate((cluster: OrreryCluster) => cluster.run("node -p 6*7"))
    expect(result).toMatchObject({ exitCode: 0 })
    expect(problems).toEqual([])
  })

test.describe("a blocked embed-page.js", () => {
  /** The page starts to listen after its element, and lists the events in its title. */
  async function openBlocked(page: Page, site: string, policy: string, attributes: string): Promise<void> {
    const body = `<script src="${site}/embed.js"></script><orrery-cluster ${attributes}></orrery-cluster><script src="page.js"></script>`
    const script = `for (const type of ["failed", "ready"])
      document.addEventListener(type, ({ detail }) => (document.title += ", " + (detail.message ?? type)), true)`
    await page.goto(await servePage(policy, body, { "page.js": script }))
  }

  test("fires failed @slow", async ({ page, baseURL }) => {
    for (const [policy, attributes] of [
      [`script-src 'self' ${baseURL}/embed.js`, "run dock"],
      ["require-trusted-types-for 'script'; trusted-types other", "files=web.yaml"],
    ] as const) {
      await openBlocked(page, baseURL ?? "", policy, attributes)
      await expect(page).toHaveTitle(`Tutorial, ${baseURL}/embed-page.js was blocked or did not load`)
    }
  })

  test("is no failure for an embed that does not need it @long", async ({ page, baseURL }) => {
    await openBlocked(page, baseURL ?? "", `script-src 'self' ${baseURL}/embed.js`, "load=eager")
    await expect(page).toHaveTitle("Tutorial, ready")
  })
})

test.describe("the offline copy", () => {
  test.use({ serviceWorkers: "allow" })

  test("opens after a host that redirects /index.html to / has stopped @long", async ({ page }) => {
    const site = await serveSite({ policy: sitePolicy, cleanUrls: true })
    await page.goto(`${site}manual/library.html`)
    await expect(page).toHaveURL(`${site}manual/library`)
    await saveOfflineCopy(page, site)
    closeServers()
    await page.goto(`${site}?sandbox`)
    await expect(diagramItem(page, "node-1")).toBeVisible()
    for (const path of ["manual/library", "manual/library.html"]) {
      await page.goto(site + path)
      await expect(page.getByRole("heading", { level: 1 })).toContainText("Orrery as a library")
    }
  })

  test("is not downloaded for a reader of the manual @slow", async ({ page }) => {
    await page.clock.install()
    await page.addInitScript(() => {
      navigator.serviceWorker.register = () => new Promise(() => (document.title = "registered"))
    })
    await page.goto("/manual/library.html")
    await page.clock.runFor("10:00")
    await expect(page).toHaveTitle(/library/)
  })

  test("opens while the host answers 503 @long", async ({ page }) => {
    let isUnavailable = false
    const site = await serveSite({ isUnavailable: () => isUnavailable })
    await saveOfflineCopy(page, site)
    isUnavailable = true
    expect((await page.goto(`${site}?sandbox`))?.status()).toBe(200)
    await expect(diagramItem(page, "node-1")).toBeVisible()
  })
})

import { createHash } from "node:crypto"
import { readFileSync } from "node:fs"
import type { Server } from "node:http"
import { pathToFileURL } from "node:url"
import { expect, test, type FrameLocator, type Page } from "@playwright/test"
import { previewSite } from "../src/cli/site/preview.ts"
import { embedOnly } from "../src/cli/site/embed-only.ts"
import { withReportUrl } from "../src/cli/site/report-url.ts"
import { readSite, type SiteFiles } from "../src/tooling/site/files.ts"
import { experimentLink, scenarioLink } from "../src/ui/navigation/scenario-link-data.ts"
import { openDocumentation } from "./support/host-page.ts"
import { clickControl, expectAccessible, openShare, savePicture } from "./support/page.ts"
import { testSiteDirectory } from "./support/test-site.ts"
import { timeout } from "./support/timeout.ts"
import { listen } from "../src/cli/site/listen.ts"
import { createSiteServer } from "../src/cli/site/server.ts"
import { EngineDriver } from "./support/engine-driver.ts"

const [crash = "", web = ""] = ["crash", "web"].map((name) =>
  readFileSync(`e2e/inputs/experiments/${name}.yaml`, "utf8"),
)
const linkTo = (text: string) =>
  `/${experimentLink({ file: "crash.yaml", files: { "crash.yaml": text, "web.yaml": web } }, {})}`
/** The sandbox, with an experiment that was run from its editor. */
async function runInEditor(page: Page, text: string) {
  await page.goto("/?sandbox")
  const manifests = `manifests: [{name: web.yaml, text: ${JSON.stringify(web)}}]`
  await page.getByTestId("editor-field").click()
  await page.getByTestId("editor-field").fill(text.replace("manifests: [web.yaml]", () => manifests))
  await page.getByRole("button", { name: "Run", exact: true }).click()
}
const button = (page: Page | FrameLocator, name: string) => page.getByRole("button", { name })
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true })
const openTab = (page: Page, name: string) => page.getByRole("link", { name: new RegExp(`^${name}`) }).click()
const expectFinding = (page: Page | FrameLocator, text: string) =>
  expect(page.getByTestId("finding")).toContainText(text, { timeout: timeout(90) })

const servers: Server[] = []
test.afterAll(() => servers.forEach((server) => server.close()))
test.slow()

/** Pastes HTML into a page on another origin. */
async function openPost(page: Page, html: string) {
  servers.push(await openDocumentation(page, /http:\/\/[^/]+/.exec(html)?.[0] ?? "", `<meta charset="utf-8">${html}`))
  return page.frameLocator("iframe")
}

const embed = (link: URL) =>
  `<script src="${link.origin}/embed.js"></script><orrery-cluster load="eager" link="${link.href}"></orrery-cluster>`

/** Serves another build, and collects the requested paths that it lacks. */
async function serve(site: SiteFiles) {
  const missing: string[] = []
  const server = createSiteServer(() => site).prependListener("request", ({ url = "" }, response) =>
    response.on("finish", () => response.statusCode === 404 && missing.push(url)),
  )
  servers.push(server)
  const [url = ""] = await listen(server, { host: "127.0.0.1", port: 0, strictPort: true })
  return { url, missing }
}

test("an author turns an outage into a figure and pastes it into a post, with only the build for embeds @slow", async ({
  page,
  context,
}) => {
  const site = embedOnly(readSite(testSiteDirectory))
  expect(Buffer.concat([...site.values()]).length).toBeLessThan(28e6)
  const { url, missing } = await serve(site)
  await page.goto(`${url}?page=builder`)
  await button(page, "From an example").click()
  await page.getByRole("menuitem", { name: "Probes" }).click()
  await openTab(page, "Faults")
  await button(page, "Servers hang").click()
  await openTab(page, "Figure")
  await field(page, "Value in a manifest").selectOption({
    label: "livenessProbe.periodSeconds: 10 (Deployment probed)",
  })
  await button(page, "Add slider").click()
  await field(page, "Max").fill("3")
  await expect(page.getByTestId("experiment-problems")).toContainText("First value: must be one of 1, 2, 3")
  await field(page, "First value").fill("3")
  for (const [name, count] of Object.entries({ "Add row": 5, "Add goal": 2, "Add result": 3 }))
    for (let i = 0; i < count; i++) await button(page, name).click()
  await expect(page.getByTestId("experiment")).toContainText(/old probed Pods: .*\d/, { timeout: timeout(30) })
  await expect(page.getByTestId("experiment-problems")).toHaveCount(0)
  const finding = await page.getByTestId("finding").innerText()
  await expectAccessible(page)
  await savePicture(page, "builder-figure")

  await openTab(page, "Share")
  const html = await page.getByTestId("share-html-link").inputValue()
  await expectFinding(await openPost(page, html.replace(" link=", " sandbox link=")), finding)
  const figure = await openPost(page, html)
  await expectFinding(figure, finding)
  const opening = context.waitForEvent("page")
  await button(figure, "Open in sandbox").click()
  const sandbox = await opening
  await expect(sandbox.getByTestId("history-view")).toBeVisible({ timeout: timeout(30) })
  await sandbox.goto(`${url}?example=probes`)
  await sandbox.getByTestId("editor-field").click()
  await openShare(sandbox)
  expect(missing).toEqual([])
})

test("the builder finds a Job's attempts and the time until it fails, and its link opens as a page @slow", async ({
  page,
}) => {
  await page.goto("/?page=builder")
  await button(page, "Paste").click()
  await page.getByTestId("editor-field").fill(readFileSync("e2e/inputs/experiments/job.yaml", "utf8"))
  await openTab(page, "Figure")
  await button(page, "Add slider").click()
  await expectFinding(page, "4 attempts fail, and Job import fails after 81 s")
  await expect(field(page, "Duration")).toHaveValue("12m")
  await expect(field(page, "Goal to add")).toContainText("Time until Job import fails: under")
  await field(page, "Title").fill("Retries of a Job")
  await field(page, "Description").fill("Each retry waits twice as long.")
  await button(page, "Time with running Pods").click()
  await expectFinding(page, "There are running Pods for 14 s, and 4 attempts fail")
  await expectAccessible(page)

  await openTab(page, "Share")
  const link = await page.getByTestId("share-link").inputValue()
  await page.goto("about:blank")
  await page.goto(link)
  await expect(page.getByRole("heading", { name: "Retries of a Job" })).toBeVisible({ timeout: timeout(30) })
  await expect(page.getByText("Each retry waits twice as long.")).toBeVisible()
  await expect(page).toHaveTitle(/^Retries of a Job/)
  await expect(page.getByTestId("editor-field")).toHaveCount(0)
  await page.getByRole("slider", { name: "backoffLimit" }).fill("1")
  await expectFinding(page, "2 attempts fail")
  await expectAccessible(page)
  await page.getByRole("link", { name: "Change this figure in the builder" }).click()
  await expect(field(page, "Title")).toHaveValue("Retries of a Job")
})

test("a cluster's link shows the applied manifest, in the sandbox and in an embed @slow", async ({ page, browser }) => {
  const manifest = web.replace("{{ copies }}", "2")
  await (await EngineDriver.open(page)).apply(manifest)
  await openShare(page)
  await expect(page.getByText("the terminal opens blank")).toBeVisible()
  const link = await page.getByTestId("share-link").inputValue()
  await page.close()
  const other = await browser.newPage()
  await other.goto(link)
  await expect(other.getByTestId("editor-field")).toHaveValue(manifest, { timeout: timeout(30) })
  const frame = await openPost(other, embed(new URL(link)))
  await frame.getByRole("tab", { name: "Editor" }).click()
  await expect(frame.getByTestId("editor-field")).toHaveValue(manifest, { timeout: timeout(30) })
  await other.close()
})

test("the builder keeps a field's error, counts restarts and warns of an image that is not simulated @slow", async ({
  page,
}) => {
  await page.goto("/?page=builder&topic=figure")
  await page.getByTestId("editor-field").fill(crash)
  await page.getByRole("button", { name: "web.yaml", exact: true }).click()
  await page.getByTestId("editor-field").fill(web.replace("nginx:1.27", "ghcr.io/acme/comments:1"))
  await field(page, "Min").fill("256Mi")
  await field(page, "Result to add").selectOption({ label: "Container restarts of nginx" })
  await button(page, "Add result").click()
  await expect(field(page, "Min")).toHaveAccessibleDescription(/without a unit/)
  await expectFinding(page, "nginx has a restart count of 0")
  await field(page, "Label of result 1").fill("Restarts")
  await expectFinding(page, "Restarts: 0")
  await expect(field(page, "Warnings")).toContainText("not simulated")
})

test("on a phone, a figure's legends wrap above their rows, and its manifest opens in the sandbox @slow", async ({
  page,
  context,
}) => {
  await page.goto("/?sandbox")
  await page.getByTestId("editor-field").fill("# The reader's own text")
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(linkTo(`${crash}    rows: [{label: The Pods that serve the comments of the blog, pods: nginx}]\n`))
  await expectFinding(page, "replicas 3")
  const chart = page.getByTestId("run-chart")
  await expect(chart.locator(".run-heading span").last()).toBeInViewport({ ratio: 1 })
  await page.setViewportSize({ width: 1366, height: 700 })
  const opening = context.waitForEvent("page")
  await button(page, "Open in sandbox").click()
  const sandbox = await opening
  await page.close()
  await expect(sandbox.getByText("shared-copy-1.yaml").first()).toBeVisible({ timeout: timeout(90) })
  await savePicture(sandbox, "shared-manifest")
  await expect(sandbox.getByTestId("editor-field")).toHaveValue(web.replace("{{ copies }}", "3"))
})

test("the builder runs a pasted experiment, and offers files if it is too large for a link @slow", async ({ page }) => {
  await page.goto("/?page=builder&topic=figure")
  await page.getByTestId("editor-field").fill(crash)
  await page.getByRole("button", { name: "web.yaml", exact: true }).click()
  await page.getByTestId("editor-field").fill(web)
  await expectFinding(page, "requests fail with replicas 3")
  await openTab(page, "Share")
  await expect(page.getByTestId("share-link")).toHaveValue(/#scenario1\./)
  const noise = createHash("shake256", { outputLength: 13_000 }).digest("base64")
  await page.getByTestId("editor-field").fill(`${crash.replace("max: 6", "max: 201")}# ${noise}`)
  await expect(page.getByTestId("share-refused")).toContainText("Send a file instead")
  await page.getByTestId("save-figure").click()
  await expect(page.getByTestId("share-file-warning")).toContainText("201 combinations")
  const download = page.waitForEvent("download")
  await button(page, "Save its YAML").click()
  const buffer = readFileSync(await (await download).path())
  await page.getByTestId("editor-field").fill(crash)
  await page.locator("#builder-files").setInputFiles({ name: "a.zip", mimeType: "application/zip", buffer })
  await expect(page.getByTestId("share-refused")).toContainText("Send a file instead")
})

test("the editor's experiment keeps its values, and its text stays text, in a link, in HTML and in a file @slow", async ({
  page,
  browser,
}, info) => {
  const text = '"></script><!--<b id=x>{{ $&'
  const edited = crash
    .replace("min: 1, max: 6", "min: 2, max: 3")
    .replaceAll(/A node crashes|replicas/g, () => `'${text}'`)
  await runInEditor(page, edited)
  await page.getByTestId("experiment").getByRole("slider", { name: text }).fill("2")
  await expectFinding(page, `${text} 2`)
  const finding = await page.getByTestId("finding").innerText()
  await openShare(page)
  const link = await page.getByTestId("share-link").inputValue()
  const html = await page.getByTestId("share-html-link").inputValue()
  await expectAccessible(page)
  const download = page.waitForEvent("download", { timeout: timeout(60) })
  await page.getByTestId("save-figure").click()
  await (await download).saveAs(info.outputPath("figure.html"))
  await page.close()

  const other = await browser.newPage()
  await other.goto(link)
  await expectFinding(other, finding)
  await other.reload()
  await expectFinding(other, finding)
  await expectFinding(await openPost(other, html), finding)
  await expect(other.locator("orrery-cluster")).toHaveAttribute("title", text)
  await other.goto(pathToFileURL(info.outputPath("figure.html")).href)
  await expectFinding(other, finding)
  await expect(other.getByRole("heading")).toHaveText(text)
  await other.close()
})

test("Edit a copy opens a figure with stored runs in the builder @slow", async ({ page, context }) => {
  await page.goto("/rollout/index.html")
  const element = page.locator('orrery-cluster[experiment="period.yaml"]')
  await element.scrollIntoViewIfNeeded()
  const figure = element.frameLocator("iframe")
  const opening = context.waitForEvent("page")
  await button(figure, "Edit a copy").click()
  const builder = await opening
  await expectFinding(builder, await figure.getByTestId("finding").innerText())
  await expect(field(builder, "First value")).toHaveValue("10")
  await expect(builder).toHaveURL(/\?page=builder&topic=figure$/)
})

test("an embed opens the link of a scenario, a lesson or an example, and reports a damaged one @slow", async ({
  page,
  baseURL,
}) => {
  const drill = crash.replace(/ {2}manifests:[^]*/, '  goals: [{name: up, title: Repair it, expect: "false"}]\n')
  await page.goto(`/${scenarioLink(drill)}`)
  await page.getByTestId("play-scenario").click()
  await openShare(page)
  await expect(page.getByTestId("share-link")).toHaveValue(/#scenario1\./)
  const link = await page.getByTestId("share-link").inputValue()
  for (const [address, text] of [
    [link, "Repair it"],
    [link.slice(0, -20), "damaged or incomplete"],
    ["/?lesson=rbac", "RBAC and ServiceAccounts"],
    ["/?example=probes&apply", "probed"],
    ["/?example=none", "There is no example named none"],
  ] as const) {
    const frame = await openPost(page, embed(new URL(address, baseURL)))
    await expect(frame.locator("#root")).toContainText(text, { timeout: timeout(30) })
    await expect(page.locator("iframe")).toHaveClass("on")
  }
  const hosted = new URL("/hosted/drill.yaml", baseURL).href
  await page.route(hosted, (route) => route.fulfill({ body: drill, headers: { "access-control-allow-origin": "*" } }))
  await page.route("**/post.html", (route) =>
    route.fulfill({
      contentType: "text/html",
      body: embed(new URL(`/?scenario=${encodeURIComponent(hosted)}`, baseURL)),
    }),
  )
  await page.goto("/post.html")
  await expect(page.frameLocator("iframe").locator("#root")).toContainText("Repair it", { timeout: timeout(30) })
})

test("a report is shown before it goes to the site's address, and does not name a drill's cause @slow", async ({
  page,
  context,
  baseURL,
}) => {
  const { url } = await serve(withReportUrl(readSite(testSiteDirectory), `${baseURL}/licenses.html?body={body}`))
  await page.goto(`${url}?lesson=rbac`)
  await page.getByTestId("step-menu").click()
  await page.getByRole("menuitem", { name: "Report a problem" }).click()
  await page.getByLabel("What went wrong").fill("A & B")
  const report = page.getByTestId("report-text")
  await expect(report).toHaveValue(/^A & B\n\nRBAC.*Step 1 of.*\n.*lesson=rbac\nOrrery \d.*\nReplay: .*#orrery2\./, {
    timeout: timeout(30),
  })
  await expectAccessible(page)
  const opening = context.waitForEvent("page")
  await page.getByTestId("report-open").click()
  expect(new URL((await opening).url()).searchParams.get("body")).toBe(await report.inputValue())

  await page.goto("/?scenario=no-scheduler")
  await page.getByTestId("play-scenario").click()
  await clickControl(page, "menu-report")
  await page.getByLabel("Include a replay link").uncheck()
  await expect(report).toHaveValue(/scenario=drill-/)
  await expect(report).not.toHaveValue(/scheduler|Replay/i)
})

test("an assigned lesson offers no search, no replay by default and no copy of its unsolved figure @slow", async ({
  page,
}) => {
  const { url } = await serve(
    previewSite(readSite(testSiteDirectory), "e2e/inputs/experiment-grade/course", () => {})(),
  )
  await page.goto(`${url}?lesson=wait`)
  await expect(button(page, "Open in sandbox")).toBeVisible({ timeout: timeout(30) })
  await expect(button(page, "Edit a copy")).toBeHidden()
  await clickControl(page, "menu-report")
  await expect(page.getByLabel("Include a replay link")).not.toBeChecked()
  await page.keyboard.press("Escape")
  await page.keyboard.press("Control+k")
  await page.getByTestId("palette-query").fill("CrashLoopBackOff")
  await expect(page.getByTestId("palette").getByRole("status")).toHaveCount(0)
})

test("a report about the editor's figure has a link to that figure @slow", async ({ page }) => {
  await runInEditor(page, crash)
  await expectFinding(page, "replicas 3")
  await clickControl(page, "menu-report")
  const report = page.getByTestId("report-text")
  await expect(report).toHaveValue(/Open the figure: /)
  const [, link = ""] = /Open the figure: (\S+)/.exec(await report.inputValue()) ?? []
  await page.goto("about:blank")
  await page.goto(link)
  await expectFinding(page, "replicas 3")
})

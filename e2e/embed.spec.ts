import { readFileSync } from "node:fs"
import { expect, test } from "@playwright/test"
import { examplesIn } from "../src/dev/testing/guide.ts"
import { EngineDriver, skipSlowMotion } from "./support/engine-driver.ts"
import { defaultScript, frameOf, openDocumentation, podsIn } from "./support/host-page.ts"
import { diagramItem } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"
import { timeout } from "./support/timeout.ts"
import { readPage } from "../src/tooling/manual/sources.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))

test("a page on another origin with a strict CSP embeds and controls two clusters, one of them sandboxed @slow", async ({
  page,
  baseURL,
}) => {
  const orrery = baseURL ?? ""
  const errors: string[] = []
  const requestedOrigins = new Set<string>()
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()))
  page.on("pageerror", ({ message }) => errors.push(message))
  page.on(
    "request",
    (request) => request.url().startsWith("http") && requestedOrigins.add(new URL(request.url()).origin),
  )
  const server = await openDocumentation(
    page,
    orrery,
    `<script src="${orrery}/embed.js"></script><orrery-cluster id="closed" seed="7" load="eager" manifest="web.yaml" sandbox></orrery-cluster><script src="page.js"></script>`,
  )
  const [open, closed] = [await frameOf(page, "open"), await frameOf(page, "closed")]
  expect(await closed.evaluate(() => origin)).toBe("null")
  // Pod names are the same for every reader, so documentation can quote them.
  expect(await podsIn(open)).toHaveLength(3)
  expect(await podsIn(closed)).toEqual(await podsIn(open))
  await page.locator("#closed").evaluate((cluster: HTMLElementTagNameMap["orrery-cluster"]) => {
    cluster.setAttribute("theme", "dark")
    cluster.seek(42)
  })
  await expect(closed.getByTestId("elapsed")).toHaveAttribute("title", "12:00:42.000000")
  await expect(closed.locator("html")).toHaveAttribute("data-theme", "dark")
  // Calls run in order, and reset() discards the effects of earlier ones.
  await page.locator("#closed").evaluate((cluster: HTMLElementTagNameMap["orrery-cluster"]) => {
    const pod = (name: string): string =>
      `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: web, image: nginx}]}}`
    for (const name of ["old-1", "old-2"]) void cluster.apply(pod(name))
    cluster.reset()
    void cluster.apply(pod("web-more"))
    cluster.seek(200)
  })
  await expect(closed.getByTestId("elapsed")).toHaveAttribute("title", "12:03:20.000000")
  await expect(closed.getByRole("button", { name: /web-more/ }).first()).toBeAttached()
  await expect(closed.getByRole("button", { name: /old-\d/ })).toHaveCount(0)
  expect([...requestedOrigins].toSorted()).toEqual([new URL(page.url()).origin, orrery].toSorted())
  expect(await page.context().cookies()).toEqual([])
  expect(errors).toEqual([])
  server.close()
})

test("an embed whose engine fails to load says so, and restarts from its button or from reset() @slow", async ({
  page,
  baseURL,
}) => {
  await page.route(/engine/, (route) => route.abort())
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<script src="${baseURL}/embed.js"></script><orrery-cluster id="closed" load="eager" sandbox></orrery-cluster><script src="page.js"></script>`,
  )
  for (const id of ["open", "closed"])
    await expect(page.locator(`#${id} iframe.on`).contentFrame().getByTestId("restart")).toBeVisible()
  await page.unroute(/engine/)
  await page.locator("#open iframe").contentFrame().getByTestId("restart").click()
  await page.locator("#closed").evaluate((cluster: HTMLElementTagNameMap["orrery-cluster"]) => cluster.reset())
  await expect(page.locator("#open")).toHaveAttribute("data-ready", "seed 7")
  await expect(page.locator("#closed")).toHaveAttribute("data-ready", "seed 1")
  server.close()
})

test("an embed blocked by the CSP names the directive to allow, and links to the cluster in a new tab @long", async ({
  page,
  context,
  baseURL,
}) => {
  const body = `<script src="${baseURL}/embed.js"></script><orrery-cluster id="closed" load="eager"></orrery-cluster><script src="page.js"></script>`
  const server = await openDocumentation(page, baseURL ?? "", body, defaultScript, {}, "'none'")
  await expect(page.locator("#closed")).toContainText(`Its author must allow: frame-src ${baseURL}`)
  const [tab] = await Promise.all([context.waitForEvent("page"), page.locator("#open a").click()])
  expect(await podsIn(tab.mainFrame())).toHaveLength(3)
  await tab.close()
  server.close()
})

test("a page that cannot load embed-page.js keeps its cluster @long", async ({ page, baseURL }) => {
  await page.route(/embed-page\.js/, (route) => route.abort())
  const body = `<script src="${baseURL}/embed.js"></script><orrery-cluster id="plain" run></orrery-cluster>`
  const reported = page.waitForEvent("console", (message) => message.text().includes("embed-page.js did not load"))
  const server = await openDocumentation(page, baseURL ?? "", body)
  await reported
  await page.getByRole("button", { name: "Start the cluster" }).click()
  await expect(page.locator("#plain iframe.on").contentFrame().getByTestId("help")).toBeVisible()
  server.close()
})

test("an embed whose frame does not respond times out @slow", async ({ page, baseURL }) => {
  await page.clock.install()
  await page.route(/frame\.html/, (route) => route.abort())
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<p>Deployments</p><script src="${baseURL}/embed.js"></script><script src="page.js"></script>`,
  )
  await expect(page.locator("#open iframe")).toBeAttached()
  await page.clock.fastForward(60_000)
  await expect(page.locator("#open")).toContainText("frame.html or its script did not load")
  server.close()
})

test("a sandboxed embed, which cannot open links, shows their URL @long", async ({ page, baseURL }) => {
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<script src="${baseURL}/embed.js"></script><orrery-cluster id="closed" seed="7" load="eager" sandbox></orrery-cluster><script src="page.js"></script>`,
  )
  const closed = await frameOf(page, "closed")
  await closed.getByTestId("help").click()
  await closed.getByRole("link", { name: /What is simulated/ }).click()
  await expect(closed.getByTestId("refused")).toContainText(`${baseURL}/manual/simulation.html`)
  server.close()
})

test("the embedding guide's example page reveals its next section when the exercise is passed @slow", async ({
  page,
  baseURL,
}) => {
  const examples = ["embedding", "scenarios"].flatMap((name) => examplesIn(readPage(name)))
  const exampleText = (label: string): string =>
    examples.find(({ language, name }) => label === (name === "" ? language : name))?.text ?? ""
  // With three replicas from the start, the exercise passes without any action.
  const web = exampleText("web.yaml").replace("replicas: 1", "replicas: 3")
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    exampleText("html").replace("https://example.com/orrery", baseURL ?? ""),
    exampleText("page.js"),
    { scenario: exampleText("outage.yaml"), web },
  )
  const exercise = page.locator("#exercise")
  await exercise.getByRole("button").click()
  await exercise.locator("iframe.on").waitFor()
  await expect(page.locator("#next")).toBeHidden()
  await exercise.locator("iframe").contentFrame().getByTestId("decide").click()
  await expect(page.locator("#next")).toBeVisible()
  server.close()
})

test.describe("offline", () => {
  test.use({ serviceWorkers: "allow" })
  test("the page reloads, and its lazily loaded panes work @long", async ({ page, context }) => {
    const cluster = await EngineDriver.open(page)
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null, null, { timeout: timeout(90) })
    await context.setOffline(true)
    await page.reload()
    await expect(diagramItem(page, "node-1")).toHaveAccessibleName(/Node status: Ready/)
    await page.getByTestId("tab-terminal").click()
    await expect(page.locator(".xterm-screen")).toBeVisible()
    const terminal = new Terminal(page, cluster)
    await terminal.focus()
    await terminal.run("kubectl explain pod.spec.nodeName")
    await expect(page.getByTestId("terminal")).toContainText("assign-pod-node")
    await terminal.run("git init notes")
    await terminal.expectText("Initialized empty Git repository")
    await page.getByTestId("lessons").click()
    await page.getByTestId("open-practice").click()
    await page.getByTestId("random-drill").click()
    await expect(page.getByTestId("play-scenario")).toBeVisible()
  })
})

test("an embed whose manifest is missing fires its failed event @slow", async ({ page, baseURL }) => {
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<script src="${baseURL}/embed.js"></script><orrery-cluster manifest="missing.yaml"></orrery-cluster><script src="page.js"></script>`,
    'document.querySelector("orrery-cluster").addEventListener("failed", ({ detail }) => (document.title = detail.message))',
  )
  await page.getByRole("button", { name: "Start the cluster" }).click()
  await expect(page).toHaveTitle("missing.yaml: 404")
  await expect(page.getByRole("status")).toContainText("missing.yaml: 404")
  server.close()
})

const figureInput = (name: string): string => readFileSync(`e2e/inputs/figure/${name}`, "utf8")

test("a figure runs a scenario without goals, and Reset restores its form controls @slow", async ({
  page,
  baseURL,
}) => {
  const body = `<script src="${baseURL}/embed.js"></script>
    <orrery-cluster bare load="eager" scenario="outage.yaml">
      <input type="range" min="1" max="6" value="3"><input type="checkbox" checked>
      <select><option>a</option><option>b</option></select><button data-reset>Reset</button>
    </orrery-cluster>`
  const files = { scenario: figureInput("no-goal.yaml"), web: figureInput("web.yaml") }
  const server = await openDocumentation(page, baseURL ?? "", body, "", files)
  const figure = page.locator("orrery-cluster")
  for (const reset of [
    (): Promise<void> => page.getByRole("button", { name: "Reset" }).click(),
    (): Promise<void> => figure.evaluate((cluster: HTMLElementTagNameMap["orrery-cluster"]) => cluster.reset()),
  ]) {
    await expect(figure.frameLocator("iframe").locator('[data-card^="pods/default/"]')).toHaveCount(3)
    await page.getByRole("slider").fill("6")
    await page.getByRole("checkbox").uncheck()
    await page.getByRole("combobox").selectOption("b")
    await reset()
    await expect(page.getByRole("slider")).toHaveValue("3")
    await expect(page.getByRole("checkbox")).toBeChecked()
    await expect(page.getByRole("combobox")).toHaveValue("a")
  }
  server.close()
})

for (const layout of ["bare", 'panes="none"'])
  test(`an embed with ${layout} lists the errors of an invalid scenario @slow`, async ({ page, baseURL }) => {
    const body = `<script src="${baseURL}/embed.js"></script><orrery-cluster ${layout} load="eager" scenario="outage.yaml"></orrery-cluster>`
    const scenario = figureInput("no-goal.yaml").replace("rps: 5", "rps: many")
    const server = await openDocumentation(page, baseURL ?? "", body, "", { scenario })
    const errors = page.frameLocator("orrery-cluster iframe").getByTestId("scenario-failure")
    await expect(errors).toContainText("outage.yaml:7: spec.traffic[0].rps")
    await expect(errors).toBeInViewport()
    server.close()
  })

import { readFileSync } from "node:fs"
import { expect, test, type FrameLocator, type Page } from "@playwright/test"
import { dataScript } from "../src/tooling/site/data-script.ts"
import { readPreview, writePreview } from "../src/world/experiments/preview.ts"
import { openDocumentation } from "./support/host-page.ts"
import { expectAccessible, expectNoHorizontalOverflow, holdRequests } from "./support/page.ts"

const essayFile = (name: string) => readFileSync(`public/rollout/${name}`, "utf8")
const embed = (attributes = "") =>
  `<orrery-cluster experiment="period.yaml" preview="period.json" ${attributes}></orrery-cluster>`
const sliderOf = (figure: FrameLocator) => figure.getByRole("slider", { name: "periodSeconds" })
const expectStatus = (figure: FrameLocator, status: string) =>
  expect(figure.getByTestId("experiment")).toHaveAttribute("data-status", status)

async function failedIn(figure: FrameLocator) {
  await expectStatus(figure, "done")
  return Number(/^\d+/.exec(await figure.getByTestId("finding").innerText())?.[0] ?? 0)
}

/** Collects the console's warnings, and the requests for the engine, a snapshot or the page's code. */
function watch(page: Page) {
  const seen = { warnings: [] as string[], heavy: [] as string[] }
  page.on("console", (message) => message.text().startsWith("Orrery:") && seen.warnings.push(message.text()))
  page.on("request", (request) => {
    if (/\/(assets\/(?!experiment-frame)|boot\/|frame\.html|sandboxed)/.test(request.url()))
      seen.heavy.push(request.url())
  })
  return seen
}

/** Opens a page in the essay's folder, in which `files` replace or add to the essay's own. */
async function openFigure(page: Page, html: string, files: Readonly<Record<string, string>> = {}) {
  for (const [name, body] of Object.entries(files))
    await page.route(`**/rollout/${name}`, (route) => route.fulfill({ body }))
  const body = `<!doctype html><meta charset="utf-8"><script src="/embed.js"></script>${html}`
  await page.route("**/rollout/test.html", (route) => route.fulfill({ contentType: "text/html", body }))
  await page.goto("/rollout/test.html", { waitUntil: "domcontentloaded" })
  return page.locator("orrery-cluster").first().frameLocator("iframe")
}

test("a reader of the guide's figure shortens the period, and needs the engine only to open that run @slow", async ({
  page,
  context,
}) => {
  const [, html = ""] = /```html\n([^`]*)```/.exec(readFileSync("docs/authoring/experiments.md", "utf8")) ?? []
  const seen = watch(page)
  const figure = await openFigure(page, html.replace("/orrery/", "/").replaceAll("/figures/", ""))
  const before = await failedIn(figure)
  await sliderOf(figure).fill("2")
  await expect(figure.getByTestId("result-point")).toHaveCount(15)
  await expect(figure.getByTestId("setting-line")).toContainText("periodSeconds: 2")
  const after = await failedIn(figure)
  expect(after).toBeLessThan(before / 3)
  expect(seen).toEqual({ warnings: [], heavy: [] })

  const opening = context.waitForEvent("page")
  await figure.getByRole("button", { name: "Open in sandbox" }).click()
  const sandbox = await opening
  const view = sandbox.getByTestId("history-view")
  await expect(sandbox.getByText("Replaying the recording")).toBeHidden()
  await expect(view.getByTestId("failed-requests")).toHaveAttribute("data-count", String(after))
  await expect(view.getByTestId("history-playhead")).toBeHidden()
  await view.locator('[data-state="Ready"]').first().click()
  await expect(view.getByTestId("history-playhead")).toBeAttached()
  await expect(view.locator('[data-mark="readiness"]')).toHaveCount(3)
  await view.locator('[data-mark="readiness"]').last().click()
  await expect(sandbox.getByText(/reached its failure threshold/).first()).toBeVisible()
  await expectAccessible(sandbox)
  await sandbox.getByTestId("view-cluster").click()
  await expect(sandbox.getByTestId("history-strip")).toContainText(`${after} requests failed`)

  await figure.getByRole("button", { name: "Reset" }).click()
  await expect(figure.getByRole("slider", { name: "periodSeconds" })).toHaveValue("10")
})

for (const width of [375, 1366])
  test(`at ${width} pixels, the essay's figures load ahead, keep their height and need no engine @slow`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 700 })
    const seen = watch(page)
    await page.goto("/rollout/")
    for (const element of await page.locator("orrery-cluster").all()) {
      await element.evaluate((node) => scrollBy(0, node.getBoundingClientRect().top - innerHeight - 100))
      await expect(element.locator("iframe.on")).toBeAttached()
      const height = await element.evaluate((node) => node.clientHeight)
      const figure = element.frameLocator("iframe")
      await element.scrollIntoViewIfNeeded()
      for (const control of await figure.locator("input[type=range], input:checked").all()) {
        await control.press("ArrowRight")
        await expectStatus(figure, "done")
        await expect(figure.getByTestId("run-chart")).toBeVisible()
        await expect(figure.getByTestId("experiment")).toHaveJSProperty("offsetHeight", height)
      }
    }
    await expectNoHorizontalOverflow(page)
    await expectAccessible(page)
    expect(seen).toEqual({ warnings: [], heavy: [] })
  })

test("the goals of the essay's last figure can be met @slow", async ({ page }) => {
  const figure = await openFigure(page, embed().replaceAll("period", "release"))
  for (const [name, value] of Object.entries({ maxSurge: "3", maxUnavailable: "0", "preStop sleep": "3" }))
    await figure.getByRole("slider", { name }).fill(value)
  await expect(figure.locator('[data-met="true"]')).toHaveCount(2)
})

test("only with persist, a reload keeps the chosen values until reset() @slow", async ({ page }) => {
  const plain = await openFigure(page, embed() + embed("persist"))
  const element = page.locator("[persist]")
  const kept = element.frameLocator("iframe")
  const stored = () => page.evaluate(() => Object.values(sessionStorage).join())
  await sliderOf(plain).fill("3")
  expect(await stored()).toBe("")
  await sliderOf(kept).fill("4")
  await expect.poll(stored).toContain('"period":4')
  await page.reload()
  await expect(sliderOf(kept)).toHaveValue("4")
  await expect(sliderOf(plain)).toHaveValue("10")
  await element.evaluate((node: HTMLElement & { reset(): void }) => node.reset())
  await expect.poll(stored).toContain('"period":10')
})

for (const [name, attributes] of Object.entries({
  "in a parent folder": 'experiment="source/period.yaml" preview="../period.json"',
  "of an inline experiment": `experiment="${essayFile("period.yaml").replaceAll('"', "&quot;")}" preview="period.json"`,
  "in a sandboxed frame": 'experiment="period.yaml" preview="period.json" sandbox',
}))
  test(`a preview ${name} is used @slow`, async ({ page }) => {
    const seen = watch(page)
    const figure = await openFigure(page, `<orrery-cluster ${attributes}></orrery-cluster>`, {
      "source/period.yaml": essayFile("period.yaml"),
    })
    await sliderOf(figure).fill("2")
    await expectStatus(figure, "done")
    expect(seen).toEqual({ warnings: [], heavy: [] })
  })

test("the choice 1.30 keeps its digits on its button, and in its run @slow", async ({ page }) => {
  const files = ["tag.yaml", "tag-app.yaml"].map((name) => [
    name,
    readFileSync(`e2e/inputs/experiments/${name}`, "utf8"),
  ])
  const figure = await openFigure(
    page,
    '<orrery-cluster experiment="tag.yaml"></orrery-cluster>',
    Object.fromEntries(files),
  )
  await figure.getByText("1.30", { exact: true }).first().click()
  await expect(figure.getByTestId("finding")).toContainText("nginx:1.30")
})

test("a figure follows lang and theme @slow", async ({ page }) => {
  await page.route("**/experiment.html", async (route) => {
    const html = await (await route.fetch()).text()
    await route.fulfill({
      contentType: "text/html",
      body: html.replace("<html ", '<html data-message-languages="es" '),
    })
  })
  const body = dataScript({ language: "es", course: {}, interface: { "experiment>reset": "Reiniciar" } })
  await page.route("**/messages/es.js", (route) => route.fulfill({ contentType: "text/javascript", body }))
  const figure = await openFigure(page, embed('lang="es"'))
  await expect(figure.getByRole("button", { name: "Reiniciar" })).toBeVisible()
  await page.locator("orrery-cluster").evaluate((node) => node.setAttribute("theme", "dark"))
  await expect(figure.locator("html")).toHaveCSS("color-scheme", "dark")
})

test("a preview of another text is ignored @slow", async ({ page }) => {
  const { warnings } = watch(page)
  const figure = await openFigure(page, embed(), {
    "period.yaml": essayFile("period.yaml").replace("value: 10", "value: 5"),
  })
  expect(await sliderOf(figure).inputValue()).toBe("5")
  await expectStatus(figure, "done")
  expect(warnings.join()).toMatch(/period.yaml has changed.*orrery experiment preview period.yaml --out period.json/)
})

const released = ["period.yaml", "period-app.yaml", "period.json"].map(
  (name) => [name, readFileSync(`e2e/compat/03a42e12/pages/${name}`, "utf8")] as const,
)
for (const [name, files, warning] of [
  ["another manifest", { "period-app.yaml": `${essayFile("period-app.yaml")}# edited` }, "period-app.yaml has changed"],
  ["0.4.0", Object.fromEntries(released), "from an earlier version"],
] as const)
  test(`a preview of ${name} is shown until the engine replaces it @slow`, async ({ page }) => {
    const { warnings } = watch(page)
    const release = await holdRequests(page, /engine\.worker/)
    const figure = await openFigure(page, embed(), files)
    await expectStatus(figure, "preview")
    await expect(figure.getByTestId("run-chart")).toBeVisible()
    release()
    await expectStatus(figure, "done")
    expect(warnings.join()).toContain(warning)
  })

test("the figures of a page share one engine for a value that their preview lacks @slow", async ({ page }) => {
  const preview = readPreview(essayFile("period.json"))
  if (!preview) throw new Error("period.json is not a preview")
  const missing = preview.runs.find(({ values }) => values["period"] === 2)
  const runs = preview.runs.filter((run) => run !== missing)
  const release = await holdRequests(page, /engine\.worker/)
  const figure = await openFigure(page, embed() + embed('id="second"'), {
    "period.json": writePreview({ ...preview, runs }),
  })
  await sliderOf(figure).fill("2")
  await expect(figure.getByTestId("finding")).toContainText("Loading the simulator")
  release()
  expect(await failedIn(figure)).toBe(missing?.results[0]?.value)
  const second = page.frameLocator("#second iframe")
  await sliderOf(second).fill("3")
  await expect(second.getByTestId("result-point")).toHaveCount(15)
  expect(page.workers()).toHaveLength(1)
})

test("frame.html shows an experiment without the element @long", async ({ page, baseURL }) => {
  const manifest = JSON.stringify({ name: "app.yaml", text: essayFile("period-app.yaml") })
  const experiment = essayFile("period.yaml").replace("period-app.yaml", () => manifest)
  await openFigure(
    page,
    `<iframe src="/frame.html#${new URLSearchParams({ host: baseURL ?? "", experiment, persist: "" })}"></iframe>`,
  )
  expect(await failedIn(page.frameLocator("iframe"))).toBeGreaterThan(0)
})

test("an experiment runs in a sandboxed frame on another origin, and an invalid one shows its error @long", async ({
  page,
  baseURL,
}) => {
  const scenario = essayFile("period.yaml").replace("period-app", "web")
  const body = `<script src="${baseURL}/embed.js"></script>
    <orrery-cluster id="valid" sandbox experiment="outage.yaml"></orrery-cluster>
    <orrery-cluster id="invalid" experiment="${scenario.replace("60s", "soon")}"></orrery-cluster>`
  const server = await openDocumentation(page, baseURL ?? "", body, "", { scenario, web: essayFile("period-app.yaml") })
  expect(await failedIn(page.frameLocator("#valid iframe"))).toBeGreaterThan(0)
  await expect(page.frameLocator("#invalid iframe").getByRole("alert")).toContainText("spec.experiment.duration")
  server.close()
})

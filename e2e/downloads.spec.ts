// What the page downloads, and when.
import { globSync, readdirSync, readFileSync } from "node:fs"
import type { Page } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { chunkContaining, elapsedSeconds } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

const onDemand = /monaco|yaml\.worker|kubernetes-schema|openapi-schemas|quickjs|engine-part|terminal-view|overview/

function recordRequests(page: Page): readonly string[] {
  const urls: string[] = []
  page.context().on("request", (request) => urls.push(request.url()))
  return urls
}

test.describe("a first visit @slow", () => {
  test.use({ storageState: { cookies: [], origins: [] } })

  test("needs at most 40 requests, and none for rarely used code", async ({ page }) => {
    // Later requests are held back, so prefetching cannot add to the count, and a lesson that needed them would hang.
    const urls = recordRequests(page)
    let count = 0
    await page.route("**", (route) => (++count <= 40 ? route.continue() : undefined))
    await page.goto("/")
    await expect(page.getByTestId("lesson-action")).toBeVisible()
    await expect(page.getByTestId("suggested-action")).toBeVisible()
    expect(urls.filter((url) => onDemand.test(url))).toEqual([])
  })

  test("needs no part of the engine to delete a Pod and replace it", async ({ page }) => {
    await page.context().route("**/engine-part-*", (route) => route.abort())
    await page.goto("/")
    await page.getByTestId("lesson-action").click()
    await expect(page.getByText("The shop is still up.").first()).toBeVisible({ timeout: 60_000 })
  })
})

test("the OpenAPI schemas are downloaded when a command first needs them @slow", async ({ page }) => {
  const urls = recordRequests(page)
  const downloads = (): number => urls.filter((url) => url.includes("openapi-schemas")).length
  const terminal = await new Terminal(page, await EngineDriver.open(page)).open()
  await terminal.run("kubectl create deployment web --image=nginx -o yaml --dry-run=client | kubectl apply -f -")
  expect(downloads()).toBe(0)
  await terminal.run("kubectl explain pod.spec.nodeName")
  await expect(page.getByTestId("terminal")).toContainText("assign-pod-node")
  expect(downloads()).toBe(1)
})

test("everyday commands run although no part of the engine can be downloaded @slow", async ({ page }) => {
  await page.context().route("**/engine-part-*", (route) => route.abort())
  const terminal = await new Terminal(page, await EngineDriver.open(page)).open()
  await terminal.run("kubectl create deployment web --image=nginx -o yaml --dry-run=client | kubectl apply -f -")
  await terminal.run("kubectl get pdos")
  await terminal.run("kubectl rollout status deployment web")
  await terminal.expectText("successfully rolled out")
  await expect(page.getByTestId("failure")).toBeHidden()
})

test("the code of optional tools and add-ons is not in the engine's own file @slow", () => {
  const engine = readFileSync(globSync("e2e/output/site/assets/engine.worker-*.js").join())
  for (const text of [
    "Automatic merge failed",
    "successfully synced",
    "many-to-many matching",
    "__meta_kubernetes",
    "regexQuoteMeta",
    "has initialized successfully",
    "invalid nested repetition operator",
  ]) {
    expect(chunkContaining(text)).toContain("engine-part")
    expect(engine.includes(text), text).toBe(false)
  }
})

test("a part of the engine that cannot be downloaded is reported, and the command runs after a retry @slow", async ({
  page,
}) => {
  const cluster = await EngineDriver.open(page)
  await page.context().route("**/engine-part-*", (route) => route.abort())
  await cluster.send({ type: "run", run: "init", line: "git init notes", follow: false })
  await cluster.send({ type: "pace", playing: true, speed: 1 })
  await expect(page.getByTestId("failure")).toContainText("A part of the simulator could not be downloaded")
  await page.context().unrouteAll()
  await page.getByRole("button", { name: "Try again" }).click()
  await expect(page.getByTestId("failure")).toBeHidden()
  await expect.poll(() => elapsedSeconds(page)).toBeGreaterThan(61)
  const terminal = await new Terminal(page, cluster).open()
  await terminal.run("cd notes; git status")
  await terminal.expectText("No commits yet")
})

test("a saved cluster is kept if a part of the engine cannot be downloaded when it opens @long", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await cluster.boot({ repositories: [{ name: "notes", files: { "a.txt": "a" }, clone: true }] })
  const terminal = await new Terminal(page, cluster).open()
  await terminal.run("kubectl run kept --image=nginx")
  await cluster.waitForFrames(14)
  await page.context().route("**/engine-part-*", (route) => route.abort())
  await page.reload()
  await expect(page.getByTestId("failure")).toContainText("could not be downloaded")
  await page.context().unrouteAll()
  await page.getByRole("button", { name: "Try again" }).click()
  await expect(page.getByTestId("card-pods/default/kept")).toBeVisible()
})

test("an incident that lacks a download says only that @long", async ({ page, context }) => {
  await context.route("**/engine-part-*", (route) => route.abort())
  await page.goto("/?scenario=incident-b1-7")
  await expect(page.getByTestId("course-error")).toContainText("could not be downloaded")
  await expect(page.getByRole("alert")).toHaveCount(1)
  await context.route("**/engine.worker-*", (route) => route.abort())
  await page.goto("/?scenario=incident-b1-7")
  await expect(page.getByTestId("failure")).toContainText("failed to load")
  await expect(page.getByTestId("scenario-pane")).not.toContainText("Starting")
})

test("without a service worker, commands still run after the connection is lost @slow", async ({ page, context }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, "serviceWorker"))
  const missing = new Set(readdirSync("e2e/output/site/assets").filter((name) => name.startsWith("engine-part")))
  context.on("requestfinished", (request) => {
    if (request.resourceType() !== "fetch") missing.delete(request.url().replace(/.*\//, ""))
  })
  await page.goto("/?sandbox")
  const terminal = await new Terminal(page).open()
  await expect.poll(() => [...missing]).toEqual([])
  await context.route("**/engine-part-*", (route) => route.abort())
  await terminal.submit("kubectl describe node node-1 | grep -E '^Name:'")
  await terminal.expectText(/Name: +node-1/)
})

import { readFile } from "node:fs/promises"
import type { Page } from "@playwright/test"
import { strFromU8, unzipSync } from "fflate"
import { decode } from "modern-gif"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { addMoment, chooseFromLectureMenu } from "./support/lecture.ts"
import { openShare, shareLink } from "./support/page.ts"

const notes = "Wait for an answer from the back row"

/** Two moments, with a prediction between them. */
async function recordLecture(cluster: EngineDriver): Promise<void> {
  const { page } = cluster
  await cluster.run("kubectl create deployment web --image=nginx:1.27", 5)
  await addMoment(page, "One replica", async (dialog) => {
    await dialog.getByLabel("Notes").fill(notes)
    await dialog.getByLabel("Ask for a prediction").check()
    await dialog.getByLabel("Question").fill("How many Pods after scaling?")
    await dialog.getByLabel("Choice A", { exact: true }).fill("One")
    await dialog.getByLabel("Choice B", { exact: true }).fill("Two")
    await dialog.getByLabel("B is the answer").check()
  })
  await cluster.run("kubectl scale deployment web --replicas=2", 5)
  await page.getByTestId("view-application").click()
  await addMoment(page, "Two replicas")
}

const pods = (page: Page) => page.locator("[data-card^='pods/default/web']")

async function downloaded(page: Page, start: () => Promise<void>): Promise<Buffer<ArrayBuffer>> {
  const [download] = await Promise.all([page.waitForEvent("download", { timeout: 0 }), start()])
  return readFile(await download.path())
}

test("a clicker steps through the moments, each with its commands @slow", async ({ page, cluster }) => {
  await addMoment(page, "Before")
  await cluster.run("kubectl create namespace shop", 1)
  await addMoment(page, "After")
  await chooseFromLectureMenu(page, "start-lecture")
  const terminal = page.getByTestId("lecture-terminal")
  await expect(terminal).toContainText("namespace/shop created")
  await page.keyboard.press("PageUp")
  await expect(page.getByTestId("lecture-title")).toHaveText("Before")
  await expect(terminal).not.toContainText("shop")
})

test("a lecture survives a reload, asks and reveals, and returns from a detour @long", async ({ page, cluster }) => {
  await recordLecture(cluster)
  await expect(page.getByTestId("moment-flag")).toHaveCount(2)
  await shareLink(page)
  await cluster.reload()
  await chooseFromLectureMenu(page, "start-lecture")
  const [title, terminal] = [page.getByTestId("lecture-title"), page.getByTestId("lecture-terminal")]
  await expect(title).toHaveText("Two replicas")
  await page.keyboard.press("Home")
  await expect(title).toHaveText("One replica")
  await expect(terminal).toContainText("deployment.apps/web created")
  await expect(terminal).not.toContainText("scale")
  await expect(page.getByTestId("diagram-view")).toHaveAttribute("data-view", "cluster")
  await expect(page.getByText(notes)).toHaveCount(0)

  await terminal.click()
  await page.keyboard.type("kubectl delete deployment web\n")
  await expect(pods(page)).toHaveCount(0)
  await expect(page.getByTestId("lecture-return")).toBeVisible()
  await page.keyboard.press("PageDown")
  await expect(pods(page)).toHaveCount(1)
  await expect(terminal).not.toContainText("delete")

  const prediction = page.getByTestId("lecture-prediction")
  await page.keyboard.press("ArrowRight")
  await expect(prediction).toContainText("How many Pods after scaling?")
  await expect(prediction.locator("[data-answer]")).toHaveCount(0)
  await page.keyboard.press("PageDown")
  await expect(prediction.locator("[data-answer]")).toContainText("Two")
  await expect(title).toHaveText("Two replicas")
  await expect(terminal).toContainText("deployment.apps/web scaled")
  await expect(page.getByTestId("diagram-view")).toHaveAttribute("data-view", "application")
  await page.keyboard.press("Escape")
  await expect(page.getByTestId("timeline")).toBeVisible()
})

test("a link carries the moments, and the notes show in the speaker view @long", async ({ page, cluster, browser }) => {
  await recordLecture(cluster)
  const other = await (await browser.newContext()).newPage()
  await EngineDriver.open(other, await shareLink(page))
  await chooseFromLectureMenu(other, "start-lecture")
  await expect(other.getByTestId("lecture-terminal")).toContainText("deployment.apps/web scaled")
  await other.keyboard.press("Home")
  const [speaker] = await Promise.all([other.waitForEvent("popup"), other.keyboard.press("s")])
  await expect(speaker.getByText(notes)).toBeVisible()
  await expect(other.getByText(notes)).toHaveCount(0)
  await speaker.keyboard.press("PageDown")
  await expect(other.getByTestId("lecture-prediction")).toBeVisible()
  await other.keyboard.press("n")
  await expect(other.getByTestId("lecture-notes")).toHaveText(notes)
  await other.context().close()
})

test("moments export as images, and a stretch as a GIF @long", async ({ page, cluster }) => {
  await recordLecture(cluster)
  const files = unzipSync(await downloaded(page, () => chooseFromLectureMenu(page, "export-moments")))
  expect(Object.keys(files)).toEqual([
    "01-one-replica.png",
    "02-one-replica-question.png",
    "03-two-replicas.png",
    "notes.md",
  ])
  const png = Buffer.from(files["03-two-replicas.png"] ?? [])
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1920, 1080])
  expect(strFromU8(files["notes.md"] ?? new Uint8Array())).toContain(notes)

  await chooseFromLectureMenu(page, "export-animation")
  await page.getByLabel("Length").selectOption({ label: "3 seconds" })
  const gif = decode(await downloaded(page, () => page.getByRole("button", { name: "Export", exact: true }).click()))
  expect(gif).toMatchObject({ width: 1280, height: 720, looped: true })
  expect(gif.frames.length).toBeGreaterThan(20)
  await expect(page.getByTestId("timeline")).toBeVisible()
})

test("an example has a short link, and a long link gets a warning @long", async ({ page }) => {
  const cluster = await EngineDriver.open(page, "/?example=probes&apply")
  await cluster.advanceUntil(page.locator("[data-card^='pods/default/']"))
  await shareLink(page)
  await page.getByTestId("share-example").check()
  await expect(page.getByTestId("share-link")).toHaveValue(/\/\?example=probes&apply$/)
  await expect(page.getByTestId("share-long")).toHaveCount(0)
  await page.keyboard.press("Escape")

  const squares = Array.from({ length: 600 }, (_, i) => (i * i * 7919).toString(36))
  await cluster.run(`echo ${squares.join("")}`, 1)
  await shareLink(page)
  await expect(page.getByTestId("share-long")).toContainText("more than 2,000 characters. Send a file instead.")
  await expect(page.getByTestId("share-example")).toHaveCount(0)
})

test("a lesson and a drill are shared by their address @long", async ({ page }) => {
  for (const query of ["?lesson=rbac", "?scenario=no-scheduler"]) {
    await page.goto(`/${query}`)
    await page.getByTestId("step-menu").or(page.getByTestId("play-scenario")).waitFor()
    if (query.includes("scenario")) await page.getByTestId("play-scenario").click()
    await openShare(page)
    await expect(page.getByTestId("share-link")).toHaveValue(page.url())
    expect(page.url()).toMatch(/\?(lesson=rbac|scenario=drill-\w+)$/)
  }
})

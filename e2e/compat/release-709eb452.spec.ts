// The facts of 709eb452/README.md that need a browser.
import { expect, test, type Locator, type Page } from "@playwright/test"
import { readCourse } from "../../src/cli/site/course.ts"
import { withCourse } from "../../src/tooling/site/replace-course.ts"
import { readSite } from "../../src/tooling/site/files.ts"
import { openEditor } from "../support/editor.ts"
import { skipSlowMotion } from "../support/engine-driver.ts"
import { closeServers, serve, under } from "../support/hosting.ts"
import { clickControl } from "../support/page.ts"
import { timeout } from "../support/timeout.ts"
import { openWithStorage } from "./open-with-storage.ts"
import { browserStorage, fixture, fixturePath } from "./release-709eb452.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))
test.afterEach(closeServers)

/** Another engine replays a cluster from its start, here with Argo CD and Prometheus. */
const afterReplay = { timeout: timeout(90) }
const query = 'ALERTS{alertname="TwoReplicas"}'

/** Serves the fixtures, with their course as /autumn/ and the built-in one as /orrery/. */
function serveOrigin(): Promise<string> {
  const build = readSite("e2e/output/site")
  const course = withCourse(build, readCourse(fixturePath("course")))
  const files = new Map([...readSite(fixturePath("")), ...under("orrery", build), ...under("autumn", course)])
  return serve(() => files)
}

async function expectPoints(page: Page): Promise<void> {
  await expect(page.getByTestId("student")).toContainText("Student Å 1")
  await expect(page.getByTestId("syllabus-progress")).toContainText("2 of 6")
  await expect(page.getByTestId("syllabus-total")).toContainText("62.5%")
  const points = { deliver: "1/2", "labs-scale": "1/2", "on-call": "10/10", midterm: "5/10" }
  for (const [id, text] of Object.entries(points))
    await expect(page.getByTestId(`assignment-${id}`)).toContainText(text)
}

async function listClusters(page: Page): Promise<Locator> {
  await clickControl(page, "clusters")
  return page.getByTestId("kept")
}

async function expectAlert(page: Page): Promise<void> {
  await page.getByTestId("firing-alerts").click()
  await expect(page.locator("[data-alert=TwoReplicas]")).toContainText("<b>web</b> has 2")
}

test("browser storage: the course continues in Spanish, with its points, lesson and lab @slow", async ({ page }) => {
  await openWithStorage(page, browserStorage, `${await serveOrigin()}autumn/`)
  await expect(page.getByTestId("syllabus")).toContainText("Kubernetes, otoño")
  await expectPoints(page)
  await page.getByTestId("assignment-deliver").click()
  await expect(page.getByTestId("lesson-text")).toContainText("Aplica el manifiesto")
  await page.getByTestId("lessons").click()
  await page.getByTestId("assignment-labs-scale").click()
  await expect(page.getByTestId("lesson-text")).toContainText("Leave a note")
})

test("browser storage: the course has its clusters, and the incident its unsaved message @long", async ({ page }) => {
  test.slow()
  const site = `${await serveOrigin()}autumn/`
  await openWithStorage(page, browserStorage, site)
  await page.goto(`${site}?sandbox`)
  const clusters = await listClusters(page)
  await expect(clusters).toHaveCount(5)
  await clusters.filter({ hasText: "banking site" }).click()
  await expect(page).toHaveURL(/scenario=/, afterReplay)
  await openEditor(page)
  await page.getByTestId("editor").getByText("COMMIT_EDITMSG-copy-1").click()
  await expect(page.getByTestId("editor")).toContainText("Half a message")
})

test("browser storage: the built-in course has only its own cluster and query @long", async ({ page }) => {
  const site = `${await serveOrigin()}orrery/`
  await openWithStorage(page, browserStorage, site)
  await page.goto(`${site}?sandbox`)
  await expect(page.getByTestId("elapsed")).toContainText("12:06:40", afterReplay)
  await expect(page.locator("html")).toHaveAttribute("lang", "en")
  await expectAlert(page)
  await page.getByTestId("metrics-query").click()
  await expect(page.getByRole("region", { name: "Saved queries" })).toContainText(query)
  await expect(await listClusters(page)).toHaveCount(1)
  expect(await page.evaluate(() => localStorage.getItem("orrery.student"))).toBeNull()
  expect(await page.evaluate(() => localStorage.getItem("orrery.progress.v2") ?? "")).not.toContain("deliver")
})

test("the link shows its alert's summary as text @long", async ({ page }) => {
  await page.goto(`/${fixture("link-gitops.txt").trim()}`)
  await expect(page.getByTestId("elapsed")).toContainText("12:05:50", afterReplay)
  await expectAlert(page)
})

test("a backup restores the name, the points and the total @long", async ({ page }) => {
  const site = `${await serveOrigin()}autumn/`
  await page.goto(`${site}?sandbox`)
  await page.getByTestId("backup-file").setInputFiles(fixturePath("backup.json"))
  await expect(page.getByTestId("keep-notice")).toContainText("Clusters added")
  await page.goto(`${site}?page=course`)
  await expectPoints(page)
})

test("embeds show a translated lesson and their author's query @long", async ({ page }) => {
  await page.goto(`${await serveOrigin()}pages/embeds.html`)
  await page.locator("#lesson").getByRole("button", { name: "Start the cluster" }).click()
  await expect(page.frameLocator("#lesson iframe").getByTestId("lesson-text")).toContainText("¿Ve el servidor")
  await page.locator("#graph").getByRole("button", { name: "Start the cluster" }).click()
  await expect(page.frameLocator("#graph iframe").getByTestId("query")).toHaveValue(query, afterReplay)
})

test("an eager dock opens by itself, and data-run keeps a Run button @long", async ({ page }) => {
  await page.goto(`${await serveOrigin()}pages/dock.html`)
  await expect(page.frameLocator("orrery-cluster iframe").getByTestId("terminal")).toBeVisible()
  const buttons = page.locator("orrery-run button")
  await expect(buttons).toHaveCount(2)
  await buttons.first().click()
  await expect(page.locator("#log")).toContainText(/git init site.*"exitCode":0/)
  await buttons.last().click()
  await expect(page.locator("#log")).toContainText("brew install kubectl")
})

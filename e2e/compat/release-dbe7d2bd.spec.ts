// The facts of dbe7d2bd/README.md that need a browser or a built site.
import { pathToFileURL } from "node:url"
import { expect, test, type FrameLocator, type Locator, type Page } from "@playwright/test"
import { readCourse } from "../../src/cli/site/course.ts"
import { skipSlowMotion } from "../support/engine-driver.ts"
import { closeServers } from "../support/hosting.ts"
import { clickControl, holdRequests } from "../support/page.ts"
import { timeout } from "../support/timeout.ts"
import { expectAddresses, expectHome, serveFixtures, type CourseHome } from "./course-site.ts"
import { openWithStorage } from "./open-with-storage.ts"
import { browserStorage, fixture, fixturePath } from "./release-dbe7d2bd.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))
test.afterEach(closeServers)

const course = readCourse(fixturePath("course"))
const title = "Retries while a Pod is broken: größer & <kleiner>"
const home: CourseHome = {
  student: "Student Ö 2",
  done: "4 of 5",
  total: "88.6%",
  open: { rush: "2/2", pods: "0/3" },
  closed: { port: "7/10", "on-call": "10/10", midterm: "5/10" },
}

const serveOrigin = (): Promise<string> => serveFixtures(fixturePath(""), "spring", course)
const serveSite = async (): Promise<string> => `${await serveOrigin()}spring/`
const triesOf = (figure: Page | FrameLocator): Locator => figure.getByRole("slider", { name: "Tries" })

async function failedIn(figure: Page | FrameLocator): Promise<number> {
  await expect(figure.getByTestId("experiment")).toHaveAttribute("data-status", "done")
  return Number(/^\d+/.exec(await figure.getByTestId("finding").innerText())?.[0])
}

async function expectComparison(page: Page | FrameLocator): Promise<void> {
  const finding = page.getByTestId("run-finding")
  await expect(page.getByTestId("run-figure")).toContainText(/“periodSeconds: 2”.*“main”/)
  await expect(finding).toContainText(/^\d+ requests failed, now \d+/)
  const [first = 0, second = 0] = (await finding.innerText()).match(/\d+/g)?.map(Number) ?? []
  expect(first).toBeGreaterThan(2 * second)
}

async function expectSixClusters(page: Page, site: string): Promise<void> {
  await page.goto(`${site}?sandbox`)
  await clickControl(page, "clusters")
  await expect(page.getByTestId("kept")).toHaveCount(6)
}

test("addresses.txt: each address has its page, and the course has the answers @slow", () => {
  expectAddresses(fixture("addresses.txt"), course)
})

test('the link of a "What if?" opens the comparison of its branches @slow', async ({ page }) => {
  await page.goto(`/${fixture("link-what-if.txt").trim()}`)
  await expectComparison(page)
})

test("a figure's link opens with its values @slow", async ({ page }) => {
  await page.goto(`/${fixture("link-figure.txt").trim()}`)
  await expect(triesOf(page)).toHaveValue("3")
  await expect(page.getByRole("radio", { name: "Two" })).toBeChecked()
  const failed = await failedIn(page)
  await expect(page.locator('[data-met="false"]')).toHaveCount(1)
  await triesOf(page).fill("1")
  await expect.poll(() => failedIn(page)).toBeGreaterThan(failed)
})

test("the student continues with their points, lessons, review and clusters @slow", async ({ page }) => {
  const site = await serveSite()
  const { recaps } = JSON.parse(browserStorage.localStorage["orrery.course/k8s-spring/progress.v2"] ?? "")
  const dayAfterTheCase = recaps[0].askedAt + 24 * 3_600_000
  await page.clock.setFixedTime(dayAfterTheCase - 60_000)
  await openWithStorage(page, browserStorage, site)
  await page.goto(`${site}?page=course`)
  await expectHome(page, home)
  await expect(page.getByTestId("reviews")).toBeHidden()
  await page.clock.setFixedTime(dayAfterTheCase + 60_000)
  await page.reload()
  await expect(page.getByTestId("reviews").getByTestId("case")).toContainText("ferry")

  await page.goto(`${site}?lesson=rush`)
  await expect(page.getByTestId("summary")).toBeVisible()
  await page.goto(`${site}?lesson=pods`)
  await expect(page.getByTestId("lesson-text")).toContainText("One runs, and the other keeps crashing")
  await expect(page.getByTestId("guess")).toBeHidden()
  await expectSixClusters(page, site)
})

test("the instructor's pairing still fills the student's row @long", async ({ page }) => {
  const site = await serveSite()
  await openWithStorage(page, browserStorage, site)
  await page.goto(`${site}?grade`)
  const files = page.getByTestId("grading").locator("input[type=file]")
  await files.setInputFiles(fixturePath("results/student.hand-in.json"))
  await expect(page.getByRole("button", { name: /^7\/10/ })).toBeVisible({ timeout: timeout(90) })
  await files.setInputFiles(fixturePath("gradebooks/moodle-de.csv"))
  const gradebook = page.getByTestId("gradebook")
  for (const heading of ["Vorname", "Nachname"])
    await gradebook.getByLabel(`Fill in ${heading} with`).selectOption("Has the student's name")
  await gradebook.getByLabel("Fill in Aufgabe: Try again").selectOption("rush")
  await expect(gradebook.getByRole("button", { name: "Undo the pairing of Student Ö 2" })).toBeVisible()
})

test("the builder opens its draft of a figure @slow", async ({ page }) => {
  const site = await serveSite()
  await openWithStorage(page, JSON.parse(fixture("builder-storage.json")), site)
  await page.goto(`${site}?page=builder&topic=figure`)
  await expect(page.getByTestId("builder")).toContainText(title)
  await expect(page.getByTestId("editor-field")).toHaveValue(fixture("pages/rush.yaml"))
  await page.getByRole("button", { name: "rush-app.yaml", exact: true }).click()
  await expect(page.getByTestId("editor-field")).toHaveValue(fixture("pages/rush-app.yaml"))
})

test("a backup restores the name, the points and the clusters @long", async ({ page }) => {
  const site = await serveSite()
  await page.goto(`${site}?sandbox`)
  await page.getByTestId("backup-file").setInputFiles(fixturePath("backup.json"))
  await expect(page.getByTestId("keep-notice")).toContainText("Clusters added: 6")
  await page.goto(`${site}?page=course`)
  await expectHome(page, home)
})

test("embeds show stored runs without the engine, a figure's link, two branches and a lesson @long", async ({
  page,
}) => {
  const release = await holdRequests(page, /engine\.worker/)
  await page.goto(`${await serveOrigin()}pages/embeds.html`, { waitUntil: "domcontentloaded" })
  const frameOf = async (id: string): Promise<FrameLocator> => {
    await page.locator(`#${id}`).scrollIntoViewIfNeeded()
    return page.frameLocator(`#${id} iframe`)
  }
  const stored = await frameOf("stored")
  expect(await failedIn(stored)).toBe(45)
  await triesOf(stored).fill("3")
  await expect.poll(() => failedIn(stored)).toBe(15)
  release()
  await expect(triesOf(await frameOf("figure"))).toHaveValue("3")
  await expectComparison(await frameOf("what-if"))
  await page.locator("#lesson").getByRole("button").click()
  await expect((await frameOf("lesson")).getByTestId("lesson-pane")).toContainText("Try again")
})

test("pages/rush.html opens from a disk @slow", async ({ page }) => {
  await page.goto(pathToFileURL(fixturePath("pages/rush.html")).href)
  await expect(page.getByRole("heading")).toHaveText(title)
  expect(await failedIn(page)).toBe(45)
})

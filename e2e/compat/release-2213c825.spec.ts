// The facts of 2213c825/README.md that need a browser or a built site.
import { expect, test, type FrameLocator, type Page } from "@playwright/test"
import { readCourse } from "../../src/cli/site/course.ts"
import { skipSlowMotion } from "../support/engine-driver.ts"
import { closeServers } from "../support/hosting.ts"
import { holdRequests } from "../support/page.ts"
import { expectAddresses, expectHome, serveFixtures, type CourseHome } from "./course-site.ts"
import { openWithStorage } from "./open-with-storage.ts"
import { browserStorage, fixture, fixturePath } from "./release-2213c825.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))
test.afterEach(closeServers)

const course = readCourse(fixturePath("course"))
const home: CourseHome = {
  student: "Student Ö 4",
  done: "3 of 3",
  total: "85.6%",
  open: { gates: "2/3" },
  closed: { "on-call": "10/10", midterm: "8/10" },
}

const serveOrigin = (): Promise<string> => serveFixtures(fixturePath(""), "summer", course)
const serveSite = async (): Promise<string> => `${await serveOrigin()}summer/`

async function expectBlockedDrain(figure: Page | FrameLocator): Promise<void> {
  await expect(figure.getByTestId("experiment")).toHaveAttribute("data-status", "done")
  await expect(figure.getByRole("radio", { name: "2", exact: true })).toBeChecked()
  await expect(figure.getByTestId("scene-node")).toHaveCount(2)
  await expect(figure.getByTestId("scene")).toContainText(/budget/i)
  await expect(figure.getByTestId("finding")).toContainText("no request fails")
  await expect(figure.locator('[data-met="false"]')).toContainText("The drain ends")
}

test("addresses.txt: each address has its page, and the course has the answers @slow", () => {
  expectAddresses(fixture("addresses.txt"), course)
})

test("a figure's link opens with the version 1.30, and a drain that its budget blocks @slow", async ({ page }) => {
  await page.goto(`/${fixture("link-figure.txt").trim()}`)
  await expect(page.getByRole("radio", { name: "1.30" })).toBeChecked()
  await expectBlockedDrain(page)
})

test("the student continues with their points and the manifest that they tested @slow", async ({ page }) => {
  const site = await serveSite()
  await openWithStorage(page, browserStorage, site)
  await page.goto(`${site}?page=course`)
  await expectHome(page, home)
  await page.goto(`${site}?page=test`)
  await expect(page.getByTestId("test-editor")).toContainText("not-a-real-password-7391")
})

test("a backup restores the name and the points @long", async ({ page }) => {
  const site = await serveSite()
  await page.goto(`${site}?sandbox`)
  await page.getByTestId("backup-file").setInputFiles(fixturePath("backup.json"))
  await expect(page.getByTestId("keep-notice")).toContainText("Clusters added")
  await page.goto(`${site}?page=course`)
  await expectHome(page, home)
})

test("an embed shows stored runs with their scene, without the engine @slow", async ({ page }) => {
  await holdRequests(page, /engine\.worker/)
  await page.goto(`${await serveOrigin()}pages/embeds.html`, { waitUntil: "domcontentloaded" })
  const figure = page.frameLocator("#stored iframe")
  await expectBlockedDrain(figure)
  await figure.getByRole("radio", { name: "2", exact: true }).press("ArrowRight")
  await expect(figure.locator('[data-met="true"]')).toHaveCount(2)
})

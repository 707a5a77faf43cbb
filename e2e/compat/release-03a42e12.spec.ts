// The facts of 03a42e12/README.md that need a browser.
import { cpSync } from "node:fs"
import { expect, test } from "@playwright/test"
import { readCourse } from "../../src/cli/site/course.ts"
import { skipSlowMotion } from "../support/engine-driver.ts"
import { closeServers } from "../support/hosting.ts"
import { startClass, visit } from "../support/live-class.ts"
import { clickControl, holdRequests } from "../support/page.ts"
import { expectHome, serveFixtures, type CourseHome } from "./course-site.ts"
import { openWithStorage } from "./open-with-storage.ts"
import { browserStorage, fixture, fixturePath } from "./release-03a42e12.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))
test.afterEach(closeServers)

const course = readCourse(fixturePath("course"))

const home: CourseHome = {
  student: "Student Å 1",
  done: "3 of 5",
  total: "77.6%",
  open: { probe: "2/3" },
  closed: { port: "6/10", "on-call": "10/10", midterm: "5/10" },
}

const serveOrigin = (): Promise<string> => serveFixtures(fixturePath(""), "winter", course)

test("the class continues with its links, and its student with their work @slow", async ({
  page,
  browser,
}, testInfo) => {
  const folder = testInfo.outputPath("class")
  cpSync(fixturePath("class"), folder, { recursive: true })
  const server = await startClass(course, folder)
  try {
    const [link = ""] = server.links.links
    expect(link).toMatch(/\?class=8HSF6V$/)
    expect(server.boardLink).toContain(`?board#${JSON.parse(fixture("class/.class/class.json")).token}`)
    const site = new URL("/", link).href
    await openWithStorage(page, browserStorage, site)
    await page.goto(`${site}?page=course`)
    await expectHome(page, home)
    await expect(page.getByTestId("extra-time")).toContainText("1.5 times as long")
    await expect(page.getByTestId("raise-hand")).toHaveText("Lower hand")
    await page.getByTestId("class-button").click()
    await expect(page.getByTestId("personal-code")).toHaveText("PHR7-RBES-CYQJ")
    await expect(page.getByTestId("class-status")).toHaveText("Your instructor has all your work.")
    await page.keyboard.press("Escape")

    const board = await visit(browser, server.boardLink)
    await board.getByRole("button", { name: "Now" }).click()
    await expect(board.getByTestId("board-student")).toContainText(["Student Å 1Hand raised"])
    await board.context().close()

    await page.getByTestId("assignment-probe").click()
    await expect(page.getByTestId("lesson-text")).toContainText("Run three replicas")
    await expect(page.getByTestId("task-editor")).toContainText("# half done: größer")
    await page.goto(`${site}?sandbox`)
    await clickControl(page, "clusters")
    await expect(page.getByTestId("kept")).toHaveCount(6)
  } finally {
    await server.close()
  }
})

test("a backup restores the name, the points and the attempts @long", async ({ page }) => {
  const site = `${await serveOrigin()}winter/`
  await page.goto(`${site}?sandbox`)
  await page.getByTestId("backup-file").setInputFiles(fixturePath("backup.json"))
  await expect(page.getByTestId("keep-notice")).toContainText("Clusters added")
  await page.goto(`${site}?page=course`)
  await expectHome(page, home)
})

test("embeds show a preview without the engine, extra time and History @long", async ({ page }) => {
  const release = await holdRequests(page, /engine\.worker/)
  await page.goto(`${await serveOrigin()}pages/embeds.html`, { waitUntil: "domcontentloaded" })
  const figure = page.frameLocator("#figure iframe")
  for (const label of ["periodSeconds", "Größe der Last", "A spare Pod", "Version"])
    await expect(figure.getByText(label).first()).toBeVisible()
  await expect(figure.locator('[data-met="false"]')).toHaveCount(1)
  release()
  await expect(figure.getByTestId("experiment")).toHaveAttribute("data-status", "done")
  for (const [id, testId] of [
    ["drill", "time-factor"],
    ["history", "history-view"],
    ["strip", "history-strip"],
  ] as const) {
    await page.locator(`#${id}`).getByRole("button", { name: "Start the cluster" }).click()
    await expect(page.frameLocator(`#${id} iframe`).getByTestId(testId)).toBeVisible()
  }
  await expect(page.frameLocator("#drill iframe").getByTestId("time-factor")).toHaveText("Extra time ×1.5")
})

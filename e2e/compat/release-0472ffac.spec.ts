// The facts of 0472ffac/README.md that need a browser.
import { expect, test, type Page } from "@playwright/test"
import { readCourse } from "../../src/cli/site/course.ts"
import { withCourse } from "../../src/tooling/site/replace-course.ts"
import { readSite } from "../../src/tooling/site/files.ts"
import { skipSlowMotion } from "../support/engine-driver.ts"
import { closeServers, openPackage, serve } from "../support/hosting.ts"
import { openWithStorage } from "./open-with-storage.ts"
import { browserStorage, fixture, fixturePath } from "./release-0472ffac.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))
test.afterEach(closeServers)

const draftTitle = "Größe: a bad release"

function serveCourse(): Promise<string> {
  const site = withCourse(readSite("e2e/output/site"), readCourse(fixturePath("course")))
  return serve(() => site)
}

/** Serves the fixtures, with a build as /orrery/. */
function servePages(): Promise<string> {
  const build = [...readSite("e2e/output/site")].map(([path, content]) => [`orrery/${path}`, content] as const)
  const files = new Map([...readSite(fixturePath("")), ...build])
  return serve(() => files)
}

async function enterName(page: Page): Promise<void> {
  await page.getByTestId("student-name").fill("Student Å 1")
  await page.getByRole("button", { name: "Save", exact: true }).click()
}

async function expectProgress(page: Page): Promise<void> {
  await expect(page.getByTestId("syllabus-progress")).toHaveText("3 of 5 assignments completed")
  for (const [id, points] of Object.entries({
    launch: "1/3",
    "no-endpoints": "10/10",
    "on-call": "10/10",
    midterm: "10/15",
  }))
    await expect(page.getByTestId(`assignment-${id}`)).toContainText(points)
  await page.getByTestId("assignment-launch").click()
  await expect(page.getByTestId("requirements-met")).toContainText("1 of 2")
  await page.getByTestId("lessons").click()
  await page.getByTestId("assignment-start").click()
  await expect(page.getByTestId("lesson-text")).toContainText("Delete all three Pods at once")
  await expect(page.getByTestId("earlier-version")).toBeVisible()
  // A new cluster would start at 12:01:00.
  await expect(page.getByTestId("clock")).toContainText(/^12:0[2-3]:/)
}

async function expectDraft(page: Page, site: string): Promise<void> {
  await page.goto(`${site}?page=builder`)
  await page.getByRole("button", { name: /^Drafts/ }).click()
  await expect(page.getByRole("menu")).toContainText(draftTitle)
}

test("browser storage: the lecture, the assignments, the draft and the KCNA attempt continue @slow", async ({
  page,
}) => {
  const site = await serveCourse()
  await openWithStorage(page, browserStorage, site)
  await page.goto(`${site}?sandbox`)
  await expect(page.getByTestId("elapsed")).toContainText("12:03:24")
  await page.getByRole("button", { name: /^Lecture/ }).click()
  await page.getByTestId("start-lecture").click()
  await expect(page.getByTestId("lecture-title")).toHaveText("One <b>replica</b>")
  await expect(page.getByTestId("lecture-terminal")).toContainText("Grüße 2, visit 1")

  await page.goto(`${site}?page=course`)
  await expect(page.getByTestId("student")).toContainText("Student Å 1")
  await expectProgress(page)
  await expectDraft(page, site)
  await page.clock.setFixedTime("2030-01-01")
  await page.goto(`${site}?quiz=kcna`)
  await expect(page.getByTestId("quiz-result")).toContainText("Not passed: 0 of 60")
})

test("browser storage: the home never shows other points than grading gives @slow", async ({ page }) => {
  const shown = new Set<string>()
  await page.exposeFunction("notePoints", (text: string) => shown.add(text))
  await page.addInitScript(() => {
    const { notePoints } = window as unknown as { notePoints: (text: string) => void }
    new MutationObserver(() => {
      for (const each of document.querySelectorAll("[data-testid^=syllabus-], [data-testid=assignment-launch]"))
        for (const [points] of each.textContent.matchAll(/\d\/\d|\d of \d|[\d.]+%/g)) notePoints(points)
    }).observe(document, { subtree: true, childList: true, characterData: true })
  })
  const site = await serveCourse()
  await openWithStorage(page, browserStorage, site)
  await page.goto(`${site}?page=course`)
  await expect(page.getByTestId("assignment-on-call")).toContainText("10/10")
  await expect.poll(() => [...shown].toSorted()).toEqual(["1/3", "3 of 5", "65%"])
})

test("a backup restores the clusters, the progress and the draft @long", async ({ page }) => {
  const site = await serveCourse()
  await page.goto(`${site}?sandbox`)
  await page.getByTestId("backup-file").setInputFiles(fixturePath("backup.json"))
  await expect(page.getByTestId("keep-notice")).toContainText("Clusters added: 6.")
  await page.goto(`${site}?page=course`)
  await enterName(page)
  await expectProgress(page)
  await expectDraft(page, site)
})

test("a progress file restores the assignments and the lessons' clusters @long", async ({ page }) => {
  await page.goto(`${await serveCourse()}?page=course`)
  await enterName(page)
  await page.getByTestId("progress-file").setInputFiles(fixturePath("orrery-progress.json"))
  await expectProgress(page)
})

test("the builder's link opens its scenario @slow", async ({ page }) => {
  await page.goto(`/${fixture("link-builder.txt").trim()}`)
  await expect(page.getByRole("heading", { name: draftTitle })).toBeVisible()
  await page.getByTestId("play-scenario").click()
  await expect(page.getByText("Nginx runs the right image").first()).toBeVisible()
})

test("a SCORM package resumes from the state in the LMS @slow", async ({ page }) => {
  await page.addInitScript((cmi) => sessionStorage.setItem("cmi", cmi), fixture("scorm-cmi.json"))
  const frame = await openPackage(page, readCourse(fixturePath("course")), "launch")
  await expect(frame.getByTestId("requirements-met")).toContainText("1 of 2")
  await expect.poll(() => page.evaluate("API.cmi.core.score.raw")).toBe("33")
})

const runButtons = (page: Page) => page.locator("orrery-run button")

async function expectSecondPage(page: Page, site: string): Promise<void> {
  await page.goto(`${site}pages/second.html`)
  await runButtons(page).click()
  await expect(page.locator("#log")).toContainText(/deployment.apps\/web.*configmap\/note/)
}

test("a runnable page's commands succeed, and the next page has their objects @long", async ({ page }) => {
  const site = await servePages()
  await page.goto(`${site}pages/first.html`)
  await expect(runButtons(page)).toHaveCount(4)
  for (const [index, button] of (await runButtons(page).all()).entries()) {
    await button.click()
    await expect(page.locator("#log")).toContainText(new RegExp(`("exitCode":0.*){${index + 1}}`, "s"))
  }
  await expect(page.locator("#log")).toContainText(/node-2(?!.*node-3)/)
  await expectSecondPage(page, site)
})

test("a runnable page continues the cluster in its session storage @long", async ({ page }) => {
  const stored: unknown = JSON.parse(fixture("pages/session-storage.json"))
  await page.addInitScript((items) => void Object.assign(sessionStorage, items), stored)
  await expectSecondPage(page, await servePages())
})

test("a figure's buttons and the method run report their results @long", async ({ page }) => {
  await page.goto(`${await servePages()}pages/figure.html`)
  const log = page.locator("#log")
  const logged = { Scale: /ready.*result/s, Note: /result.*result/s, Again: /ready.*ready/s, run: /run .*"exitCode":0/ }
  for (const [name, pattern] of Object.entries(logged)) {
    await page.getByRole("button", { name, exact: true }).click()
    await expect(log).toContainText(pattern)
  }
})

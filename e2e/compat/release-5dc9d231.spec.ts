// The facts of 5dc9d231/README.md that need a browser.
import { expect, test, type Page } from "@playwright/test"
import { skipSlowMotion } from "../support/engine-driver.ts"
import { expectHalfDone, openCourseHome } from "../support/course.ts"
import { isSampled } from "../support/sample.ts"
import { browserStorage, fixturePath } from "./release-5dc9d231.ts"
import { openWithStorage } from "./open-with-storage.ts"
import { clickControl } from "../support/page.ts"
import { openEditor } from "../support/editor.ts"
import { dismiss } from "../support/keyboard.ts"
import { timeout } from "../support/timeout.ts"

async function expectProgress(page: Page): Promise<void> {
  await page.getByTestId("open-practice").click()
  await expect(page.getByTestId("scenario-no-endpoints")).toContainText("Passed · 10/10")
  await page.goBack()
  await page.getByTestId("lesson-desired-state").click()
  await expectHalfDone(page)
  await expect(page.getByTestId("earlier-version")).toContainText("earlier version")
  // A new cluster would start at 12:01:00, with a notice.
  await expect(page.getByTestId("clock")).toContainText(/^12:0[2-9]:/)
  await expect(page.getByTestId("keep-notice")).toHaveCount(0)
}

test("browser storage: the exam, lessons, a drill's result, editor tabs and clusters continue @slow", async ({
  page,
}) => {
  await openWithStorage(page, browserStorage)
  const exam = page.getByTestId("exam")
  await expect(exam).toContainText("CKAD")
  await expect(exam.getByRole("timer")).toHaveText(/1:59:57 left.*Paused/)
  const openTask = exam.locator("details[open]")
  await expect(openTask).toContainText("2. Stream a log file")
  await expect(openTask.getByRole("img", { name: "Flagged" })).toBeVisible()
  await exam.getByRole("button", { name: "Finish exam" }).click()
  await exam.getByRole("button", { name: "Submit for grading" }).click()
  await expect(exam).toContainText(/(?<!\d)6 of 100/)
  await exam.getByRole("button", { name: "Leave exam" }).click()
  await page.getByTestId("sandbox").click()

  await clickControl(page, "clusters")
  await expect(page.getByTestId("kept").filter({ hasText: "current" })).toContainText("seed 14")
  await dismiss(page)
  await openEditor(page)
  const texts = { "mine.yaml": "größer", "values.yaml": "# not saved yet", Scratch: "# my scratch: 日本語" }
  const tabs = page.getByTestId("file-tabs")
  for (const [name, text] of Object.entries(texts)) {
    await tabs.getByRole("button").filter({ hasText: name }).click()
    await expect(page.getByTestId("monaco")).toContainText(text)
  }
  await expect(tabs.getByRole("button", { name: /unsaved/i })).toHaveText("values.yaml")

  await openCourseHome(page)
  await expectProgress(page)
  await page.getByTestId("lessons").click()
  await page.getByTestId("lesson-own-image").click()
  await expect(page.getByText("Release 1.1.")).toBeVisible()
  await expect(page.getByTestId("standing")).toHaveAttribute("data-state", "open")
})

test("a progress file resumes its lesson in its own cluster @slow", async ({ page }) => {
  await page.goto("/?lesson=none")
  await page.getByTestId("progress-file").setInputFiles(fixturePath("orrery-progress.json"))
  await expect(page.getByTestId("keep-notice")).toContainText("Backup restored")
  await expectProgress(page)
})

test("the grading window grades a result of a built-in drill, and only then loads the archive @long", async ({
  page,
}) => {
  const requests: string[] = []
  page.on("request", (request) => requests.push(request.url()))
  await page.goto("/?grade")
  const sheet = page.getByTestId("grading")
  await sheet.getByRole("combobox").selectOption("scenarios/no-endpoints.yaml")
  await expect(sheet).toContainText("Scenario:")
  expect(requests.join()).not.toContain("scenario-archive")
  // The service worker downloads its files on the first visit.
  expect(await (await page.request.get("/sw.js")).text()).not.toContain("scenario-archive/")
  await sheet.locator("input[type=file]").setInputFiles(fixturePath("results/no-endpoints.json"))
  await expect(sheet.locator("tbody tr")).toHaveText(/Student B.*10\/10.*OK/)
  expect(requests.join()).toContain("scenario-archive/no-endpoints.js")

  await page.route("**/scenario-archive/*", (route) => route.abort())
  await sheet.locator("input[type=file]").setInputFiles(fixturePath("results/midterm.json"))
  await expect(sheet.getByRole("alert")).toContainText("Earlier versions of this scenario could not be loaded")
})

if (isSampled(1, 2))
  test("a page written for the embed API gets its events, buttons and views @long", async ({ page, context }) => {
    await context.route("**/released/**", (route) => {
      const name = route
        .request()
        .url()
        .replace(/^.*\/released\//, "")
      return name.includes("no-such-file") ? route.fulfill({ status: 404 }) : route.fulfill({ path: fixturePath(name) })
    })
    await context.route("**/orrery/**", (route) =>
      route.continue({ url: route.request().url().replace("/orrery/", "/") }),
    )
    // With reduced motion, a looping embed starts paused.
    await page.emulateMedia({ reducedMotion: "no-preference" })
    await skipSlowMotion(page)
    await page.goto("/released/embed/index.html")
    const log = page.locator("#log")
    const frameOf = (id: string) => page.frameLocator(`#${id} iframe`)
    const press = (id: string): Promise<void> => page.locator(`button#${id}`).dispatchEvent("click")
    /** A cluster that has been checked would only take CPU time from the next. */
    const remove = (id: string): Promise<void> => page.locator(`#${id}`).evaluate((element) => element.remove())
    async function expectLogged(id: string, event: string): Promise<void> {
      // Time stands still out of sight.
      await page.locator(`#${id}`).scrollIntoViewIfNeeded()
      await expect(log).toContainText(new RegExp(`${id} ${event}`), { timeout: timeout(60) })
    }

    await expectLogged("manifest", 'ready [^}]*"seed":7')
    await expect(frameOf("manifest").getByRole("tab", { name: "Map" })).toHaveAttribute("aria-selected", "true")
    const runButtons = page.getByRole("button", { name: /^Run/ })
    await expect(runButtons).toHaveCount(1)
    await press("more")
    await expect(runButtons).toHaveCount(2)
    await press("seek")
    await expect(frameOf("manifest").getByTestId("elapsed")).toContainText("12:05:00")
    await press("reset")
    await expect(log).toContainText(/manifest ready.*manifest ready/s)
    await remove("manifest")

    await expectLogged("scenario", "ready")
    await press("solve")
    for (const event of ["check", "passed", 'finished [^}]*"points":3[^}]*"pointsMax":3'])
      await expectLogged("scenario", event)
    await remove("scenario")

    await page.locator("#loop").scrollIntoViewIfNeeded()
    const position = frameOf("loop").getByRole("progressbar")
    await expect(position).not.toHaveAttribute("value", (await position.getAttribute("value")) ?? "")
    await expect(frameOf("loop").locator("button:not([inert] *)")).toHaveAccessibleName("Pause")
    await remove("loop")

    await press("start")
    await expectLogged("lesson", "ready")
    await frameOf("lesson").getByTestId("choice-b").click()
    await frameOf("lesson").getByTestId("guess").click()
    await expectLogged("lesson", "predicted")
    await remove("lesson")
    const events = { drill: "ready", link: "ready", first: "ready", broken: "failed", bare: 'ready [^}]*"seed":3' }
    for (const [id, event] of Object.entries(events)) {
      await expectLogged(id, event)
      await remove(id)
    }
  })

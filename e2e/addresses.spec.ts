// The site as a static host serves it under a sub-path.
import type { Page } from "@playwright/test"
import { openCourseHome, reachInStep, skipStep } from "./support/course.ts"
import { expect, test } from "./support/fixtures.ts"
import {
  clickControl,
  expectAccessibleWithForcedColors,
  expectNoHorizontalOverflow,
  savePicture,
} from "./support/page.ts"
import { viewports } from "./support/sample.ts"
import { timeout } from "./support/timeout.ts"

const site = "/class/k8s/"

// Nothing is served outside the sub-path.
test.beforeEach(({ context }) =>
  context.route(/^http/, async (route) => {
    const url = route.request().url()
    if (url.includes(site)) await route.fulfill({ response: await route.fetch({ url: url.replace(site, "/") }) })
    else await route.abort()
  }),
)
test.afterEach(({ context }) => context.unrouteAll({ behavior: "ignoreErrors" }))

async function expectAddress(page: Page, query: string, title: string | RegExp): Promise<void> {
  await expect(page).toHaveURL(site + query)
  await expect(page).toHaveTitle(typeof title === "string" ? `${title} · Orrery` : title)
}

test("the course, a path and a lesson have addresses, and Back, Forward and reload keep the place @slow", async ({
  page,
}) => {
  await page.goto(`${site}?page=course`)
  await expectAddress(page, "?page=course", "Course")
  await page.getByTestId("open-lessons").click()
  await page.getByTestId("path-security").click()
  await expectAddress(page, "?page=lessons&topic=security", "Secure a cluster")
  await expect(page.getByTestId("lesson-helm")).toBeHidden()
  await page.getByTestId("lesson-rbac").click()
  await expectAddress(page, "?lesson=rbac", /^RBAC/)
  await skipStep(page)
  await page.reload()
  await expect(page.getByTestId("step-1")).toHaveAttribute("data-status", "skipped")
  await page.goBack()
  await expect(page.getByTestId("lesson-rbac")).toContainText("In progress")
  await page.goBack()
  await expect(page.getByTestId("lesson-helm")).toBeVisible()
  await page.getByTestId("sandbox").click()
  await expectAddress(page, "", "Sandbox")
  await page.goBack()
  await expectAddress(page, "?page=lessons", "Lessons")
  await page.goForward()
  await expect(page.getByTestId("terminal")).toBeVisible()
  await expect(page.getByTestId("lesson-pane")).toBeHidden()
})

test("skipping everything completes nothing, and Back and reload continue the incident that follows @long", async ({
  page,
}) => {
  test.slow()
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto(`${site}?lesson=rbac`)
  const steps = page.getByTestId("way").getByRole("listitem")
  await expect(steps.first()).toBeVisible()
  for (const _ of await steps.all()) await skipStep(page, { mayMiss: true })
  await reachInStep(page.getByTestId("case"))
  await page.getByTestId("leave-out").click()
  await expect(await reachInStep(page.getByTestId("earned"))).toContainText("not completed")
  await expectAccessibleWithForcedColors(page)
  await page.getByTestId("step-1").click()
  await expect(page.getByText("You skipped this question.").first()).toBeInViewport()

  await page.getByTestId("matching-incident").click()
  await expect(page).toHaveURL(/\?scenario=incident-\w+-\d+$/)
  await page
    .getByRole("button", { name: /hint/i })
    .first()
    .waitFor({ timeout: timeout(60) })
  const title = await page.title()
  const currentEntry = () => page.evaluate(() => [location.href, history.state as unknown, history.length])
  const entry = await currentEntry()
  await page.goBack()
  await expect(page.getByTestId("earned")).toBeVisible()
  for (const comeBack of [() => page.goForward(), () => page.reload()]) {
    await comeBack()
    await expect(page.getByTestId("scenario-pane")).toContainText("Runbook")
    await expect(page).toHaveTitle(title)
    await expect.poll(currentEntry).toEqual(entry)
  }

  await openCourseHome(page)
  await expect(page.getByTestId("lesson-rbac")).toContainText("Tasks skipped")
  await expect(page.getByTestId("course-progress")).toContainText(/ 0 of \d+ lessons/)
  await expectAccessibleWithForcedColors(page)
  await page.getByTestId("open-practice").click()
  await expect(page.getByTestId("exam-coverage")).toContainText(/0 of \d+ mastered/)
  await expectAccessibleWithForcedColors(page)
  await savePicture(page, "practice")
  await page.emulateMedia({ colorScheme: "dark" })
  await page.setViewportSize(viewports.phone)
  await expectAccessibleWithForcedColors(page)
  await expectNoHorizontalOverflow(page)
})

test("a saved cluster opens with its lesson, drill or exam, as one history entry @long", async ({ page }) => {
  const choose = async (name: RegExp): Promise<void> => {
    await clickControl(page, "clusters")
    await page.getByTestId("kept").filter({ hasText: name }).click()
  }
  const expectLesson = async (): Promise<void> => {
    await expect(page.getByTestId("step-1")).toHaveAttribute("data-status", "skipped")
    await expectAddress(page, "?lesson=rbac", /^RBAC/)
  }
  const expectDrill = async (): Promise<void> => {
    await expect(page.getByTestId("scenario-pane")).toBeVisible()
    await expect(page).toHaveTitle(/^New Pods stay Pending/)
  }
  await page.goto(`${site}?lesson=rbac`)
  await skipStep(page)
  // The lesson shows before the engine has opened and saved its cluster.
  await clickControl(page, "clusters")
  await expect(page.getByTestId("kept")).toContainText("RBAC")
  await page.goto(`${site}?scenario=no-scheduler`)
  await page.getByTestId("play-scenario").click()
  await expect(page.getByRole("button", { name: "Run to the end" })).toBeVisible()
  await page.goto(`${site}?scenario=ckad`)
  await page.getByRole("button", { name: "Start exam" }).click()
  await expect(page.getByRole("button", { name: "Finish exam" })).toBeVisible()
  await page.getByRole("button", { name: "Leave exam" }).click()
  await page.getByRole("button", { name: "Leave", exact: true }).click()
  await page.getByTestId("sandbox").click()
  await expectAddress(page, "", "Sandbox")
  const entries = await page.evaluate(() => history.length)

  await choose(/^New Pods stay Pending/)
  await expectDrill()
  await choose(/^RBAC/)
  await expectLesson()
  await choose(/CKAD/)
  await expect(page.getByRole("button", { name: "Finish exam" })).toBeVisible()
  await expect(page).toHaveTitle(/CKAD/)
  expect(await page.evaluate(() => history.length)).toBe(entries + 3)
  await page.goBack()
  await expectLesson()
  await page.goBack()
  await expectDrill()
})

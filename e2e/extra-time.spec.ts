import { expect, test } from "@playwright/test"
import { readCourse } from "../src/cli/site/course.ts"
import { builtinLessons } from "../src/cli/lesson-folders.ts"
import { closeServers, openPackage } from "./support/hosting.ts"
import { downloadText } from "./support/page.ts"

test.afterEach(closeServers)

const exam = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: short}
spec:
  exam: {allow: [solutions]}
  minutes: 20
  tasks: [{name: a, title: A task, text: Do nothing., checks: [{text: Done, expect: "true"}]}]
`

test("an instructor's link gives extra time, which lasts and reaches the sheet @slow", async ({ page, context }) => {
  await context.route(
    ({ pathname }) => pathname === "/short.yaml",
    (route) => route.fulfill({ body: exam }),
  )
  await page.goto("/?page=instructors")
  await page.getByText("Extra time for one student").click()
  await page.goto(await page.getByLabel("Link with extra time").inputValue())
  await expect(page.getByTestId("extra-time")).toContainText("1.5 times as long")
  await expect(page).toHaveURL(/\?page=course$/)

  await page.goto("/?scenario=/short.yaml&extra-time=50%25")
  await expect(page.getByTestId("course-error")).toContainText("“50%” is not a valid factor")

  await page.goto("/?scenario=no-endpoints")
  await expect(page.getByTestId("front")).toContainText("Time limit: 22 minutes")

  await page.goto("/?scenario=/short.yaml")
  await expect(page.getByText("The time limit is 30 minutes")).toBeVisible()
  await page.getByRole("button", { name: "Start exam" }).click()
  await expect(page.getByRole("timer")).toContainText(/29:\d\d left/)
  await page.getByRole("button", { name: "Pause" }).click()
  await page.reload()
  await expect(page.getByRole("timer")).toContainText(/(29:\d\d|30:00) left/)
  await page.getByRole("button", { name: "Finish exam" }).click()
  await page.getByRole("button", { name: "Submit for grading" }).click()
  const result = await downloadText(page.getByRole("button", { name: "Download result" }))

  await page.goto("/?grade")
  const files = Object.entries({ "short.yaml": exam, "a.result.json": result })
  await page
    .getByTestId("grading")
    .locator("input[type=file]")
    .setInputFiles(files.map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) })))
  await expect(page.getByRole("row", { name: /a.result.json/ })).toContainText(/1\/1.*Extra time ×1\.5.*OK/)
})

test("the quiz has the student's extra time, or no limit @slow", async ({ page }) => {
  await page.goto("/?quiz=kcna&extra-time=2")
  const quiz = page.getByTestId("quiz")
  await expect(quiz).toContainText("60 questions in 180 minutes")
  await quiz.getByRole("button", { name: "Start exam" }).click()
  await page.clock.setFixedTime(Date.now() + 170 * 60_000)
  await page.reload()
  await expect(quiz.getByRole("timer")).toHaveText(/^(9:\d\d|10:00) left/)
  await page.clock.setFixedTime(Date.now() + 181 * 60_000)
  await page.reload()
  await expect(page.getByTestId("quiz-result")).toContainText("Extra time ×2")

  await quiz.getByLabel("Practise without a time limit").check()
  await quiz.getByRole("button", { name: "Start a new exam" }).click()
  await page.clock.setFixedTime(Date.now() + 48 * 60 * 60_000)
  await page.reload()
  await quiz.getByRole("button", { name: "Next" }).click()
  await expect(quiz).toContainText("Question 2 of 60Untimed")
})

test("a SCORM package can be built with extra time @slow", async ({ page }) => {
  const frame = await openPackage(page, readCourse(builtinLessons), "no-endpoints", 2)
  await expect(frame.getByTestId("time-factor")).toHaveText("Extra time ×2")
  await expect(frame.getByTestId("standing")).toContainText(/29 minutes/)
})

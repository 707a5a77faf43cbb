// `src/ui/app/entry/interrupted-start.test.ts` tries every wait. These tests interrupt the real engine at two of them.
import { expect, test, type Page } from "@playwright/test"
import { previewSite } from "../src/cli/site/preview.ts"
import { readSite } from "../src/tooling/site/files.ts"
import type { WorkerRequest } from "../src/worker/protocol/protocol.ts"
import { closeServers, serve } from "./support/hosting.ts"

test.afterEach(closeServers)

declare const heldStart: { isHolding: boolean; release: () => void }

type Wait = "before the save" | "in the setup"

/** Holds back the page's requests from a wait on, except the check of a link, until `heldStart.release` or a reload. */
function holdAt(wait: Wait): void {
  const send: (this: Worker, request: WorkerRequest) => void = Reflect.get(Worker.prototype, "postMessage")
  const held: (() => void)[] = []
  const state = { isHolding: false, release: () => {} }
  Object.assign(globalThis, { heldStart: state })
  state.release = () => {
    Worker.prototype.postMessage = send
    for (const each of held) each()
  }
  Worker.prototype.postMessage = function (request: WorkerRequest) {
    state.isHolding ||= wait === "before the save" ? request.type === "play" : "setupSpeed" in request
    if (state.isHolding && !["source/check", "ping"].includes(request.type)) held.push(() => send.call(this, request))
    else send.call(this, request)
  }
}

async function openCourse(page: Page): Promise<string> {
  const site = previewSite(readSite("e2e/output/site"), "e2e/inputs/one-attempt", () => undefined)()
  const url = await serve(() => site)
  page.on("dialog", (dialog) => void dialog.accept())
  await page.goto(url)
  await page.getByTestId("student-name").fill("Zoe")
  await page.getByTestId("student-name").press("Enter")
  return url
}

const startButton = (page: Page) =>
  page.getByRole("button", { name: "Start exam" }).or(page.getByTestId("play-scenario"))

async function startUntil(page: Page, assignment: string, wait: Wait): Promise<void> {
  await openCourse(page)
  await page.getByTestId(`assignment-${assignment}`).click()
  await startButton(page).waitFor()
  await page.evaluate(holdAt, wait)
  await startButton(page).click()
  await page.waitForFunction(() => heldStart.isHolding)
}

async function expectExamToCount(page: Page): Promise<void> {
  await expect(page.getByTestId("exam")).toContainText("The clock is running")
  await expect(page.getByTestId("attempt-note")).toContainText("Attempt 1 of 1: counts")
}

test("an exam that is reloaded before it is saved has used no attempt @slow", async ({ page }) => {
  await startUntil(page, "midterm", "before the save")
  await page.reload()
  await expect(page.getByTestId("attempt-note")).toContainText("Attempt 1 of 1: counts")
  await startButton(page).click()
  await expectExamToCount(page)
})

test("an exam that is reloaded during its setup continues @slow", async ({ page }) => {
  await startUntil(page, "midterm", "in the setup")
  await page.reload()
  await expectExamToCount(page)
})

for (const wait of ["before the save", "in the setup"] as const)
  test(`a damaged link ${wait} is refused, and the drill starts @slow`, async ({ page }) => {
    await startUntil(page, "no-names", wait)
    await page.evaluate(() => void (location.hash = "orrery2.AAAAbroken"))
    await expect(page.getByText("the link is damaged or incomplete")).toBeVisible()
    await page.evaluate(() => heldStart.release())
    await expect(page.getByTestId("attempt-note")).toContainText("Attempt 1 of 1: counts")
    await expect(page.getByTestId("play-clock")).toBeVisible()
    await expect(page.getByTestId("go-on")).toBeHidden()
    expect(page.url()).not.toContain("#")
  })

test("an attempt that 0.5.0 counted and did not save is flagged on the sheet, and can still be taken @slow", async ({
  page,
}) => {
  const url = await openCourse(page)
  const runs = [{ startedAt: 1799071188759, number: 1, assignment: "midterm", scenario: "midterm", draw: "1/zoe" }]
  await page.evaluate((text) => localStorage.setItem("orrery.course/one-attempt/runs", text), JSON.stringify(runs))
  await page.reload()
  await page.getByTestId("syllabus").getByTestId("hand-in").click()
  const download = page.waitForEvent("download")
  await page.getByRole("button", { name: "Download file" }).click()
  const file = test.info().outputPath("zoe.hand-in.json")
  await (await download).saveAs(file)
  await page.goto(`${url}?grade`)
  await page.getByTestId("grading").locator("input[type=file]").setInputFiles(file)
  await page.getByRole("button", { name: "Zoe" }).click()
  await expect(page.getByRole("region", { name: "Details" })).toContainText("midterm: attempt 1 was counted")

  await page.goto(`${url}?scenario=midterm`)
  await expect(page.getByTestId("attempt-note")).toContainText("The start of this attempt was interrupted")
  await startButton(page).click()
  await expectExamToCount(page)
})

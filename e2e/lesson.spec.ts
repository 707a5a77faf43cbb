import { expect, test } from "@playwright/test"
import { reachInStep, skipStep } from "./support/course.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { focusAndPress, press, pressShortcut } from "./support/keyboard.ts"
import {
  clickControl,
  expectAccessibleWithForcedColors,
  expectNoHorizontalOverflow,
  pressIfOffered,
  savePicture,
} from "./support/page.ts"
import { viewports } from "./support/sample.ts"
import { Terminal } from "./support/terminal.ts"

test("a lesson by keyboard: open it, predict, run, read the measured explanation, and resume it by URL @slow", async ({
  page,
}) => {
  await EngineDriver.open(page)
  await pressShortcut(page, "o")
  await focusAndPress(page.getByTestId("lesson-silent-node"), "Enter")
  await expect(page.getByRole("radiogroup", { name: /What happens first\?$/ })).toBeVisible()
  await focusAndPress(page.getByRole("radio").first(), "Space", "ArrowDown")
  await expect(page.getByRole("radio").nth(1)).toBeChecked()
  await focusAndPress(page.getByTestId("choice-b"), "Space")
  await expectAccessibleWithForcedColors(page)
  await press(page.getByTestId("choice-b"), "Enter")
  // The focus moves to the next step.
  await expect(page.locator("[data-here]")).toBeFocused()
  await focusAndPress(page.getByTestId("watch"), "Enter")
  // The pressed button disappears, so the focus moves to the step that contained it.
  await expect(page.locator("[data-here]")).toBeFocused()
  await pressIfOffered(page.getByTestId("ahead"))
  await expect(page.getByTestId("verdict-first")).toHaveAttribute("data-verdict", "right")
  await expect(page.getByTestId("lesson-text")).toContainText(
    /The Node's status became Unknown \d+s after the freeze\./,
  )
  await page.setViewportSize(viewports.phone)
  await expect(page.getByTestId("verdict-first")).toBeVisible()
  await expectAccessibleWithForcedColors(page)
  await expectNoHorizontalOverflow(page)
  await savePicture(page, "lesson-phone")
  await page.goto("/?lesson=silent-node")
  await clickControl(page, "previous-step")
  await expect(page.getByTestId("verdict-first")).toBeInViewport()
  await expect(page.getByTestId("verdict-first")).toHaveAttribute("data-verdict", "right")
  // A new cluster opens in the sandbox, and Back returns to the lesson with its own.
  await expect(await reachInStep(page.getByTestId("guess"))).toBeEnabled()
  await clickControl(page, "fresh-cluster")
  await page.getByTestId("fresh-cluster-yes").click()
  await expect(page).toHaveTitle(/^Sandbox/)
  await page.goBack()
  await expect(await reachInStep(page.getByTestId("guess"))).toBeEnabled()
})

test("a timed goal shows no failure on arrival, counts down to its fault, and pauses while the learner edits @slow", async ({
  page,
}) => {
  await page.goto("/?lesson=silent-node")
  for (let step = 0; step < 6; step++) await skipStep(page)
  await expect(await reachInStep(page.getByTestId("standing"))).toHaveText("Rewind to begin this task")
  await expect(page.getByTestId("why-not")).toBeHidden()
  await page.getByTestId("try-again").click()
  await expect(page.getByTestId("standing").getByRole("timer")).toBeVisible()
  await expect(page.getByTestId("history")).toBeVisible()
  const terminal = await new Terminal(page).open()
  await terminal.expectPrompt()
  await terminal.submit("kubectl edit deployment shop")
  const save = page.getByRole("button", { name: /^Save/ })
  await expect(save).toBeVisible()
  await expect(page.getByTestId("go-on")).toBeVisible()
  await save.click()
  await expect(page.getByTestId("play")).toHaveAccessibleName("Pause")
})

test("a solved step keeps its picture until Continue, and then stays above the next task @slow", async ({ page }) => {
  await page.goto("/?lesson=services")
  await page.getByTestId("apply").click()
  await page.getByTestId("continue").click()
  await expect(page.getByTestId("earlier-step").getByTestId("manifest")).toBeVisible()
  await page.getByTestId("take-hint").click()
  const terminal = await new Terminal(page).open()
  await terminal.expectPrompt()
  // Clicking twice inserts the command only once.
  for (let i = 0; i < 2; i++) await page.getByTestId("insert").click()
  await terminal.press("Enter")
  const explanation = page.getByTestId("current-step").locator("[data-step=explain]")
  await expect(explanation).toContainText("10.244.")
  for (const address of (await explanation.innerText()).match(/10\.244\.\d+\.\d+/g)!)
    await expect(page.getByTestId("diagram-view")).toContainText(address)
  await skipStep(page)
  await page.getByTestId("finish-experiment").click()
  await expect(explanation).toContainText("A Service picks a Pod for each connection")
  await skipStep(page)
  await expect(page.getByTestId("case-evidence")).toContainText("$ kubectl")
  await page.getByTestId("leave-out").click()
  await expect(page.getByTestId("summary")).toBeInViewport()
})

test("a run whose event does not happen says so, and a rewind undoes the change that prevented it @long", async ({
  page,
}) => {
  await page.goto("/?lesson=ingress")
  await page.getByTestId("choice-c").check()
  await page.getByTestId("guess").click()
  await expect(page.getByTestId("check")).toBeVisible()
  await skipStep(page)
  const terminal = await new Terminal(page).open()
  await terminal.expectPrompt()
  await terminal.run("kubectl apply -f /opt/addons/ingress-nginx.yaml")
  await page.getByTestId("ahead").click()
  await expect(page.getByTestId("missed")).toBeVisible()
  await expect(page.getByTestId("verdict-alone")).toBeHidden()
  await savePicture(page, "lesson-missed-event")
  const controllers = page.locator('[data-card^="pods/ingress-nginx/"]')
  await expect(controllers).toHaveCount(2)
  await page.getByTestId("try-again").click()
  await expect(controllers).toHaveCount(0)
  await page.getByTestId("ahead").click()
  await expect(page.getByTestId("verdict-alone")).toHaveAttribute("data-verdict", "right")
})

test("a command that is typed on the lesson's text reaches the terminal whole @slow", async ({ page }) => {
  await page.goto("/?lesson=orchestration")
  const terminal = await new Terminal(page).open()
  await terminal.expectPrompt()
  await page.getByTestId("lesson-text").locator("p").first().click()
  await page.keyboard.type("docker ps\n")
  await terminal.waitForOutput(/CONTAINER ID/)
})

for (const command of ["kubectl version", "echo Client Version"])
  test(`typing "${command}" opens a terminal that the step has closed @slow`, async ({ page }) => {
    await page.goto("/?lesson=start")
    await page.getByTestId("current-step").focus()
    await expect(page.getByTestId("terminal")).toBeHidden()
    await page.keyboard.type(`${command}\n`)
    await new Terminal(page).waitForOutput(/^Client Version/m)
  })

test("days later, the course home asks a lesson's second case, and schedules its third @slow", async ({ page }) => {
  const recaps = [{ lesson: "start", prediction: "case/1", remembered: 1, dueAt: 1, askedAt: 0 }]
  const progress = JSON.stringify({ version: 2, journeys: {}, scenarios: {}, recaps })
  await page.addInitScript((text) => localStorage.setItem("orrery.progress.v2", text), progress)
  await page.goto("/?page=course")
  await expect(page.getByTestId("case")).toContainText("bakery")
  await expect(page.getByTestId("case-evidence")).toContainText("Visits")
  await page.getByRole("radio", { name: "A new version was released" }).check()
  await page.getByTestId("guess").click()
  await expect(page.getByTestId("reviews")).toContainText("in 7 days")
  await expectAccessibleWithForcedColors(page)
  expect(await page.evaluate(() => JSON.stringify(localStorage))).toContain("case/2")
})

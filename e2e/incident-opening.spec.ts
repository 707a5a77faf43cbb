import type { Locator, Page } from "@playwright/test"
import type { WorkerRequest } from "../src/worker/protocol/protocol.ts"
import { expect, test } from "./support/fixtures.ts"
import { Terminal } from "./support/terminal.ts"

type Opening = Extract<WorkerRequest, { type: "boot" | "preload" }>

declare const openings: Opening[]

const afterPast = { timeout: 90_000 }
const openingsOf = (page: Page): Promise<Opening[]> => page.evaluate(() => openings)
const expectLiveAlert = (page: Page): Promise<void> =>
  expect(page.locator("[data-alert]").first()).toHaveAttribute("data-state", "firing", afterPast)

async function expectOpensPreloaded(page: Page, button: Locator): Promise<void> {
  await expect.poll(async () => (await openingsOf(page)).at(-1)?.type, afterPast).toBe("preload")
  await button.click()
  await expectLiveAlert(page)
  const [preload, boot] = (await openingsOf(page)).slice(-2)
  const ofBoot = { type: "boot", id: expect.any(Number), openingSnapshotKey: expect.any(String) }
  expect(boot).toEqual({ ...preload, ...ofBoot, start: expect.objectContaining({ resume: false }) })
}

test.beforeEach(async ({ page }) => {
  test.slow()
  await page.addInitScript(() => {
    Object.assign(globalThis, { openings: [] })
    Math.random = () => 0
    globalThis.Worker = class extends Worker {
      override postMessage(request: WorkerRequest): void {
        if (request.type === "boot" || request.type === "preload") openings.push(request)
        super.postMessage(request)
      }
    }
  })
})

test("a link boots only its incident, shows the alert early, and holds a command until it opens @long", async ({
  page,
}) => {
  await page.goto("/?scenario=incident-b2-7")
  const announced = await page.getByTestId("setting").locator("[data-alert]").getAttribute("data-alert")
  const terminal = await new Terminal(page).open()
  await terminal.submit("kubectl get namespaces")
  await expectLiveAlert(page)
  await expect(page.locator("[data-alert]").first()).toHaveAttribute("data-alert", announced!)
  await expect(page.getByTestId("terminal-screen")).toContainText("monitoring")
  expect(await openingsOf(page)).toHaveLength(1)
  // Deferred components wait for this mark.
  await page.waitForFunction(() => performance.getEntriesByName("first-heartbeat").length > 0)
})

test("the practice page and the debrief preload the incident that they open, and a reload continues it @long", async ({
  page,
}) => {
  await page.goto("/?page=practice")
  const button = page.getByRole("button", { name: "New incident" })
  await expect(button).toBeVisible()
  await expectOpensPreloaded(page, button)

  const pane = page.getByTestId("scenario-pane")
  const giveUp = pane.getByRole("button", { name: "Give up" })
  await giveUp.click()
  await giveUp.click()
  await pane.getByTestId("culprit").selectOption({ index: 1 })
  await pane.getByRole("button", { name: "Submit" }).click()
  const first = page.url()
  await expectOpensPreloaded(page, pane.getByRole("button", { name: "Next incident" }))
  await expect(page).not.toHaveURL(first)

  // A command is saved before its output shows.
  await (await new Terminal(page).open()).submit("kubectl get namespaces")
  await expect(page.getByTestId("terminal-screen")).toContainText("monitoring")
  const messages = await page.getByTestId("channel").textContent()
  await page.reload()
  await expectLiveAlert(page)
  await expect(page.getByTestId("channel")).toHaveText(messages!)
  expect(await openingsOf(page)).toEqual([])
})

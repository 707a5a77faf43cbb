import type { Page } from "@playwright/test"
import { minutes, seconds } from "../src/core/base/time.ts"
import type { WorkerResponse } from "../src/worker/protocol/protocol.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { pressShortcut } from "./support/keyboard.ts"
import { elapsedSeconds, eventSeconds } from "./support/page.ts"

declare const restoredAt: number | undefined

/** Runs in the page before its own scripts, and notes the time from which the last world started. */
function noteRestores(): void {
  globalThis.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args)
      this.addEventListener("message", ({ data }: MessageEvent<WorkerResponse>) => {
        if (data.type === "booted") Object.assign(globalThis, { restoredAt: data.restoredAt ?? 0 })
      })
    }
  }
}

const startedFrom = (page: Page): Promise<number | undefined> => page.evaluate(() => restoredAt)

/** Runs in the page. Counts the stored snapshots, and changes a byte in each if `damage` is set. */
const visitSnapshots = (damage: boolean): Promise<number> =>
  new Promise((resolve) => {
    const opening = indexedDB.open("orrery-snapshots")
    opening.onupgradeneeded = () => opening.result.createObjectStore("snapshots")
    opening.onsuccess = () => {
      let count = 0
      const transaction = opening.result.transaction("snapshots", "readwrite")
      const reading = transaction.objectStore("snapshots").openCursor()
      reading.onsuccess = () => {
        const bytes: unknown = reading.result?.value
        if (bytes instanceof Uint8Array) {
          count++
          if (damage) reading.result?.update(bytes.with(999, (bytes[999] ?? 0) ^ 1))
        }
        reading.result?.continue()
      }
      transaction.oncomplete = () => resolve(count)
    }
  })

test("a new cluster and a reload start from snapshots, and a damaged snapshot is replaced by a replay @long", async ({
  page,
}) => {
  await page.addInitScript(noteRestores)
  const cluster = await EngineDriver.open(page)
  expect(await startedFrom(page)).toBe(seconds(60))
  await cluster.run("kubectl run web --image=nginx", 240)
  await cluster.run("kubectl get pods", 1)
  await expect.poll(() => page.evaluate(visitSnapshots, false)).toBe(1)
  const [elapsed, created] = [await elapsedSeconds(page), await eventSeconds(page, "pod/ready", "web")]

  await cluster.reload()
  // On a slow machine, the first save and its snapshot come before the first command.
  expect(await startedFrom(page)).toBeGreaterThanOrEqual(seconds(60))
  await expect.poll(() => elapsedSeconds(page)).toBe(elapsed)
  expect(await eventSeconds(page, "pod/ready", "web")).toBe(created)
  const pod = page.locator("[data-card='pods/default/web']")
  await pod.click()
  await pressShortcut(page, "w")
  await expect(page.getByTestId("why")).toContainText("kubectl run web")
  await cluster.send({ type: "seek", at: seconds(50) })
  await expect(pod).toBeHidden()
  await cluster.send({ type: "seek", at: minutes(60) })
  await expect(pod).toBeVisible()

  await page.evaluate(visitSnapshots, true)
  await cluster.reload()
  expect(await startedFrom(page)).toBe(0)
  await expect(pod).toBeVisible()
})

test("a cluster boots if its snapshot cannot be downloaded @slow", async ({ page }) => {
  await page.addInitScript(noteRestores)
  await page.route(/\/boot\/(?!index)/, (route) => route.abort())
  await EngineDriver.open(page)
  expect(await startedFrom(page)).toBe(0)
  await expect.poll(() => elapsedSeconds(page)).toBe(60)
})

import { deflateRawSync } from "node:zlib"
import type { Page, Worker } from "@playwright/test"
import type { Saved } from "../src/core/sim/recording.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { dismiss, press } from "./support/keyboard.ts"
import {
  applyFirstExample,
  clickControl,
  diagramItem,
  download,
  downloadText,
  elapsedSeconds,
  openMenuByKeyboard,
  savePicture,
  shareLink,
} from "./support/page.ts"

const elapsedText = async (page: Page): Promise<string> =>
  (await page.getByTestId("elapsed").and(page.locator("[title]")).getAttribute("title")) ?? ""

/** Downloads the cluster's recording. This also saves the cluster in the browser. */
async function downloadRecording(page: Page): Promise<Saved> {
  await page.getByTestId("share-open").click()
  const text = await downloadText(page.getByTestId("save-file"))
  await dismiss(page)
  return JSON.parse(text) as Saved
}

const historyHash = async (page: Page): Promise<string | undefined> => (await downloadRecording(page)).hash

const engineWorkers = (page: Page): Worker[] => page.workers().filter((worker) => worker.url().includes("engine"))

async function expectToPlay(page: Page): Promise<void> {
  const before = await elapsedSeconds(page)
  await page.getByTestId("play").click()
  await expect.poll(() => elapsedSeconds(page)).toBeGreaterThan(before)
}

test("a reload restores the cluster at the same time, and a new cluster keeps the old one saved @slow", async ({
  page,
  context,
  cluster,
}) => {
  await applyFirstExample(cluster)
  await openMenuByKeyboard(page, "node-2")
  await page.getByTestId("action-host/crash").click()
  await cluster.advance(1)
  const elapsed = await elapsedText(page)
  const hash = await historyHash(page)
  await page.reload()
  await expect(page.getByTestId("elapsed")).toHaveAttribute("title", elapsed)
  await expect(page.getByText(/3 wanted, 3 ready|3\/3 ready/).first()).toBeVisible()
  expect(await historyHash(page)).toBe(hash)

  // Another tab gets its own cluster.
  const other = await context.newPage()
  await EngineDriver.open(other)
  await expect(other.getByText(/3 wanted, 3 ready|3\/3 ready/)).toHaveCount(0)
  await other.close()

  await clickControl(page, "fresh-cluster")
  await page.getByTestId("fresh-nodes").fill("2")
  await press(page.getByTestId("fresh-nodes"), "Enter")
  await expect(diagramItem(page, "node-3")).toHaveCount(0)
  await clickControl(page, "clusters")
  await savePicture(page, "clusters")
  await page
    .getByTestId("kept")
    .filter({ hasText: /actions: [1-9]/ })
    .click()
  await expect(page.getByTestId("elapsed")).toHaveAttribute("title", elapsed)
})

test("a link and a file open in another browser at the same microsecond @slow", async ({ page, browser, cluster }) => {
  await applyFirstExample(cluster)
  await cluster.advance(0.123457)
  const elapsed = await elapsedText(page)
  const hash = await historyHash(page)
  const link = await shareLink(page)
  await expect(page.getByTestId("share-size")).toContainText(/\d characters/)
  await savePicture(page, "share")
  const file = await download(page.getByTestId("save-file"))

  const recipient = await browser.newPage()
  await recipient.goto(link)
  await expect(recipient.getByTestId("keep-notice")).toContainText("Opened from a link")
  await expect(recipient.getByTestId("elapsed")).toHaveAttribute("title", elapsed)
  expect(await historyHash(recipient)).toBe(hash)
  // Moves away from the shared time, so that opening the file has a visible effect.
  await expectToPlay(recipient)
  await recipient.getByTestId("file").setInputFiles(file)
  await expect(recipient.getByTestId("elapsed")).toHaveAttribute("title", elapsed)
  expect(await historyHash(recipient)).toBe(hash)
  await recipient.close()
})

test("after a failed assertion, the cluster can restart from before the error @slow", async ({ page }) => {
  await EngineDriver.open(page)
  const { version, engine, seed, epochMicros, topology } = await downloadRecording(page)
  // No known input fails an assertion, so the test posts the failure from inside the worker.
  const failure = {
    type: "failed",
    message: "a broken invariant",
    seed,
    eventsHandled: 1,
    recording: { version, engine, seed, epochMicros, topology, inputs: [] },
    now: 72_000_000,
  }
  for (const worker of engineWorkers(page))
    await worker.evaluate((answer) => postMessage(JSON.parse(answer)), JSON.stringify(failure))
  await page.getByTestId("go-on-before").click()
  await expect(page.getByTestId("elapsed")).toHaveAttribute("title", "12:01:02.000000")
  await expect(page.getByTestId("keep-notice")).toContainText("restarted at 12:01:02, before the error")
  await page.getByTestId("play").click()
  await expect(diagramItem(page, "node-1")).toHaveAccessibleName(/Node status: Ready/)
})

test("a hung engine restarts from the last save, with a notice @long", async ({ page }) => {
  await page.clock.install()
  // The hung cluster stays on screen, looking like the restarted one, until the new engine has replayed it.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(...args: ConstructorParameters<typeof Worker>) {
        super(...args)
        this.addEventListener("message", ({ data }: MessageEvent<{ readonly type: string }>) => {
          if (data.type === "opened") document.documentElement.dataset["reopened"] = "true"
        })
      }
    }
  })
  await applyFirstExample(await EngineDriver.open(page))
  const elapsed = await elapsedText(page)
  await downloadRecording(page)
  // No known command or object hangs the engine.
  for (const worker of engineWorkers(page))
    void worker
      .evaluate(() => {
        for (;;);
      })
      .catch(() => undefined)
  // The page pings once a second, and gives up after 15 unanswered pings.
  const [hungWorker] = engineWorkers(page)
  const pingAndCheck = async (): Promise<boolean> => {
    await page.clock.runFor(1_000)
    return page.workers().some((worker) => worker !== hungWorker && worker.url() === hungWorker?.url())
  }
  await expect.poll(pingAndCheck, { intervals: [50] }).toBe(true)
  await expect(page.getByTestId("keep-notice")).toContainText("restarted from its last save")
  await expect(page.locator("html")).toHaveAttribute("data-reopened", "true")
  await expect(page.getByTestId("elapsed")).toHaveAttribute("title", elapsed)
  await expect(page.getByText(/3 wanted, 3 ready|3\/3 ready/).first()).toBeVisible()
  await savePicture(page, "hung-engine")
  await expectToPlay(page)
})

test("a malformed or hostile link gets a clear error, and leaves the cluster unchanged @slow", async ({
  page,
  cluster,
}) => {
  await applyFirstExample(cluster)
  const elapsed = await elapsedText(page)
  const encode = (value: string): string => `orrery1.${deflateRawSync(value).toString("base64url")}`
  const links: readonly (readonly [link: string, error: string])[] = [
    ["orrery1.q83vASNFZ4mrze8BI0VniavN7wEjRWeJ", "damaged"],
    [`orrery1.${"A".repeat(1_500_000)}`, "more than 200000 characters"],
    [encode(`${"[".repeat(500_000)}${"]".repeat(500_000)}`), "contains no cluster"],
    ["orrery9.AAAA", "another version"],
    [
      encode(
        JSON.stringify({ e: "<img src=x onerror=document.title='owned'>", s: "<script>", o: 0, t: {}, n: 1, i: [] }),
      ),
      "seed: must be a whole number",
    ],
  ]
  for (const [link, error] of links) {
    await page.evaluate((fragment) => {
      location.hash = fragment
    }, link)
    await expect(page.getByTestId("keep-notice")).toContainText(error)
    await expect(page.getByTestId("elapsed")).toHaveAttribute("title", elapsed)
    // A click would leave the pointer on Maximize, whose tooltip then covers the next notice's button.
    await page.getByTestId("keep-notice").getByRole("button", { name: "Close" }).press("Enter")
    await expect(page.getByTestId("keep-notice")).toBeHidden()
  }
  expect(await page.title()).not.toBe("owned")
  await expectToPlay(page)
})

test("without browser storage, the page shows a notice and still works @slow", async ({ page }) => {
  await page.addInitScript(() => {
    for (const name of ["indexedDB", "localStorage", "sessionStorage"])
      Object.defineProperty(window, name, {
        get: () => {
          throw new Error("no storage here")
        },
      })
  })
  await applyFirstExample(await EngineDriver.open(page))
  await expect(page.getByTestId("keep-notice")).toContainText("Browser storage is unavailable")
})

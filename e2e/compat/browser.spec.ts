import { expect, test, type Page } from "@playwright/test"
import { expectHalfDone } from "../support/course.ts"
import { openEditor } from "../support/editor.ts"
import { EngineDriver, skipSlowMotion } from "../support/engine-driver.ts"
import { clickControl, download, downloadText, savePicture } from "../support/page.ts"
import { Terminal } from "../support/terminal.ts"
import { browserStorage, fixture, fixturePath } from "./fixtures.ts"
import { isSampled } from "../support/sample.ts"
import { timeout } from "../support/timeout.ts"

/** Writes what the first release stored, and any further database entries, then opens the page. */
async function openWithStorage(page: Page, more: Record<string, unknown> = {}): Promise<void> {
  await page.goto("/licenses.html")
  await page.evaluate(
    async ([stored, extra]) => {
      Object.assign(localStorage, stored.localStorage)
      Object.assign(sessionStorage, stored.sessionStorage)
      const request = indexedDB.open("orrery", 1)
      request.onupgradeneeded = () => {
        const store = request.result.createObjectStore("clusters")
        for (const [key, value] of Object.entries({ ...stored.indexedDB.entries, ...extra })) store.put(value, key)
      }
      await new Promise((resolve) => (request.onsuccess = resolve))
    },
    [browserStorage, more] as const,
  )
  await page.goto("/")
}

async function importAndResume(page: Page, file: string): Promise<void> {
  await page.goto("/?lesson=none")
  await page.getByTestId("progress-file").setInputFiles(file)
  await expect(page.getByTestId("keep-notice")).toContainText("Backup restored")
  await page.getByTestId("lesson-desired-state").click()
  await expectHalfDone(page)
}

test("released browser storage resumes, keeps its originals, and moves to another browser @slow", async ({
  page,
  browser,
}) => {
  await openWithStorage(page)
  await expect(page.getByTestId("clock")).toHaveText("12:01:28")
  await expectHalfDone(page)
  await openEditor(page)
  await expect(page.getByTestId("monaco")).toContainText("größer")
  const terminal = await new Terminal(page).open()
  await terminal.press("ArrowUp")
  await terminal.expectText("kubectl delete pod web-plbpddsb8m-cj6zc")

  await clickControl(page, "clusters")
  await expect(page.getByTestId("kept")).toHaveCount(3)
  await savePicture(page, "backups")
  const original = browserStorage.indexedDB.entries[browserStorage.sessionStorage["orrery.cluster"] ?? ""]
  expect(JSON.parse(await downloadText(page.getByTestId("backup-original")))).toEqual(original?.saved)

  await page.getByTestId("lessons").click()
  const exported = await download(page.getByTestId("progress-save"))
  const other = await browser.newPage()
  await importAndResume(other, exported)
  await expect(other.getByTestId("clock")).toHaveText("12:01:28")
  await other.close()
})

test("a released progress file, which holds no cluster, resumes in a new one @slow", async ({ page }) => {
  await importAndResume(page, fixturePath("orrery-progress.json"))
  await expect(page.getByTestId("keep-notice")).toContainText("continue in a new one")
})

test("opening a link evicts nothing, and a cluster of an unknown format stays in backups @slow", async ({ page }) => {
  const [entry] = Object.values(browserStorage.indexedDB.entries)
  const copies = Array.from({ length: 10 }, (_, i) => [`copy-${i}`, { ...entry, id: `copy-${i}` }] as const)
  await openWithStorage(page, { ...Object.fromEntries(copies), odd: { id: "odd", keptAt: 1, saved: { version: 9 } } })
  await expect(page.getByTestId("clock")).toHaveText("12:01:28")
  await page.goto(`/${fixture("link-delete-pod.txt").trim()}.`)
  await expect(page.getByTestId("clock")).toHaveText("12:01:21")
  await clickControl(page, "clusters")
  await expect(page.getByTestId("kept")).toHaveCount(15)
  const { clusters } = JSON.parse(await downloadText(page.getByTestId("download-backup")))
  expect(clusters).toContainEqual({ id: "odd", keptAt: 1, saved: { version: 9 } })
})

test("the page requests persistent storage and reports a full quota @slow", async ({ page }) => {
  await page.addInitScript(() => {
    navigator.storage.persist = async () => document.body.toggleAttribute("data-persisted", true)
    IDBObjectStore.prototype.put = () => {
      throw new DOMException("full", "QuotaExceededError")
    }
  })
  await EngineDriver.open(page)
  await page.getByTestId("hint-apply").click()
  await expect(page.getByTestId("keep-notice")).toContainText("storage is full")
  await expect(page.locator("body")).toHaveAttribute("data-persisted")
})

if (isSampled(0, 2))
  test("a page written for the released embed API gets all its events @slow", async ({ page }) => {
    await page.context().route("**/released/**", (route) =>
      route.fulfill({
        path: fixturePath(
          route
            .request()
            .url()
            .replace(/^.*\/released\//, ""),
        ),
      }),
    )
    await page
      .context()
      .route("**/orrery/**", (route) => route.continue({ url: route.request().url().replace("/orrery/", "/") }))
    await skipSlowMotion(page)
    await page.goto("/released/embed/index.html")
    const log = page.locator("#log")
    const click = (id: string): Promise<void> => page.locator(`button#${id}`).dispatchEvent("click")
    async function expectReady(id: string): Promise<void> {
      await page.locator(`#${id}`).scrollIntoViewIfNeeded()
      for (const event of ["ready", "resize"])
        await expect(log).toContainText(`${id} ${event}`, { timeout: timeout(60) })
    }

    await expectReady("manifest")
    await expect(log).toContainText(/manifest ready .*"seed":7/)
    await click("seek")
    await expect(page.frameLocator("#manifest iframe").getByTestId("elapsed")).toContainText("12:05:00")
    await click("reset")
    await expect(log).toContainText(/manifest ready.*manifest ready/s)
    await expectReady("scenario")
    await click("solve")
    await expect(log).toContainText(/scenario check.*scenario passed/s)

    // Four more clusters start at once: free the CPU that the first two use.
    await page.locator("#manifest, #scenario").evaluateAll((done) => done.forEach((cluster) => cluster.remove()))
    await click("start")
    for (const id of ["link", "broken", "bare", "lesson"]) await expectReady(id)
    await expect(log).toContainText(/broken failed.*broken ready/s)
    await expect(log).toContainText(/bare ready .*"seed":3/)
    // The lesson holds its text in place until the reader uses it, which undoes the scrolling of a click.
    await page.frameLocator("#lesson iframe").getByTestId("choice-c").press("Space")
    await page.frameLocator("#lesson iframe").getByTestId("guess").click()
    await expect(log).toContainText("lesson predicted")
  })

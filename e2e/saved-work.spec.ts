// No reload, second tab or full disk costs anyone their work.
import type { Page } from "@playwright/test"
import { openEditor, savedDraft } from "./support/editor.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { clickControl, downloadText, savePicture, shareLink } from "./support/page.ts"
import { openCourseHome } from "./support/course.ts"

/** Small enough for the plain editor, which loads much faster than Monaco. */
const phone = { width: 400, height: 800 }

async function writeScratch(page: Page, text: string): Promise<void> {
  await openEditor(page)
  await page.getByTestId("editor-field").fill(text)
}

/** From the next page load on, delays opening saved work until the test dispatches a "replay" event. */
async function holdReplay(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const post = Reflect.get(Worker.prototype, "postMessage") as (this: Worker, message: unknown) => void
    Worker.prototype.postMessage = function (this: Worker, message: { readonly type: string }) {
      const send = (): void => post.call(this, message)
      if (message.type === "open") addEventListener("replay", send)
      else send()
    }
  })
}

test("a reload keeps a command that IndexedDB never got, and the terminal; a line typed meanwhile runs @medium", async ({
  page,
  cluster,
  terminal,
}) => {
  await terminal.run("cd /tmp")
  // Like a write that is still in progress when the page closes.
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = function (this: IDBObjectStore) {
      this.transaction.abort()
      return {} as IDBRequest<IDBValidKey>
    }
  })
  await terminal.run("kubectl create namespace kept")
  await terminal.expectText("namespace/kept created")
  await holdReplay(page)
  await page.reload()
  await terminal.focus()
  await terminal.submit("kubectl get namespace kept -o name; pwd")
  await expect(page.getByTestId("terminal-edge")).toContainText("as soon as the cluster is ready")
  await page.evaluate(() => dispatchEvent(new Event("replay")))
  await expect(page.getByTestId("terminal")).toHaveAttribute("data-mode", "running")
  await cluster.advance(2)
  await terminal.expectText(/namespace\/kept created\n.*get namespace kept.*\nnamespace\/kept\n\/tmp\n/)
})

test("a line typed as a link begins to open runs in the link's cluster @long", async ({ page, cluster, terminal }) => {
  await terminal.run("kubectl create namespace shared")
  const link = await shareLink(page)
  await holdReplay(page)
  // Going straight to the link would change only the fragment, without a page load.
  await page.goto("about:blank")
  await page.goto(link)
  await terminal.focus()
  await terminal.submit("kubectl get namespace shared -o name")
  await expect(page.getByTestId("terminal-edge")).toContainText("as soon as the cluster is ready")
  await page.evaluate(() => dispatchEvent(new Event("replay")))
  await expect(page.getByTestId("terminal")).toHaveAttribute("data-mode", "running")
  await cluster.advance(2)
  await terminal.expectText(/-o name\nnamespace\/shared\n/)
})

test("two tabs keep their scratch texts, and full storage shows a notice @medium", async ({ page, context }) => {
  const other = await context.newPage()
  for (const tab of [page, other]) {
    await tab.setViewportSize(phone)
    await EngineDriver.open(tab)
  }
  for (const [tab, text] of [
    [page, "# first"],
    [other, "# second"],
  ] as const) {
    await writeScratch(tab, text)
    await expect.poll(() => savedDraft(tab)).toBe(text)
  }
  await other.close()
  await page.reload()
  await openEditor(page)
  await expect(page.getByTestId("editor-field")).toHaveValue("# first")

  await page.evaluate(() => {
    for (let size = 1 << 22, i = 0; size >= 1; i++)
      try {
        localStorage.setItem(`filler-${i}`, "x".repeat(size))
      } catch {
        size >>= 1
      }
  })
  await writeScratch(page, "# more than there is room for")
  const notice = page.getByTestId("keep-notice")
  await expect(notice).toContainText("editor's text could not be saved")
  const backup = await downloadText(notice.getByRole("button", { name: "Download a backup" }))
  expect(JSON.parse(backup).editor).toMatchObject({
    scratch: "# more than there is room for",
    tabs: [{ text: "# second" }],
  })
})

test("a browser that may evict data offers a backup, which another browser adds to its own work @long", async ({
  page,
  browser,
  cluster,
}) => {
  await page.evaluate(() => {
    localStorage.removeItem("orrery.eviction-notice-shown")
    navigator.storage.persist = () => Promise.resolve(false)
  })
  await page.getByTestId("hint-apply").click()
  await cluster.advance(30)
  await expect(page.getByTestId("keep-notice")).toBeHidden()
  await openCourseHome(page)
  await expect(page.getByTestId("keep-notice")).toContainText("this browser, which may delete it")
  const backup = await downloadText(page.getByTestId("keep-notice").getByRole("button", { name: "Download a backup" }))

  const other = await browser.newPage()
  await EngineDriver.open(other)
  const restore = (text: string): Promise<void> =>
    other
      .getByTestId("backup-file")
      .setInputFiles({ name: "backup.json", mimeType: "application/json", buffer: Buffer.from(text) })
  const notice = other.getByTestId("keep-notice")
  await restore(backup.slice(0, 200))
  await expect(notice).toContainText("the file is incomplete or damaged")
  for (const added of [1, 0]) {
    await restore(backup)
    await expect(notice).toContainText(`Backup restored. Clusters added: ${added}.`)
  }
  await clickControl(other, "clusters")
  await expect(other.getByTestId("kept")).toHaveCount(2)
  await savePicture(other, "restored-clusters")
  await other
    .getByTestId("kept")
    .filter({ hasText: /Sandbox: .*\d{4}.*actions: 1/ })
    .click()
  await expect(other.getByText(/3 wanted, 3 ready|3\/3 ready/).first()).toBeVisible()
  await other.close()
})

test("the sandbox and a lesson each keep their own cluster and terminal @slow", async ({ page, terminal }) => {
  await terminal.run("kubectl run mine --image=nginx")
  await terminal.type("echo unfinished")
  const pod = page.locator("[data-card='pods/default/mine']")
  await expect(pod).toBeVisible()
  await openCourseHome(page)
  await page.getByTestId("lesson-orchestration").click()
  await expect(page.getByTestId("lesson-text")).toBeVisible()
  await terminal.open()
  await terminal.type("echo lesson")
  await terminal.expectText(/^\S+ echo lesson$/)
  await clickControl(page, "go-sandbox")
  await expect(pod).toBeVisible()
  await terminal.expectText(/pod\/mine created\n\S+ echo unfinished$/)
})

// A file that names no profile gets the latest. What 0.6.0 stored of such a file keeps the first.
import { expect, test, type Page } from "@playwright/test"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { timeout } from "./support/timeout.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))

const lesson = `---
id: unnamed
title: No profile
minutes: 1
start: []
cluster: {zones: 1, nodes: 1}
goals:
- {id: never, expect: "exists('Namespace', 'never')"}
---
:::predict{#guess answer="b"}
Can namespaces be nested?

- a: Yes
- b: No
:::
:::check{goal="never"}
This cluster has {{ exists('StorageClass', 'standard') ? 'the storage of the cloud' : 'no storage' }}.
:::
:::explain{for="guess"}
They are flat.
:::
`

/** Changes what is stored in the page's origin, from a page that does not run Orrery. */
async function changeDatabase(page: Page, name: string, change: "asOldImports" | "clear"): Promise<void> {
  await page.goto("/licenses.html")
  await page.evaluate(
    async (given) => {
      const opening = indexedDB.open(given.name)
      await new Promise((resolve) => (opening.onsuccess = resolve))
      const database = opening.result
      const transaction = database.transaction(database.objectStoreNames, "readwrite")
      const store = transaction.objectStore(database.objectStoreNames[0] ?? "")
      const all = store.getAll()
      all.onsuccess = () => {
        if (given.change === "clear") return void store.clear()
        for (const { defaultProfile: _, ...entry } of all.result) store.put(entry, entry.key)
      }
      await new Promise((resolve) => (transaction.oncomplete = resolve))
      database.close()
    },
    { name, change },
  )
}

async function expectTaskWith(page: Page, storage: string): Promise<void> {
  await expect(page.getByTestId("lesson-pane")).toContainText(`This cluster has ${storage}.`)
}

async function answer(page: Page): Promise<void> {
  // The next step's text is evaluated once, and a cluster that is still starting has no StorageClass yet.
  await expect(page.getByTestId("clock")).toHaveText(/^12:0[1-9]/, { timeout: timeout(60) })
  await page.getByTestId("choice-b").click()
  await page.getByTestId("guess").click()
}

test.beforeEach(({ context }) =>
  context.route("**/unnamed/*", (route) =>
    route.request().url().endsWith("lesson.md") ? route.fulfill({ body: lesson }) : route.fulfill({ status: 404 }),
  ),
)

const fromUrl = "/?lesson=unnamed/lesson.md"

test("a lesson that names no profile gets the latest, also from storage @slow", async ({ page }) => {
  await page.goto(fromUrl)
  await expect(page.getByTestId("lesson-pane")).toContainText("Can namespaces be nested?")
  await page.goto("/?lesson=unnamed")
  await answer(page)
  await expectTaskWith(page, "the storage of the cloud")
})

test("an earlier import keeps the first profile, and so does its learner after a new import @slow", async ({
  page,
}) => {
  await page.goto(fromUrl)
  await expect(page.getByTestId("lesson-pane")).toContainText("Can namespaces be nested?")
  await changeDatabase(page, "orrery-imports", "asOldImports")
  await page.evaluate(() => localStorage.removeItem("orrery.progress.v2"))
  await page.goto("/?lesson=unnamed")
  await answer(page)
  await expectTaskWith(page, "no storage")

  // Without the saved cluster, the lesson has to continue in a new one.
  await changeDatabase(page, "orrery", "clear")
  await page.goto(fromUrl)
  await expect(page.getByTestId("keep-notice")).toContainText("you continue in a new one")
  await expectTaskWith(page, "no storage")
})

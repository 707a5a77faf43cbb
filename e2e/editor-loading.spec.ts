// The plain editor is used while Monaco downloads.
import { expect, test, type Page } from "@playwright/test"
import { expectDraft, monaco } from "./support/editor.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { showTool } from "./support/page.ts"

/** Clicks into the plain editor. Returns a function that lets Monaco load, and waits for it. */
async function openSlowly(page: Page): Promise<() => Promise<void>> {
  let allowDownload: (() => void) | undefined
  const allowed = new Promise<void>((resolve) => (allowDownload = resolve))
  await page.route(/monaco-editor/, async (route) => {
    await allowed
    await route.continue()
  })
  await EngineDriver.open(page)
  if (!(await page.getByTestId("editor").isVisible())) await showTool(page, "editor")
  await page.getByTestId("editor-field").click({ position: { x: 4, y: 12 } })
  return async () => {
    allowDownload?.()
    await expect(monaco(page).locator(".view-lines")).toBeVisible()
  }
}

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

test("a paste replaces the text that was selected before Monaco loaded @slow", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"])
  const load = await openSlowly(page)
  await page.evaluate(() => navigator.clipboard.writeText("kind: Mine"))
  await press(page, "ControlOrMeta+a")
  await load()
  await press(page, "ControlOrMeta+v")
  await expectDraft(page, "kind: Mine")
})

test("typed text and a backward selection carry over to Monaco @slow", async ({ page }) => {
  const load = await openSlowly(page)
  await press(page, "ControlOrMeta+a")
  await page.keyboard.type("# one\n# 12345")
  await press(page, "ArrowLeft", "Shift+ArrowLeft", "Shift+ArrowLeft")
  await load()
  await press(page, "Shift+ArrowLeft", "0")
  await expectDraft(page, "# one\n# 105")
})

test("Monaco takes no focus that has left the editor @slow", async ({ page }) => {
  const load = await openSlowly(page)
  await page.getByTestId("apply").focus()
  await load()
  await expect(page.getByTestId("apply")).toBeFocused()
})

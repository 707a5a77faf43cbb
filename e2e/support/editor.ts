// Actions and checks for the manifest editor.
import { expect, type Locator, type Page } from "@playwright/test"
import { press } from "./keyboard.ts"
import { clickControl, showTool } from "./page.ts"

export const monaco = (page: Page): Locator => page.getByTestId("editor").getByTestId("monaco")

/** Opens the editor and waits for Monaco, or for the plain text area on a small screen. */
export async function openEditor(page: Page): Promise<void> {
  if (!(await page.getByTestId("editor").isVisible())) await showTool(page, "editor")
  const isCompact = (await page.locator("[data-layout=compact]").count()) > 0
  if (isCompact) return expect(page.getByTestId("editor-field")).toBeVisible()
  // Hovering starts the download of Monaco.
  await page.getByTestId("editor").hover()
  await expect(monaco(page).locator(".view-lines")).toBeVisible()
}

/** Replaces the editor's text by pasting from the clipboard. */
export async function pasteText(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"])
  await page.evaluate((value) => navigator.clipboard.writeText(value), text)
  const textArea = page.getByTestId("editor-field")
  const lines = monaco(page).locator(".view-lines")
  await expect(textArea.or(lines)).toBeVisible()
  if (await textArea.isVisible()) await textArea.focus()
  else await lines.click({ position: { x: 4, y: 4 } })
  await press(page.getByTestId("editor"), "ControlOrMeta+a", "ControlOrMeta+v")
}

export async function loadExample(page: Page, name: string): Promise<void> {
  await clickControl(page, `example-${name}`)
}

/** The draft in local storage. The editor saves it half a second after the last change. */
export const savedDraft = (page: Page): Promise<string> =>
  page.evaluate(() => localStorage.getItem("orrery.draft") ?? "")

/** Checks that Monaco shows exactly this short text, and that it is saved. */
export async function expectDraft(page: Page, text: string): Promise<void> {
  await expect.poll(() => savedDraft(page), { intervals: [100] }).toBe(text)
  const shownText = (): Promise<string> =>
    monaco(page)
      .locator(".view-line")
      .evaluateAll((lines: HTMLElement[]) =>
        lines
          .toSorted((a, b) => a.offsetTop - b.offsetTop)
          .map((line) => line.textContent.replaceAll("\u00a0", " "))
          .join("\n"),
      )
  await expect.poll(shownText).toBe(text)
}

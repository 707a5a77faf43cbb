// Uses a task's inline editor through the clipboard, because Monaco renders only the lines in view.
import type { Locator } from "playwright"
import { parseDocument } from "yaml"
import { manifestStyle } from "../../src/core/base/portable-object.ts"
import { readChange } from "../../src/teaching/lessons/read/edit.ts"
import { press } from "./keyboard.ts"

/** Focuses the text, once Monaco has replaced the plain field on a large screen. */
export async function focusText(editor: Locator): Promise<void> {
  const page = editor.page()
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"])
  await editor.hover()
  if ((await page.locator("[data-layout=compact]").count()) === 0) await editor.locator(".view-lines").waitFor()
  await editor.getByRole("textbox").first().focus()
}

export async function copyAll(editor: Locator): Promise<string> {
  await focusText(editor)
  // An empty field copies nothing.
  await editor.page().evaluate(() => navigator.clipboard.writeText(""))
  await press(editor, "ControlOrMeta+a", "ControlOrMeta+c")
  return editor.page().evaluate(() => navigator.clipboard.readText())
}

export async function paste(editor: Locator, text: string): Promise<void> {
  await editor.page().evaluate((value) => navigator.clipboard.writeText(value), text)
  await press(editor, "ControlOrMeta+v")
}

/** Edits the mapping `at` as a `change` block says. */
export async function makeChange(editor: Locator, at: readonly string[], change: string): Promise<void> {
  const fields = readChange(change)
  if (typeof fields === "string") throw new Error(fields)
  const manifest = parseDocument(await copyAll(editor), manifestStyle)
  if (!manifest.getIn(at)) manifest.setIn(at, manifest.createNode({}))
  for (const [name, value] of Object.entries(fields))
    if (value === null) manifest.deleteIn([...at, name])
    else manifest.setIn([...at, name], value)
  await press(editor, "ControlOrMeta+a")
  await paste(editor, manifest.toString(manifestStyle))
}

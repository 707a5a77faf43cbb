import { readFileSync } from "node:fs"
import { monaco, openEditor, pasteText } from "./support/editor.ts"
import { expect, test } from "./support/fixtures.ts"
import { expectFocusIn, press, typeText } from "./support/keyboard.ts"
import { clickControl, expectAccessible } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`

test("the editor and the terminal share files @slow", async ({ page, cluster }) => {
  const editor = monaco(page)
  await openEditor(page)
  const chooser = page.waitForEvent("filechooser")
  await clickControl(page, "file-open")
  const buffer = Buffer.from(`\ufeff${configMap("uploaded")}`, "utf16le")
  await (await chooser).setFiles({ name: "app.yaml", mimeType: "text/yaml", buffer })
  await cluster.advanceUntil(editor.getByText("uploaded"))

  await pasteText(page, configMap("edited"))
  const unsaved = page.getByLabel("Unsaved changes")
  await expect(unsaved).toBeVisible()
  await expectAccessible(page)
  await press(editor, "Control+s")
  await cluster.advanceUntil(() => unsaved.isHidden())
  const terminal = await new Terminal(page, cluster).open()
  await terminal.run("kubectl apply -f app.yaml")
  await terminal.expectText("configmap/edited created")

  await terminal.submit("nano app.yaml")
  await cluster.advanceUntil(page.getByTestId("task-save"))
  await expectFocusIn(editor)
  await pasteText(page, configMap("from-vi"))
  await page.getByTestId("task-save").click()
  await terminal.finish()
  await terminal.run("sed -i s/from-vi/from-sed/ app.yaml")
  await expect(editor).toContainText("from-sed")
  const download = page.waitForEvent("download")
  await clickControl(page, "file-download")
  expect(readFileSync(await (await download).path(), "utf8")).toBe(configMap("from-sed"))

  await page.getByRole("button", { name: "Scratch" }).click()
  await clickControl(page, "file-save-as")
  await typeText(page.getByLabel("File name"), "app.yaml\n")
  await expect(page.getByTestId("file-errors")).toContainText("already exists")
})

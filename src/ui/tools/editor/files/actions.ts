import { createStore } from "zustand/vanilla"
import { baseName } from "../../../../core/base/base-name.ts"
import { isBinary } from "../../../../core/base/binary-text.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { downloadText } from "../../../platform/download.ts"
import { draft, showBuffer, replaceText, moveTab, setFileTabs } from "../draft.ts"
import { saveTask } from "../task.ts"
import { bytesMax, checkLimits, documentsMax, megabytes } from "../limits.ts"
import { displayPath, resolvePath } from "./paths.ts"
import { withCopy } from "./copies.ts"
import { movedTo, syncTab, type FileTab } from "./tab.ts"
import { clearFileErrors, reportFileError, writeFile } from "./write-file.ts"
import { world } from "../../../cluster/engine/world.ts"

type Prompt = { readonly type: "create" | "saveAs" } | { readonly type: "close"; readonly path: string }

/** The question shown above the editor, if any. */
export const filePrompt = createStore<{ readonly prompt: Prompt | undefined }>()(() => ({ prompt: undefined }))

/** Shows a question, or hides it. */
export const showPrompt = (prompt: Prompt | undefined): void => filePrompt.setState({ prompt })

/** The tabs as they were at the last restart, until their files change. */
let beforeRestart: readonly FileTab[] = []

/** Call it before a restart resets the laptop's files. An open file that this changes is kept in a copy. */
export function keepOpenFiles(): void {
  beforeRestart = draft.getState().tabs
}

world.subscribe(({ files }, { files: before }) => {
  if (files === before) return
  for (const { path } of draft.getState().tabs) {
    const target = movedTo(path, before, files)
    if (target !== undefined) moveTab(path, target)
  }
  const { tabs } = draft.getState()
  const synced = tabs.map((tab) => syncTab(tab, files.get(tab.path)))
  const replaced = tabs.filter(({ text }, i) => text !== synced[i]?.text)
  const reset = beforeRestart.filter(({ path, text }) => replaced.some((tab) => tab.path === path && tab.text === text))
  beforeRestart = beforeRestart.filter((tab) => !reset.includes(tab))
  setFileTabs(reset.reduce<readonly FileTab[]>((all, { path, text }) => withCopy(all, path, text), synced))
  showBuffer(draft.getState().path)
})

/** Shows a file's tab, opening it with `text` if there is none. */
export function openFile(path: string, text: string): void {
  const { tabs } = draft.getState()
  if (!tabs.some((tab) => tab.path === path)) setFileTabs([...tabs, { path, text, base: text }])
  showBuffer(path)
}

/** Opens a file that the user chose from the laptop, or says why the editor cannot show it. */
export function openLaptopFile(path: string, text: string): void {
  clearFileErrors()
  const name = displayPath(path)
  if (isBinary(text)) reportFileError(translateMessage("files>notText", { name }))
  else if (checkLimits(text))
    reportFileError(translateMessage("files>notEditable", { name, size: megabytes(bytesMax), documents: documentsMax }))
  else openFile(path, text)
}

/** Shows a text as an unsaved edit of a file in the home directory. */
export function replaceFile(name: string, text: string): void {
  const path = resolvePath(name)
  if (path === undefined) return
  draft.getState().task?.interrupt()
  openFile(path, world.getState().files.get(path) ?? "")
  replaceText(text)
}

/** Closes a tab, discarding unsaved changes. The file stays on the laptop. */
export function closeFile(path: string): void {
  const { tabs, path: active } = draft.getState()
  if (active === path) showBuffer(tabs[tabs.findIndex((tab) => tab.path === path) - 1]?.path)
  setFileTabs(tabs.filter((tab) => tab.path !== path))
  showPrompt(undefined)
}

/** Saves a tab's text and closes the tab, which stays open if the text cannot be saved. */
export async function saveAndClose(path: string): Promise<void> {
  const textOfTab = (): string | undefined => draft.getState().tabs.find((tab) => tab.path === path)?.text
  const text = textOfTab()
  // The user can go on typing while the file is written.
  if (text !== undefined && (await writeFile(path, text)) && textOfTab() === text) closeFile(path)
}

/** Saves the text in the editor. The scratch tab asks for a name first. */
export function saveFile(): void {
  const { path, text, task } = draft.getState()
  clearFileErrors()
  if (task) saveTask()
  else if (path === undefined) showPrompt({ type: "saveAs" })
  else void writeFile(path, text)
}

/** Saves text under a new name and opens it. Never overwrites a file or tab. Returns whether it worked. */
export async function createFile(name: string, text: string): Promise<boolean> {
  clearFileErrors()
  const path = resolvePath(name)
  if (
    path === undefined ||
    world.getState().files.has(path) ||
    draft.getState().tabs.some((tab) => tab.path === path)
  ) {
    reportFileError(translateMessage(path === undefined ? "files>invalidName" : "files>exists", { name }))
    return false
  }
  if (!(await writeFile(path, text))) return false
  openFile(path, text)
  return true
}

/** Downloads the text in the editor to the user's computer. */
export function downloadFile(): void {
  const { path = "manifest.yaml", text } = draft.getState()
  downloadText(baseName(path), text, "application/octet-stream")
}

import { createStore } from "zustand/vanilla"
import { baseName } from "../../../core/base/base-name.ts"
import { isBinary } from "../../../core/base/binary-text.ts"
import { translateMessage } from "../../../messages/format.ts"
import { laptopFiles } from "../../engine/laptop-files.ts"
import { downloadText } from "../../platform/download.ts"
import { draft, showBuffer, setDraftText } from "../draft.ts"
import { saveTask } from "../task.ts"
import { bytesMax, checkLimits, documentsMax, megabytes } from "../limits.ts"
import { displayPath, resolvePath } from "./paths.ts"
import { syncTab } from "./tab.ts"
import { clearFileErrors, reportFileError, writeFile } from "./write-file.ts"

type Prompt = { readonly type: "create" | "saveAs" } | { readonly type: "close"; readonly path: string }

/** The question shown above the editor, if any. */
export const filePrompt = createStore<{ readonly prompt: Prompt | undefined }>()(() => ({ prompt: undefined }))

/** Shows a question, or hides it. */
export const showPrompt = (prompt: Prompt | undefined): void => filePrompt.setState({ prompt })

laptopFiles.subscribe((files) => {
  draft.setState(({ tabs }) => ({ tabs: tabs.map((tab) => syncTab(tab, files.get(tab.path))) }))
  showBuffer(draft.getState().path)
})

/** Shows a file's tab, opening it with `text` if there is none. */
export function openFile(path: string, text: string): void {
  const { tabs } = draft.getState()
  if (!tabs.some((tab) => tab.path === path)) draft.setState({ tabs: [...tabs, { path, text, base: text }] })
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
  draft.getState().task?.done(null)
  openFile(path, laptopFiles.getState().get(path) ?? "")
  setDraftText(text)
}

/** Closes a tab, discarding unsaved changes. The file stays on the laptop. */
export function closeFile(path: string): void {
  const { tabs, path: active } = draft.getState()
  if (active === path) showBuffer(tabs[tabs.findIndex((tab) => tab.path === path) - 1]?.path)
  draft.setState({ tabs: tabs.filter((tab) => tab.path !== path) })
  showPrompt(undefined)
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
    laptopFiles.getState().has(path) ||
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

import { decodeText, isDecodable } from "../../../base/decode-text.ts"
import { translateMessage } from "../../../messages/format.ts"
import { showTab } from "../../state/settings.ts"
import { bytesMax, documentsMax, megabytes, checkLimits } from "../limits.ts"
import { openFile } from "./actions.ts"
import { isHidden, isManifestName, resolvePath } from "./paths.ts"
import { clearFileErrors, reportFileError, writeFile } from "./write-file.ts"

/** A file from the user's computer, and its path from the folder that was opened. */
export interface Upload {
  readonly name: string
  readonly file: File
}

const filesMax = 200
/** The remaining files of a large folder are listed in the File menu. */
const tabsMax = 5

/** Opens the browser's file picker and copies the selection to the laptop. */
export function pickFiles(kind: "files" | "folder"): void {
  const input = document.createElement("input")
  input.type = "file"
  input.multiple = true
  input.webkitdirectory = kind === "folder"
  input.addEventListener("change", () => {
    const visible = [...(input.files ?? [])].filter((file) => !isHidden(file.webkitRelativePath))
    void importFiles(visible.map((file) => ({ name: file.webkitRelativePath || file.name, file })))
  })
  input.click()
}

/** Copies dropped files and folders to the laptop. Call it during the drop event: the browser empties `items` after. */
export const dropItems = (items: DataTransferItemList): Promise<void> => importFiles(droppedFiles(items))

/** The files of a drop, including those in folders. Call it during the drop event. */
export const droppedFiles = (items: DataTransferItemList): AsyncIterable<Upload> =>
  walk([...items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []))

async function* walk(entries: readonly (FileSystemEntry | File)[]): AsyncGenerator<Upload> {
  for (const entry of entries) {
    if (entry instanceof File) yield { name: entry.name, file: entry }
    else if (entry.isDirectory) yield* walk(await childrenOf(entry as FileSystemDirectoryEntry))
    else {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))
      yield { name: entry.fullPath.slice(1), file }
    }
  }
}

async function childrenOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader()
  const children: FileSystemEntry[] = []
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
    if (batch.length === 0) return children.filter(({ name }) => !isHidden(name))
    children.push(...batch)
  }
}

/** Copies files to the laptop's home directory and opens the first few. */
export async function importFiles(source: Iterable<Upload> | AsyncIterable<Upload>): Promise<void> {
  clearFileErrors()
  showTab("editor")
  try {
    const uploads: Upload[] = []
    for await (const upload of source) {
      uploads.push(upload)
      if (uploads.length > filesMax) return reportFileError(translateMessage("files>tooMany", { max: filesMax }))
    }
    if (uploads.length === 0) return reportFileError(translateMessage("files>empty"))
    uploads.sort((a, b) => a.name.localeCompare(b.name))
    const copied = (await Promise.all(uploads.map(copy))).filter((file) => file !== undefined)
    const manifests = copied.filter(({ path }) => isManifestName(path))
    for (const { path, text } of (manifests.length > 0 ? manifests : copied).slice(0, tabsMax)) openFile(path, text)
  } catch (error) {
    reportFileError(translateMessage("files>unreadable", { reason: String(error) }))
  }
}

async function copy({ name, file }: Upload): Promise<{ readonly path: string; readonly text: string } | undefined> {
  const path = resolvePath(name)
  // A UTF-16 file can be twice the size of its text.
  const bytes = file.size > 2 * bytesMax ? undefined : new Uint8Array(await file.arrayBuffer())
  const text = bytes ? decodeText(bytes) : ""
  if (!bytes || checkLimits(text))
    reportFileError(translateMessage("files>tooLarge", { name, size: megabytes(bytesMax), documents: documentsMax }))
  else if (path === undefined || text.includes("\0")) reportFileError(translateMessage("files>notText", { name }))
  else if (!isDecodable(bytes)) reportFileError(translateMessage("files>encoding", { name }))
  else if (await writeFile(path, text)) return { path, text }
  return undefined
}

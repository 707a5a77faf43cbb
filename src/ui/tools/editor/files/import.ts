import { isBinary } from "../../../../core/base/binary-text.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { showTab } from "../../../view-state/settings.ts"
import { isEditable, uploadLimits } from "../limits.ts"
import { openFile } from "./actions.ts"
import { displayPath, isClutter, isHidden, isManifestName } from "./paths.ts"
import type { LaptopFile, Upload } from "./uploads.ts"
import { clearFileErrors, reportFileError, unpackArchive, writeFile } from "./write-file.ts"

/** The remaining files of a large folder are listed in the File menu. */
const tabsMax = 5

/** Opens the browser's file picker and copies the selection to the laptop. */
export function pickFiles(kind: "files" | "folder"): void {
  const input = document.createElement("input")
  input.type = "file"
  input.multiple = true
  input.webkitdirectory = kind === "folder"
  input.addEventListener("change", () => {
    const visible = [...(input.files ?? [])].filter((file) => !isClutter(file.webkitRelativePath))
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
    if (batch.length === 0) return children.filter(({ name }) => !isClutter(name))
    children.push(...batch)
  }
}

/** Copies files to the laptop's home directory and opens the first few. */
export async function importFiles(source: Iterable<Upload> | AsyncIterable<Upload>): Promise<void> {
  clearFileErrors()
  showTab("editor")
  const { readUploads, UploadRefused } = await import("./uploads.ts")
  try {
    let skipped = 0
    const files = await readUploads(source, (message) => {
      skipped++
      reportFileError(message)
    })
    if (files.length === 0 && skipped === 0) reportFileError(translateMessage("files>empty"))
    if (await copy(files)) show(files)
  } catch (error) {
    const reason = String(error)
    reportFileError(error instanceof UploadRefused ? error.message : translateMessage("files>unreadable", { reason }))
  }
}

/** A few small texts are each saved by a readable command. Anything else goes in archives. */
async function copy(files: readonly LaptopFile[]): Promise<boolean> {
  if (files.length <= tabsMax && files.every(({ text }) => isEditable(text)))
    return (await Promise.all(files.map(({ path, text }) => writeFile(path, text)))).every(Boolean)
  const { archiveBytesMax, archiveOf, inBatches } = await import("./uploads.ts")
  for (const batch of inBatches(files)) {
    const { path, text, size } = batch[0] as LaptopFile
    // A large file that does not compress fits into a command's input only as it is.
    const archive = size > archiveBytesMax && isBinary(text) ? undefined : await archiveOf(batch)
    const isCopied =
      archive && archive.length <= uploadLimits.fileBytes ? unpackArchive(path, archive) : writeFile(path, text)
    if (!(await isCopied)) return false
  }
  return true
}

const projectFilesMax = 50

/** Opens the first few files, nearest to the top first, and says where the others are. */
function show(files: readonly LaptopFile[]): void {
  const depth = ({ path }: LaptopFile): number => path.split("/").length
  const visible = files.filter(({ path }) => !isHidden(path)).toSorted((a, b) => depth(a) - depth(b))
  const manifests = visible.filter(({ path }) => isManifestName(path))
  const preferred = manifests.length > 0 ? manifests : visible
  const topmost =
    files.length > tabsMax ? preferred.filter((file) => depth(file) === depth(preferred[0] ?? file)) : preferred
  // Among the chapters of a whole repository, any choice would be arbitrary.
  const isRepository = files.length > projectFilesMax
  const opened = topmost.slice(0, isRepository ? 0 : tabsMax).filter(({ text }) => isEditable(text))
  for (const { path, text } of opened) openFile(path, text)
  if (opened.length === files.length) return
  const tops = [...new Set(files.map(({ path }) => displayPath(path).replace(/(?<=.\/).*/, "")))]
  const names = tops.slice(0, tabsMax).join(", ") + (tops.length > tabsMax ? ", …" : "")
  reportFileError(
    translateMessage(files.length === 1 ? "files>copiedOne" : "files>copied", {
      names,
      files: files.length.toLocaleString("en"),
    }),
  )
}

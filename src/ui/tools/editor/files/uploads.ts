// Turns files and zips from the user's computer into laptop files, within the limits. Loaded on demand.
import { base64OfBytes } from "../../../../core/base/base64.ts"
import { byteArrayOf, bytesOfArray } from "../../../../core/base/binary-text.ts"
import { decodeText, fileTextOfUpload, isDecodable } from "../../../../core/base/decode-text.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { writeTar } from "../../../../core/base/tar-format.ts"
import { isZipName, readZip, type ZipFile } from "../../../../core/base/zip.ts"
import { megabytes, uploadLimits } from "../limits.ts"
import { isClutter, isManifestName, resolvePath } from "./paths.ts"

/** A file from the user's computer, and its path from the folder that was opened. */
export interface Upload {
  readonly name: string
  readonly file: File
}

export interface LaptopFile {
  readonly path: string
  readonly text: string
  readonly size: number
}

/** Says why nothing at all is copied. */
export class UploadRefused extends Error {}

/** Returns a function that counts a file, and tells whether it is small enough. It throws when there are too many. */
function budget(skip: (message: string) => void): (name: string, size: number) => boolean {
  let [count, total] = [0, 0]
  return (name, size) => {
    const fits = size <= uploadLimits.fileBytes
    if (!fits) skip(translateMessage("files>tooLarge", { name, size: megabytes(uploadLimits.fileBytes) }))
    total += fits ? size : 0
    if (++count <= uploadLimits.files && total <= uploadLimits.totalBytes) return fits
    const limits = { max: uploadLimits.files.toLocaleString("en"), size: megabytes(uploadLimits.totalBytes) }
    throw new UploadRefused(translateMessage("files>tooMany", limits))
  }
}

/** The files of a zip, in one folder: the zip's own top-level folder, or else one named after it. */
function unzip(name: string, bytes: Uint8Array, admit: ReturnType<typeof budget>): readonly ZipFile[] {
  const files = readZip(bytes, ({ path, size }) => !/(^|\/)\.\.\//.test(path) && !isClutter(path) && admit(path, size))
  const tops = new Set(files.map(([path]) => /^[^/]*\//.exec(path)?.[0]))
  const folder = tops.size === 1 && !tops.has(undefined) ? "" : `${name.slice(0, -".zip".length)}/`
  return files.map(([path, content]) => [folder + path, content])
}

/** Reads all uploads, after checking their sizes. `skip` is told about each file that is left out. */
export async function readUploads(
  source: Iterable<Upload> | AsyncIterable<Upload>,
  skip: (message: string) => void,
): Promise<LaptopFile[]> {
  const admit = budget(skip)
  const isUnpacked = ({ name, file }: Upload): boolean =>
    isZipName(name) && !name.includes("/") && file.size <= uploadLimits.totalBytes
  const uploads: Upload[] = []
  for await (const upload of source)
    if (isUnpacked(upload) || admit(upload.name, upload.file.size)) uploads.push(upload)
  const contents = await Promise.all(
    uploads.map(async (upload): Promise<readonly ZipFile[]> => {
      const bytes = new Uint8Array(await upload.file.arrayBuffer())
      return isUnpacked(upload) ? unzip(upload.name, bytes, admit) : [[upload.name, bytes]]
    }),
  )
  return contents
    .flat()
    .toSorted(([a], [b]) => a.localeCompare(b))
    .flatMap(([name, bytes]) => {
      const path = resolvePath(name)
      if (path !== undefined && (!isManifestName(name) || isDecodable(bytes)))
        return { path, size: bytes.length, text: fileTextOfUpload(bytes) }
      skip(translateMessage(path === undefined ? "files>badPath" : "files>encoding", { name }))
      return []
    })
}

/** Even if it does not compress, an archive of this size fits into one command's input as base64. */
export const archiveBytesMax = 7_000_000
/** A tar entry's header, long name and padding. */
const entryBytes = 2_048

/** Divides files into groups that each fit into an archive. A file that is larger has a group of its own. */
export function inBatches(files: readonly LaptopFile[]): LaptopFile[][] {
  const batches: LaptopFile[][] = []
  let room = 0
  for (const file of files) {
    if (file.size + entryBytes > room) {
      batches.push([])
      room = archiveBytesMax
    }
    batches.at(-1)?.push(file)
    room -= file.size + entryBytes
  }
  return batches
}

/** A gzipped tar file with paths from the root, in base64. It keeps recordings, saves and links small. */
export async function archiveOf(files: readonly LaptopFile[]): Promise<string> {
  // A browser does not tell which files are executable.
  const entries = files.map(({ path, text }) => ({
    name: path.slice(1),
    mode: text.startsWith("#!") ? 0o755 : 0o644,
    text,
  }))
  const tar = new Blob([byteArrayOf(writeTar(entries, 0)) as Uint8Array<ArrayBuffer>])
  const compressed = await new Response(tar.stream().pipeThrough(new CompressionStream("gzip"))).arrayBuffer()
  return base64OfBytes(bytesOfArray(new Uint8Array(compressed)))
}

/** Whether a zip holds lessons or scenarios, which are opened instead of copied to the laptop. */
export async function holdsCourse(file: File): Promise<boolean> {
  if (file.size > uploadLimits.totalBytes) return true
  let [hasLesson, room] = [false, archiveBytesMax]
  try {
    const files = readZip(new Uint8Array(await file.arrayBuffer()), ({ path, size }) => {
      hasLesson ||= /(^|\/)lesson\.md$/.test(path)
      return isManifestName(path) && (room -= size) > 0
    })
    return hasLesson || files.some(([, bytes]) => /^\W*kind"?: *["']?Scenario\b/m.test(decodeText(bytes)))
  } catch {
    return true
  }
}

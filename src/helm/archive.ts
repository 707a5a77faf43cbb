// Chart archives and gzip. Simulated disks hold text, so bytes are stored as characters with codes below 256.
import { gunzipSync, gzipSync, strFromU8, strToU8 } from "fflate"
import { commandError } from "../command-kit/errors.ts"

/** The texts of files by relative path. */
export type FileTree = ReadonlyMap<string, string>

const unpackedMax = 20_000_000

export const bytesAsText = (bytes: Uint8Array): string => strFromU8(bytes, true)
export const textAsBytes = (text: string): Uint8Array => strToU8(text, true)

export const gzip = (bytes: Uint8Array): Uint8Array => gzipSync(bytes, { mtime: 0 })

export function gunzip(bytes: Uint8Array): Uint8Array {
  if (bytes.length < 18 || bytes[0] !== 0x1f || bytes[1] !== 0x8b) throw commandError("gzip: invalid header")
  const size = new DataView(bytes.buffer, bytes.byteOffset).getUint32(bytes.length - 4, true)
  if (size > unpackedMax) throw commandError(`archives of more than ${unpackedMax} bytes are not simulated`)
  try {
    return gunzipSync(bytes)
  } catch {
    throw commandError("gzip: corrupt input")
  }
}

const blockSize = 512
/** Offsets and lengths in a ustar header. */
const header = {
  name: [0, 100],
  mode: [100, 8],
  size: [124, 12],
  checksum: [148, 8],
  type: [156, 1],
  magic: [257, 8],
  prefix: [345, 155],
} as const
type HeaderField = keyof typeof header

const paddedSize = (size: number): number => Math.ceil(size / blockSize) * blockSize

function tarEntry(path: string, text: string): string {
  const content = strToU8(text)
  const block = new Uint8Array(blockSize + paddedSize(content.length))
  const write = (field: HeaderField, value: string): void => {
    const [offset, length] = header[field]
    if (strToU8(value).length > length) throw commandError(`the path is too long for an archive: ${path}`)
    block.set(strToU8(value), offset)
  }
  const slash = path.length > header.name[1] ? path.lastIndexOf("/") : -1
  write("prefix", path.slice(0, Math.max(0, slash)))
  write("name", path.slice(slash + 1))
  write("mode", "0000644")
  write("size", content.length.toString(8).padStart(11, "0"))
  write("type", "0")
  write("magic", "ustar\u000000")
  write("checksum", " ".repeat(header.checksum[1]))
  write(
    "checksum",
    `${block
      .reduce((sum, byte) => sum + byte, 0)
      .toString(8)
      .padStart(6, "0")}\0`,
  )
  block.set(content, blockSize)
  return bytesAsText(block)
}

/** A .tgz with the files in one top-level folder. */
export function packArchive(folder: string, files: FileTree): string {
  const entries = [...files].map(([path, text]) => tarEntry(`${folder}/${path}`, text))
  return bytesAsText(gzip(textAsBytes(entries.join("") + "\0".repeat(2 * blockSize))))
}

/** The regular files of a .tgz, without its top-level folder. */
export function unpackArchive(archive: string): FileTree {
  const tar = gunzip(textAsBytes(archive))
  const files = new Map<string, string>()
  for (let start = 0; tar[start];) {
    const read = (field: HeaderField): string => {
      const [offset, length] = header[field]
      return strFromU8(tar.subarray(start + offset, start + offset + length)).replace(/\0[^]*/, "")
    }
    const size = Number.parseInt(read("size"), 8)
    if (!(size >= 0)) throw commandError("archive/tar: invalid tar header")
    const path = [read("prefix"), read("name")]
      .filter((part) => part !== "")
      .join("/")
      .split("/")
      .slice(1)
    if (path.includes("..")) throw commandError("chart illegally references parent directory")
    if (read("type") === "0")
      files.set(path.join("/"), strFromU8(tar.subarray(start + blockSize, start + blockSize + size)))
    start += blockSize + paddedSize(size)
  }
  return files
}

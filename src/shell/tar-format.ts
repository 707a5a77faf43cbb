// The ustar format. Simulated files are text, so an archive is text too: its UTF-8 encoding is a valid archive.
import { utf8ToBytes } from "@noble/hashes/utils.js"

export interface TarEntry {
  /** A directory's name ends with a slash. */
  readonly name: string
  readonly mode: number
  readonly text: string
}

const blockBytes = 512
/** Offset and length of the header's fields. */
const fields = {
  name: [0, 100],
  mode: [100, 8],
  size: [124, 12],
  type: [156, 1],
  magic: [257, 5],
  prefix: [345, 155],
} as const

export const byteLength = (text: string): number => utf8ToBytes(text).length

const padded = (text: string, bytes: number): string => text + "\0".repeat(Math.max(0, bytes - byteLength(text)))
const octal = (value: number, bytes: number): string => `${value.toString(8).padStart(bytes - 1, "0")}\0`
const inBlocks = (bytes: number): number => Math.ceil(bytes / blockBytes) * blockBytes

function record(name: string, mode: number, type: string, text: string, seconds: number): string {
  const size = byteLength(text)
  const before =
    padded(name, fields.name[1]) + octal(mode, 8) + octal(0, 8) + octal(0, 8) + octal(size, 12) + octal(seconds, 12)
  const after = `${padded(type, 101)}ustar  \0`
  const checksum = utf8ToBytes(before + " ".repeat(8) + after).reduce((sum, byte) => sum + byte, 0)
  return padded(`${before}${octal(checksum, 7)} ${after}`, blockBytes) + padded(text, inBlocks(size))
}

/** `seconds` since 1970 is the modification time of every entry. */
export function writeTar(entries: readonly TarEntry[], seconds: number): string {
  const records = entries.map(({ name, mode, text }) => {
    const isLong = byteLength(name) > fields.name[1]
    const longName = isLong ? record("././@LongLink", 0, "L", `${name}\0`, 0) : ""
    return longName + record(isLong ? name.slice(0, 25) : name, mode, name.endsWith("/") ? "5" : "0", text, seconds)
  })
  return records.join("") + "\0".repeat(2 * blockBytes)
}

/** Undefined if the text is not an archive of files and directories. */
export function readTar(archive: string): readonly TarEntry[] | undefined {
  let at = 0
  const take = (bytes: number): string => {
    const start = at
    for (let left = bytes; left > 0 && at < archive.length; at++) {
      const code = archive.charCodeAt(at)
      // Each half of a surrogate pair counts as two bytes.
      left -= code < 0x80 ? 1 : code < 0x8_00 || (code >= 0xd8_00 && code <= 0xdf_ff) ? 2 : 3
    }
    return archive.slice(start, at)
  }
  const entries: TarEntry[] = []
  let longName: string | undefined
  while (archive.charAt(at) !== "\0") {
    const start = at
    const field = (name: keyof typeof fields): string => {
      at = start
      take(fields[name][0])
      return take(fields[name][1]).split("\0")[0] ?? ""
    }
    const [size, mode] = [Number.parseInt(field("size"), 8), Number.parseInt(field("mode"), 8) & 0o7777]
    const [type, name] = [field("type"), [field("prefix"), field("name")].filter(Boolean).join("/")]
    if (field("magic") !== "ustar" || !(size >= 0)) return undefined
    at = start
    take(blockBytes)
    const text = take(size)
    take(inBlocks(size) - size)
    if (type === "L") longName = text.split("\0")[0]
    else if (type === "x") longName = / path=(.*)/.exec(text)?.[1]
    else if (!["", "0", "5"].includes(type)) return undefined
    else {
      entries.push({ name: (longName ?? name).replace(/\/?$/, type === "5" ? "/" : ""), mode, text })
      longName = undefined
    }
  }
  return entries
}

// The ustar format, with GNU's long names. Inside this file, strings have one character per byte.
import { fileBytesOf, fileTextOf } from "./binary-text.ts"
import { linkTarget, linkText } from "./link-text.ts"

export interface TarEntry {
  /** A directory's name ends with a slash. */
  readonly name: string
  readonly mode: number
  /** The contents, or the stored form of a symbolic link (see link-text.ts). */
  readonly text: string
}

const blockBytes = 512
/** Offset and length of the header's fields. */
const fields = {
  name: [0, 100],
  mode: [100, 8],
  size: [124, 12],
  type: [156, 1],
  target: [157, 100],
  magic: [257, 5],
  prefix: [345, 155],
} as const

const padded = (bytes: string, length: number): string => bytes.slice(0, length).padEnd(length, "\0")
const octal = (value: number, length: number): string => `${value.toString(8).padStart(length - 1, "0")}\0`
const inBlocks = (length: number): number => Math.ceil(length / blockBytes) * blockBytes

function record(name: string, mode: number, type: string, contents: string, seconds: number, target = ""): string {
  const before =
    padded(name, fields.name[1]) +
    octal(mode, 8) +
    octal(0, 8) +
    octal(0, 8) +
    octal(contents.length, 12) +
    octal(seconds, 12)
  const after = `${type}${padded(target, fields.target[1])}ustar  \0`
  const checksum = Array.from(before + " ".repeat(8) + after).reduce((sum, byte) => sum + byte.charCodeAt(0), 0)
  return padded(`${before}${octal(checksum, 7)} ${after}`, blockBytes) + padded(contents, inBlocks(contents.length))
}

const longRecord = (type: "K" | "L", name: string): string =>
  name.length > fields.name[1] ? record("././@LongLink", 0, type, `${name}\0`, 0) : ""

/** `seconds` since 1970 is the modification time of every entry. */
export function writeTar(entries: readonly TarEntry[], seconds: number): string {
  const records = entries.map((entry) => {
    const [name, target] = [fileBytesOf(entry.name), fileBytesOf(linkTarget(entry.text) ?? "")]
    const type = name.endsWith("/") ? "5" : target === "" ? "0" : "2"
    const contents = type === "0" ? fileBytesOf(entry.text) : ""
    return longRecord("K", target) + longRecord("L", name) + record(name, entry.mode, type, contents, seconds, target)
  })
  return fileTextOf(records.join("") + "\0".repeat(2 * blockBytes))
}

/** Undefined if the text is not an archive of files, directories and symbolic links. */
export function readTar(text: string): readonly TarEntry[] | undefined {
  const archive = fileBytesOf(text)
  const entries: TarEntry[] = []
  let long: { name?: string | undefined; target?: string | undefined } = {}
  for (let at = 0; archive.charAt(at) !== "\0";) {
    const header = archive.slice(at, at + blockBytes)
    const field = (name: keyof typeof fields): string =>
      fileTextOf(header.slice(fields[name][0], fields[name][0] + fields[name][1]).split("\0")[0] ?? "")
    const [size, mode, type] = [
      Number.parseInt(field("size"), 8),
      Number.parseInt(field("mode"), 8) & 0o7777,
      field("type"),
    ]
    if (field("magic") !== "ustar" || !(size >= 0)) return undefined
    const contents = fileTextOf(archive.slice(at + blockBytes, at + blockBytes + size))
    at += blockBytes + inBlocks(size)
    if (type === "L" || type === "K") long[type === "L" ? "name" : "target"] = contents.split("\0")[0]
    else if (type === "x")
      long = { name: / path=(.*)/.exec(contents)?.[1], target: / linkpath=(.*)/.exec(contents)?.[1] }
    else if (["", "0", "1", "2", "5"].includes(type)) {
      const name = long.name ?? [field("prefix"), field("name")].filter(Boolean).join("/")
      const target = long.target ?? field("target")
      // A hard link becomes a copy.
      const linked = type === "1" ? entries.findLast((entry) => entry.name === target)?.text : undefined
      const stored = type === "2" ? linkText(target) : (linked ?? contents)
      entries.push({ name: name.replace(/\/?$/, type === "5" ? "/" : ""), mode, text: stored })
      long = {}
    } else if (type !== "g") return undefined
  }
  return entries
}

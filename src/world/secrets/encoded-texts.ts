// Reaches the texts inside a text: base64, files in JSON strings, and the archives of dropped folders.
import { base64OfBytes, bytesIn } from "../../core/base/base64.ts"
import { fileBytesOf, fileTextOf, isBinary } from "../../core/base/binary-text.ts"
import { parseJson } from "../../core/base/json.ts"
import { readTar, writeTar } from "../../core/base/tar-format.ts"
import { gunzip, gzip, isGzip } from "../../machine/shell/gzip.ts"

/** Base64 on one line, or wrapped as the `base64` command does. */
export const base64Run =
  /(?<![A-Za-z\d+/])(?:(?:[A-Za-z\d+/]{64}|[A-Za-z\d+/]{76})\r?\n[ \t]*(?=[A-Za-z\d+/=]+(?![\w:.-])))*[A-Za-z\d+/]+={0,2}/g

/** With line breaks, it is a file in a manifest that is written as JSON. */
const jsonString = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"/g

/** A chart's archive, in a dropped folder, with a Secret that holds encoded credentials. */
const depthMax = 8
/** Enough for the header of a tar file. */
const headDigits = 400

export const isBase64 = (text: string): boolean => text.length % 4 === 0 && /^[A-Za-z\d+/]+={0,2}$/.test(text)

export const encoded = (text: string): string => base64OfBytes(fileBytesOf(text))

export const decoded = (digits: string): string => fileTextOf(bytesIn(digits))

/** Whether a text can be read, as opposed to the bytes that result from decoding an ordinary word. */
export const isReadable = (text: string): boolean => !isBinary(text) && !/[^\P{Cc}\t\r\n]/u.test(text)

const isTar = (text: string): boolean => text.slice(0, 262).includes("\0ustar")

/** Judges by the beginning, because decoding a large binary file is slow. */
function mayHoldText(digits: string): boolean {
  const head = decoded(digits.slice(0, headDigits))
  // The last character may be cut in two.
  return isReadable(digits.length > headDigits ? head.slice(0, -3) : head) || isGzip(head) || isTar(head)
}

/** Applies `change` to a text and to every text that is encoded in it. What does not change keeps its encoding. */
export function mapTexts(text: string, change: (plain: string) => string, depth = 0): string {
  const inner = (each: string): string => (depth < depthMax ? mapTexts(each, change, depth + 1) : each)
  const unpacked = isGzip(text) && gunzip(text)
  if (typeof unpacked === "string") {
    const changed = inner(unpacked)
    return changed === unpacked ? text : gzip(changed)
  }
  const entries = isTar(text) && readTar(text)
  if (entries) {
    const changed = entries.map((entry) => ({ ...entry, name: change(entry.name), text: inner(entry.text) }))
    const isSame = changed.every((entry, i) => entry.name === entries[i]?.name && entry.text === entries[i].text)
    return isSame ? text : writeTar(changed, 0)
  }
  const innerOfBase64 = (run: string): string => {
    const digits = run.length < 8 ? "" : run.replaceAll(/\s/g, "")
    const plain = isBase64(digits) && mayHoldText(digits) ? decoded(digits) : ""
    const changed = plain !== "" && (isReadable(plain) || isGzip(plain) || isTar(plain)) ? inner(plain) : plain
    return changed === plain ? run : encoded(changed)
  }
  const innerOfString = (literal: string): string => {
    const plain = literal.includes("\\n") ? parseJson(literal) : undefined
    const changed = typeof plain === "string" ? inner(plain) : plain
    return changed === plain ? literal : JSON.stringify(changed)
  }
  // The digits of an archive are not text, and could spell a short value by chance.
  const changed = text.startsWith("H4sI") && isBase64(text) ? text : change(text)
  return changed.replaceAll(jsonString, innerOfString).replaceAll(base64Run, innerOfBase64)
}

/** A text, and every text that is encoded in it. */
export function textsIn(text: string): readonly string[] {
  const texts: string[] = []
  mapTexts(text, (plain) => {
    texts.push(plain)
    return plain
  })
  return texts
}

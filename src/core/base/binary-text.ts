// Files, pipes and variables hold strings. A byte that is not part of valid UTF-8 is stored as the private-use
// character U+F700 plus its value, so text stays readable and any bytes survive a round trip.
import { utf8 } from "./base64.ts"

const escapeBase = 0xf700
const escapedByte = /([\uf780-\uf7ff])/

/**
 * A run of valid multi-byte UTF-8 sequences (RFC 3629, section 4), or one other byte above 127. The sequences for U+F700
 * to U+F7FF do not count as valid, because those characters are reserved.
 */
const nonAscii =
  /((?:[\xc2-\xdf][\x80-\xbf]|(?:\xe0[\xa0-\xbf]|[\xe1-\xec\xee][\x80-\xbf]|\xed[\x80-\x9f]|\xef[\x80-\x9b\xa0-\xbf])[\x80-\xbf]|(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf]{2}){1,1000})|[\x80-\xff]/g

const percentEncoded = (byte: string): string => `%${byte.charCodeAt(0).toString(16)}`

/** The text that stands for bytes, which are given as characters up to 255. */
export const fileTextOf = (bytes: string): string =>
  bytes.replaceAll(nonAscii, (byte, valid: string | undefined) =>
    valid === undefined
      ? String.fromCharCode(escapeBase + byte.charCodeAt(0))
      : decodeURIComponent(valid.replaceAll(/[^]/g, percentEncoded)),
  )

const isAscii = (text: string): boolean => !/[^\0-\x7f]/.test(text)

/** The inverse of {@link fileTextOf}. */
export const fileBytesOf = (text: string): string =>
  text.replaceAll(/([\uf780-\uf7ff])|[^\0-\x7f\uf780-\uf7ff]{1,1000}/gu, (run, escaped: string | undefined) =>
    escaped === undefined ? utf8(run) : String.fromCharCode(escaped.charCodeAt(0) - escapeBase),
  )

/** Few enough to be the arguments of one call. */
const chunkBytes = 8_192

/** Bytes as characters up to 255. */
export function bytesOfArray(array: Uint8Array): string {
  let bytes = ""
  for (let i = 0; i < array.length; i += chunkBytes)
    bytes += Reflect.apply(String.fromCharCode, undefined, array.subarray(i, i + chunkBytes)) as string
  return bytes
}

export const textOfByteArray = (array: Uint8Array): string => fileTextOf(bytesOfArray(array))

export function byteArrayOf(text: string): Uint8Array {
  const bytes = fileBytesOf(text)
  const array = new Uint8Array(bytes.length)
  for (let i = 0; i < bytes.length; i++) array[i] = bytes.charCodeAt(i)
  return array
}

/** Whether the text stands for bytes that are not valid UTF-8. */
export const isBinary = (text: string): boolean => escapedByte.test(text)

export function byteLength(text: string): number {
  if (isAscii(text)) return text.length
  let length = 0
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    const isEscape = code >= escapeBase + 0x80 && code <= escapeBase + 0xff
    // Each half of a surrogate pair counts as two bytes.
    length += code < 0x80 || isEscape ? 1 : code < 0x8_00 || (code >= 0xd8_00 && code <= 0xdf_ff) ? 2 : 3
  }
  return length
}

/** Like `String.slice`, with positions in bytes. */
export const sliceBytes = (text: string, start: number, end?: number): string =>
  fileTextOf(fileBytesOf(text).slice(start, end))

// The part of DER and PEM that certificates need. Bytes are strings of characters up to 255, as in core/base/base64.ts.
import { base64OfBytes, bytesIn } from "../../base/base64.ts"

export const tags = {
  boolean: 0x01,
  integer: 0x02,
  bitString: 0x03,
  octetString: 0x04,
  null: 0x05,
  objectId: 0x06,
  utf8String: 0x0c,
  utcTime: 0x17,
  generalizedTime: 0x18,
  sequence: 0x30,
  set: 0x31,
  /** `[0]`; add the number for the others. */
  context: 0xa0,
} as const

export interface Element {
  readonly tag: number
  readonly content: string
  /** With its tag and length. */
  readonly encoded: string
}

const longForm = 0x80

export function bytesOf(codes: Iterable<number>): string {
  let bytes = ""
  for (const code of codes) bytes += String.fromCharCode(code)
  return bytes
}

export function codesOf(bytes: string): Uint8Array {
  const codes = new Uint8Array(bytes.length)
  for (let at = 0; at < bytes.length; at++) codes[at] = bytes.charCodeAt(at)
  return codes
}

export function encode(tag: number, ...parts: readonly string[]): string {
  const content = parts.join("")
  const digits: number[] = []
  for (let rest = content.length; rest > 0; rest >>>= 8) digits.unshift(rest & 0xff)
  const length = content.length < longForm ? [content.length] : [longForm + digits.length, ...digits]
  return bytesOf([tag, ...length]) + content
}

export const sequence = (...parts: readonly string[]): string => encode(tags.sequence, ...parts)

export const bitString = (bytes: string): string => encode(tags.bitString, "\0", bytes)

/** A non-negative integer from its big-endian bytes. */
export function integer(bytes: string): string {
  const digits = bytes.replace(/^\0+(?=[^])/, "")
  return encode(tags.integer, digits.charCodeAt(0) >= 0x80 ? "\0" : "", digits)
}

export function objectId(dotted: string): string {
  const [first = 0, second = 0, ...rest] = dotted.split(".").map(Number)
  const base128 = (arc: number): readonly number[] => {
    const digits = [arc & 0x7f]
    for (let high = arc >>> 7; high > 0; high >>>= 7) digits.unshift((high & 0x7f) | 0x80)
    return digits
  }
  return encode(tags.objectId, bytesOf([first * 40 + second, ...rest].flatMap(base128)))
}

/** The elements that follow each other in some bytes; none if they are malformed. */
export function decode(bytes: string | undefined = ""): readonly Element[] {
  const elements: Element[] = []
  for (let at = 0; at < bytes.length;) {
    const size = bytes.charCodeAt(at + 1)
    const start = at + 2 + (size > longForm ? size - longForm : 0)
    const length =
      size > longForm ? codesOf(bytes.slice(at + 2, start)).reduce((sum, code) => sum * 256 + code, 0) : size
    const end = start + length
    if (!(end <= bytes.length)) return []
    elements.push({ tag: bytes.charCodeAt(at), content: bytes.slice(start, end), encoded: bytes.slice(at, end) })
    at = end
  }
  return elements
}

export const childrenOf = (element: Element | undefined): readonly Element[] => decode(element?.content)

export const toPem = (label: string, bytes: string): string =>
  `-----BEGIN ${label}-----\n${base64OfBytes(bytes).replace(/.{1,64}/g, "$&\n")}-----END ${label}-----\n`

/** The outer element of the first PEM block with that label. */
export function fromPem(label: string, text: string): Element | undefined {
  const body = new RegExp(`-----BEGIN ${label}-----([A-Za-z\\d+/=\\s]*)-----END ${label}-----`).exec(text)?.[1]
  return body === undefined ? undefined : decode(bytesIn(body.replace(/\s/g, "")))[0]
}

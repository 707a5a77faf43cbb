import { addUnsimulated, codedError, notSimulated } from "./system.ts"

// Encodings convert between text and a string with one byte in each character.
const sequence = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g

function decodeValid(bytes: string): string | undefined {
  try {
    return decodeURIComponent(escape(bytes))
  } catch {
    return undefined
  }
}

export const decodeUtf8 = (bytes: string, replace: (byte: string) => string = () => "\ufffd"): string =>
  decodeValid(bytes) ?? bytes.replace(sequence, (part) => decodeValid(part) ?? part.replace(/./gs, replace))

function fromBase64(text: string): string {
  const digits = text
    .replaceAll("-", "+")
    .replaceAll("_", "/")
    .replace(/[^A-Za-z0-9+/]/g, "")
  return atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits)
}

interface Encoding {
  readonly encode: (text: string) => string
  readonly decode: (bytes: string) => string
}

const same = (text: string): string => text
const utf8: Encoding = { encode: (text) => unescape(encodeURIComponent(text.toWellFormed())), decode: decodeUtf8 }
const latin1 = { encode: same, decode: same }
/** Files and bodies are text in which a byte that is not valid UTF-8 is U+F780 to U+F7FF. See core/base/binary-text.ts. */
const stored: Encoding = {
  encode: (text) =>
    text.replace(/([\uf780-\uf7ff])|[^\uf780-\uf7ff]+/g, (part, byte) =>
      byte ? String.fromCharCode(byte.charCodeAt(0) & 0xff) : utf8.encode(part),
    ),
  decode: (bytes) => decodeUtf8(bytes, (byte) => String.fromCharCode(0xf700 + byte.charCodeAt(0))),
}
const encodings: Readonly<Record<string, Encoding>> = {
  stored,
  utf8,
  "utf-8": utf8,
  latin1,
  binary: latin1,
  ascii: latin1,
  base64: { encode: fromBase64, decode: (bytes) => btoa(bytes) },
  base64url: {
    encode: fromBase64,
    decode: (bytes) => btoa(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", ""),
  },
  hex: {
    encode: (text) => unescape(/^([\da-f]{2})*/i.exec(text)?.[0].replace(/../g, "%$&") ?? ""),
    decode: (bytes) => Array.from(bytes, (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0")).join(""),
  },
}

function encodingOf(name: string | undefined): Encoding {
  const encoding = encodings[(name ?? "utf8").toLowerCase()]
  if (!encoding) throw notSimulated(`The encoding ${name}`)
  return encoding
}

/** Without the static methods of a typed array, whose `from` takes other arguments. */
const Bytes: new (from: number | Iterable<number>) => Uint8Array<ArrayBuffer> = Uint8Array

export class Buffer extends Bytes {
  static from(value: string | Iterable<number> | ReturnType<Buffer["toJSON"]>, encoding?: string): Buffer {
    if (typeof value === "object" && value !== null) return new Buffer("data" in value ? value.data : value)
    if (typeof value !== "string")
      throw codedError(
        "ERR_INVALID_ARG_TYPE",
        `The first argument must be of type string or an instance of Buffer, ArrayBuffer, or Array or an Array-like Object. Received ${String(value)}`,
        TypeError,
      )
    const bytes = encodingOf(encoding).encode(value)
    const buffer = new Buffer(bytes.length)
    for (let i = 0; i < bytes.length; i++) buffer[i] = bytes.charCodeAt(i)
    return buffer
  }

  static alloc(size: number, value?: string | number): Buffer {
    return value ? new Buffer(size).fill(value) : new Buffer(size)
  }

  static allocUnsafe(size: number): Buffer {
    return new Buffer(size)
  }

  static isBuffer(value: unknown): boolean {
    return value instanceof Buffer
  }

  static byteLength(value: string | Uint8Array, encoding?: string): number {
    return typeof value === "string" ? encodingOf(encoding).encode(value).length : value.byteLength
  }

  static concat(parts: readonly Uint8Array[], length = parts.reduce((sum, part) => sum + part.length, 0)): Buffer {
    const joined = new Buffer(length)
    let offset = 0
    for (const part of parts) offset += Buffer.prototype.copy.call(part, joined, offset)
    return joined
  }

  override toString(encoding?: string, start = 0, end = this.length): string {
    let bytes = ""
    for (let at = start; at < Math.min(end, this.length); at += 8192)
      bytes += Reflect.apply(String.fromCharCode, null, this.subarray(at, Math.min(end, at + 8192)))
    return encodingOf(encoding).decode(bytes)
  }

  toJSON(): { type: "Buffer"; data: number[] } {
    return { type: "Buffer", data: [...this] }
  }

  override slice(start?: number, end?: number): Uint8Array<ArrayBuffer> {
    return this.subarray(start, end)
  }

  override fill(value: string | number, start = 0, end = this.length): this {
    if (typeof value !== "string") return super.fill(value, start, end)
    const pattern = Buffer.from(value)
    if (pattern.length <= 1) return super.fill(pattern[0] ?? 0, start, end)
    for (let i = start; i < end; i++) this[i] = pattern[(i - start) % pattern.length] ?? 0
    return this
  }

  copy(target: Uint8Array, offset = 0, start = 0, end = this.length): number {
    const part = this.subarray(start, Math.min(end, start + target.length - offset))
    target.set(part, offset)
    return part.length
  }

  write(text: string, offset = 0): number {
    return Buffer.from(text).copy(this, offset)
  }

  equals(other: Uint8Array): boolean {
    return this.length === other.length && this.every((byte, index) => byte === other[index])
  }

  override indexOf(value: string | number | Uint8Array, from?: number): number {
    if (typeof value === "number") return super.indexOf(value, from)
    return this.toString("latin1").indexOf(Buffer.from(value).toString("latin1"), from)
  }

  override includes(value: string | number | Uint8Array, from?: number): boolean {
    return this.indexOf(value, from) >= 0
  }
}

for (const type of ["Int8", "Uint8", "Int16", "Uint16", "Int32", "Uint32"] as const)
  for (const order of type.endsWith("8") ? [""] : ["BE", "LE"]) {
    const name = type.replace("Uint", "UInt") + order
    const view = ({ buffer, byteOffset, length }: Buffer): DataView => new DataView(buffer, byteOffset, length)
    Object.assign(Buffer.prototype, {
      [`read${name}`](this: Buffer, offset = 0): number {
        return view(this)[`get${type}`](offset, order === "LE")
      },
      [`write${name}`](this: Buffer, value: number, offset = 0): void {
        view(this)[`set${type}`](offset, value, order === "LE")
      },
    })
  }
addUnsimulated(Buffer, "Buffer.", "compare")

/** The text of a chunk of output, which is a string or bytes. */
export function textOf(chunk: unknown): string {
  if (typeof chunk === "string") return chunk
  if (chunk instanceof Uint8Array) return Buffer.from(chunk).toString("stored")
  const received = chunk == null ? String(chunk) : `type ${typeof chunk}`
  throw codedError(
    "ERR_INVALID_ARG_TYPE",
    `The "chunk" argument must be of type string or an instance of Buffer or Uint8Array. Received ${received}`,
    TypeError,
  )
}

export class TextEncoder {
  encode(text = ""): Uint8Array {
    return new Uint8Array(Buffer.from(text))
  }
}

export class TextDecoder {
  decode(bytes: Iterable<number> = []): string {
    return Buffer.from(bytes).toString()
  }
}

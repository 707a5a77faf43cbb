// Browsers, workers and Node all have these globals, but the engine is compiled without their type libraries.
declare const btoa: (bytes: string) => string
declare const atob: (digits: string) => string

const common = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"

const urlLetters = `${common}-_`

/** Encodes ASCII text as unpadded base64url (RFC 4648, section 5), as used in URLs and tokens. */
export const base64Url = (text: string): string => encoded(text, urlLetters)

/** A text's UTF-8 bytes in base64 (RFC 4648, section 4), as the values of a Secret are written. */
export const base64 = (text: string): string => base64OfBytes(utf8(text))

/** Encodes bytes, given as characters up to 255, as base64. */
export function base64OfBytes(bytes: string): string {
  if (!/[^\0-\xff]/.test(bytes)) return btoa(bytes)
  const digits = encoded(bytes, `${common}+/`)
  return digits.padEnd(Math.ceil(digits.length / 4) * 4, "=")
}

/** Encodes text as UTF-8, one character (up to 255) per byte. A lone surrogate becomes U+FFFD, as in other encoders. */
export const utf8 = (text: string): string =>
  text.replaceAll(/[^\0-\x7f]{1,1000}/gu, (run) =>
    encodeURIComponent(run.replaceAll(/\p{Surrogate}/gu, "\ufffd")).replaceAll(/%(..)/g, (_, digits: string) =>
      String.fromCharCode(Number.parseInt(digits, 16)),
    ),
  )

function encoded(bytes: string, letters: string): string {
  let out = ""
  for (let i = 0; i < bytes.length; i += 3) {
    const group = (bytes.charCodeAt(i) << 16) | (bytes.charCodeAt(i + 1) << 8) | bytes.charCodeAt(i + 2)
    out += letters.charAt((group >> 18) & 63) + letters.charAt((group >> 12) & 63)
    if (i + 1 < bytes.length) out += letters.charAt((group >> 6) & 63)
    if (i + 2 < bytes.length) out += letters.charAt(group & 63)
  }
  return out
}

/** The inverse of {@link base64Url}. Returns undefined for invalid input. */
export function fromBase64Url(text: string): string | undefined {
  if (!/^[A-Za-z0-9_-]*$/.test(text) || text.length % 4 === 1) return undefined
  return atob(text.replaceAll("-", "+").replaceAll("_", "/"))
}

/** Decodes base64 as UTF-8 text. If the bytes are not valid UTF-8, each becomes one character. */
export const fromBase64 = (text: string): string => textOfBytes(bytesIn(text))

/** Decodes base64 to bytes, one character per byte. Returns "" for invalid input. */
export const bytesIn = (text: string): string =>
  fromBase64Url(text.replaceAll(/[\s=]/g, "").replaceAll("+", "-").replaceAll("/", "_")) ?? ""

/** Decodes UTF-8 bytes. Invalid input is returned unchanged. */
export function textOfBytes(bytes: string): string {
  try {
    return decodeURIComponent(
      bytes.replaceAll(/[%\x80-\uffff]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, "0")}`),
    )
  } catch (error) {
    if (!(error instanceof URIError)) throw error
    return bytes
  }
}

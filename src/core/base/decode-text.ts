import { textOfByteArray } from "./binary-text.ts"

// Browsers, workers and Node all have this global, but the engine is compiled without their type libraries.
declare const TextDecoder: new (encoding: string, options?: { fatal: boolean }) => { decode(bytes: Uint8Array): string }

/**
 * Decodes the bytes of a text file that a user supplied. A byte order mark selects UTF-16 (which `>` writes in Windows
 * PowerShell) and is dropped; without one the file is UTF-8. kubectl reads manifests by the same rule.
 */
export function decodeText(content: Uint8Array | ArrayBuffer): string {
  const bytes = content instanceof Uint8Array ? content : new Uint8Array(content)
  return new TextDecoder(encodingOf(bytes)).decode(bytes)
}

/** Whether {@link decodeText} reads these bytes without replacing any. */
export function isDecodable(bytes: Uint8Array): boolean {
  try {
    new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes)
    return true
  } catch {
    return false
  }
}

/** A file as the laptop stores it: decoded if it is text, and byte for byte otherwise. */
export const fileTextOfUpload = (bytes: Uint8Array): string =>
  isDecodable(bytes) ? decodeText(bytes) : textOfByteArray(bytes)

function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return "utf-16le"
  if (first === 0xfe && second === 0xff) return "utf-16be"
  return "utf-8"
}

/** Reads a `File`, `Blob` or `Response` with {@link decodeText}. Their own `text()` always assumes UTF-8. */
export const readText = (source: { arrayBuffer(): Promise<ArrayBuffer> }): Promise<string> =>
  source.arrayBuffer().then(decodeText)

import { gunzipSync, gzipSync } from "fflate"
import { byteArrayOf, textOfByteArray } from "../../core/base/binary-text.ts"
import { readMax, tooMuchToRead } from "./large-files.ts"

const trailerBytes = 8

export const isGzip = (text: string): boolean => text.startsWith("\x1f\uf78b")

/** Compresses a file's contents. The header has no time, so equal contents give equal bytes. */
export const gzip = (text: string): string => textOfByteArray(gzipSync(byteArrayOf(text), { mtime: 0 }))

export function gunzip(text: string): string | { readonly problem: string } {
  const bytes = byteArrayOf(text)
  if (bytes.length < 18 || !isGzip(text)) return { problem: "invalid header" }
  const size = new DataView(bytes.buffer, bytes.byteOffset).getUint32(bytes.length - 4, true)
  if (size > readMax) return { problem: tooMuchToRead }
  try {
    const plain = gunzipSync(bytes)
    // fflate does not verify the trailer's checksum, and reads only the first of several members.
    const trailer = gzipSync(plain, { level: 0, mtime: 0 }).subarray(-trailerBytes)
    const isIntact = bytes.subarray(-trailerBytes).every((byte, index) => byte === trailer[index])
    return isIntact
      ? textOfByteArray(plain)
      : { problem: "crc error, or concatenated gzip files, which are not simulated" }
  } catch {
    return { problem: "corrupt input" }
  }
}

// Encodes and decodes the scenario in a link (see `navigation/scenario-link.ts`).
import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate"
import { base64Url, fromBase64Url } from "../../../core/base/base64.ts"
import { fingerprint } from "../../../core/base/hash.ts"

/** The most characters of data, as for a link to a cluster. This also bounds what a link can expand to. */
export const linkDataMax = 16_000

/** Deflated text alone would not show that a link has lost its end. */
const checksumOf = (text: string): string => fingerprint(text, 1).slice(0, checksumLength)
const checksumLength = 6

export const encodeScenario = (text: string): string =>
  checksumOf(text) + base64Url(strFromU8(deflateSync(strToU8(text), { level: 9 }), true))

/** Undefined if the data is damaged. Punctuation that a link picks up at its end in a message is ignored. */
export function decodeScenario(link: string): string | undefined {
  const data = /^[\w-]*/.exec(link)?.[0] ?? ""
  const bytes = data.length > linkDataMax ? undefined : fromBase64Url(data.slice(checksumLength))
  try {
    const text = bytes && strFromU8(inflateSync(strToU8(bytes, true)))
    return text && data.startsWith(checksumOf(text)) ? text : undefined
  } catch {
    return undefined
  }
}

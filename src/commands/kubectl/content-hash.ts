import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js"
import type { Json } from "../../core/base/json.ts"
import { goJson } from "../../core/api/go-json.ts"

/**
 * The suffix that `--append-hash` adds to a name: 40 bits of a hash of the object's content. Vowels and the digits 0, 1
 * and 3 are replaced with consonants, so that it cannot spell a word. Upstream: kubectl's hash package.
 */
export const contentHash = (content: Readonly<Record<string, Json>>): string =>
  bytesToHex(sha256(utf8ToBytes(goJson(content))))
    .slice(0, 10)
    .replaceAll(/[013ae]/g, (digit) => ({ "0": "g", "1": "h", "3": "k", a: "m", e: "t" })[digit] as string)

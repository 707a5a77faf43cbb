import type { Json, JsonObject } from "../../core/base/json.ts"
import type { PodTemplate } from "../../core/api/kinds/core/pod/types.ts"
import { withoutAddedDefaults } from "./added-defaults.ts"

/** A ten-character hash of a template and its collision count. */
export function templateHash(template: PodTemplate | undefined, collisionCount: number | undefined): string {
  const text = `${sortedJson(withoutAddedDefaults(template as unknown as Json))}${collisionCount ?? ""}`
  // Two FNV-1a hashes, because one has too few bits for ten characters.
  const lane = (basis: number): number => {
    let hash = basis
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
    return hash >>> 0
  }
  return safeText(lane(0x811c9dc5)) + safeText(lane(0x050c5d1f))
}

/** Encodes a number as five characters. */
function safeText(number: number): string {
  let [text, left] = ["", number]
  for (; text.length < 5; left = Math.floor(left / safe.length)) text += safe[left % safe.length]
  return text
}

/** JSON with sorted keys, so that field order does not affect the hash. */
function sortedJson(value: Json): string {
  if (Array.isArray(value)) return `[${value.map((item: Json) => sortedJson(item)).join()}]`
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? ""
  const fields = Object.entries(value as JsonObject).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${sortedJson(field)}`).join()}}`
}

const safe = "bcdfghjklmnpqrstvwxz2456789"

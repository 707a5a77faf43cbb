/** Keys of earlier releases whose texts the page no longer shows. A translation may still have them. */
export const retiredKeys: ReadonlySet<string> = new Set([
  "course>browse",
  "course>nothingOpen",
  "lesson>back",
  "lesson>elsewhere",
  "share>busy",
])

/** Keys of earlier releases whose texts the page no longer shows. A translation may still have them. */
export const retiredKeys: ReadonlySet<string> = new Set([
  "builder>timeline>chart",
  "builder>timeline>served",
  "comparison>fork",
  "course>browse",
  "course>nothingOpen",
  "lesson>back",
  "lesson>elsewhere",
  "lesson>outcome>predicted",
  "share>busy",
  "traffic>chart>ok",
  "traffic>chart>other",
  "traffic>chart>timeout",
  "traffic>compared>none",
  "traffic>compared>said",
  "traffic>compared>title",
])

// A snapshot is a line with the engine id and a checksum, followed by a graph of values as JSON.
import { fingerprint } from "../../base/hash.ts"

/** What the writer and the reader of a snapshot must agree on. */
export interface SnapshotFormat {
  readonly engine: string
  /** Module-level values that code compares by identity. They are written as references, and never copied. */
  readonly constants: readonly object[]
}

/**
 * `nodes` lists every value that is not an atom, children first: a tag (twice its kind, plus 1 if it is frozen), a
 * header, and references to its parts. A reference is an index into `atoms` or, if negative, the distance back to an
 * earlier node, which compresses better than its position. The last node is the root.
 */
export type Graph = readonly [
  atoms: readonly (string | number | boolean | null)[],
  keyLists: readonly (readonly string[])[],
  nodes: readonly number[],
]

/** The header is an index into `keyLists` for records, an index for the last two, and otherwise the number of parts. */
export const kinds = {
  record: 0,
  recordWithoutPrototype: 1,
  array: 2,
  table: 3,
  map: 4,
  stream: 5,
  bigint: 6,
  special: 7,
  constant: 8,
} as const

/** The primitives that JSON cannot represent. */
export const specials: readonly unknown[] = [undefined, Infinity, -Infinity, Number.NaN, -0]

/** The first line of the snapshot whose graph is `json`. */
export const firstLine = (engine: string, json: string): string => `orrery-snapshot ${engine} ${fingerprint(json, 1)}`

import { readdirSync, readFileSync } from "node:fs"
import { assert } from "../../../src/core/base/assert.ts"
import { readArchive, type ArchiveParts } from "../../../src/tooling/archive/store.ts"
import listed from "./corrections.json" with { type: "json" }

/** An intended difference between a recording and its replay. */
export interface Correction {
  /** A name in {@link recordings}. */
  readonly recording: string
  readonly subject: string
  /** The value in the replay. */
  readonly value: string
  readonly reason: string
}

const corpus = new Map(
  readArchive("corpus").flatMap(({ release, content }) =>
    Object.entries(content).map(([name, recording]) => [[release, name].join("/"), recording] as const),
  ),
)

/** The names of all recordings, such as "0.1.0/drills/no-names". */
export const recordings: readonly string[] = [...corpus.keys()].toSorted()

export function recordingNamed(name: string): ArchiveParts["corpus"][string] {
  const recording = corpus.get(name)
  assert(recording, `the corpus has ${name}`)
  return recording
}

export const corrections: readonly Correction[] = listed

export const ofKind = (kind: string): string[] => recordings.filter((name) => name.includes(`/${kind}/`))

const quotedIds = new URL("quoted-ids/", import.meta.url)

/** The names of the result files whose commands quote the ids of commits. */
export const quotingResults: readonly string[] = readdirSync(quotedIds).map((file) => file.replace(/\.json$/, ""))

export const quotingResult = (name: string): string => readFileSync(new URL(`${name}.json`, quotedIds), "utf8")

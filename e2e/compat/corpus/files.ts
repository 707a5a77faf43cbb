import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"

/** An intended difference between a recording and its replay. */
export interface Correction {
  /** A name in {@link recordings}. */
  readonly recording: string
  readonly subject: string
  /** The value in the replay. */
  readonly value: string
  readonly reason: string
}

/** The path of a JSON file of the corpus. */
export const pathOf = (name: string): string => join(import.meta.dirname, `${name}.json`)

/** The names of all recordings, such as "5dc9d231/drills/no-names". */
export const recordings: readonly string[] = globSync("*/*/*.json", { cwd: import.meta.dirname })
  .filter((path) => !path.endsWith(".identifiers.json"))
  .map((path) => path.replaceAll("\\", "/").replace(/\.json$/, ""))
  .toSorted()

export const corrections = JSON.parse(readFileSync(pathOf("corrections"), "utf8")) as readonly Correction[]

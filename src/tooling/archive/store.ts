// Reads and writes archive/RELEASE/PART.json.gz; see archive/README.md. The installed CLI uses this module too.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { gunzipSync, gzipSync } from "node:zlib"
import type { JsonObject } from "../../core/base/json.ts"
import type { ExperimentSource } from "../../world/experiments/contract.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"

type ByName<T> = Readonly<Record<string, T>>

export interface ArchivedExperiment {
  /** The folder of its lesson and the id of its step, which later releases keep. */
  readonly folder: string
  readonly id: string
  readonly source: ExperimentSource
  /** Every answer that meets its goals, such as "sleep=4". */
  readonly passing: readonly string[]
}

export interface ArchivedScenario {
  readonly seed: number
  readonly topology: JsonObject
  readonly script: WrittenScript
}

/** What the archive keeps of a release. */
export interface ArchiveParts {
  /** The files of each lesson, by its id. */
  readonly lessons: ByName<ByName<string>>
  /** The drills and exams, including their manifests. */
  readonly scenarios: ByName<ArchivedScenario>
  /** The experiments that earn a point in a lesson, and the engine that ran them. */
  readonly experiments: { readonly engine: string; readonly experiments: readonly ArchivedExperiment[] }
  /** The templates of the edition that the release added, by path. */
  readonly practice: { readonly edition: number; readonly tasks: ByName<string>; readonly incidents: ByName<string> }
  /** The scenarios that codes such as "ckad-a1" generated. */
  readonly samples: ByName<ArchivedScenario>
  /** The seeds and hashes of the samples, which were all that 0.2.0 and 0.3.0 kept of them. */
  readonly draws: ByName<string>
  /** Fingerprints of the hosts, units and files that sample clusters start with. */
  readonly profiles: readonly { readonly cluster: JsonObject; readonly data: ByName<string> }[]
  /** The English text of each of the interface's strings, by the key that translations quote. */
  readonly messages: ByName<string>
  /** Recorded solutions, by a name such as "drills/no-names". */
  readonly corpus: ByName<{ readonly text: string; readonly identifiers: ByName<string> }>
}

export type Part = keyof ArchiveParts

export interface Archived<P extends Part> {
  readonly release: string
  readonly content: ArchiveParts[P]
}

export const archiveDirectory: string = fileURLToPath(new URL("../../../archive", import.meta.url))

const pathOf = (release: string, part: Part): string => join(archiveDirectory, release, `${part}.json.gz`)

export const isArchived = (release: string, part: Part): boolean => existsSync(pathOf(release, part))

/** One part of every release that has it, oldest first. */
export function readArchive<P extends Part>(part: P): readonly Archived<P>[] {
  return readdirSync(archiveDirectory)
    .filter((release) => isArchived(release, part))
    .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .map((release) => {
      const json = gunzipSync(readFileSync(pathOf(release, part))).toString()
      return { release, content: JSON.parse(json) as ArchiveParts[P] }
    })
}

/** Throws if the part exists, because users' saved work depends on it. */
export function writeArchive<P extends Part>(release: string, part: P, content: ArchiveParts[P]): void {
  const path = pathOf(release, part)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, gzipSync(JSON.stringify(content), { level: 9 }), { flag: "wx" })
}

/** The number of the newest edition that a release has archived. */
export const lastReleasedEdition = (): number =>
  Math.max(...readArchive("practice").map(({ content }) => content.edition))

/** The number of the newest profile that a release has archived. */
export const lastReleasedProfile = (): number =>
  Math.max(
    ...readArchive("profiles").flatMap(({ content }) => content.map(({ cluster }) => Number(cluster["profile"]))),
  )

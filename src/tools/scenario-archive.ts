// The released versions of the built-in drills and exams: scenario-archive/RELEASE/NAME.json. The installed CLI uses this module too.
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { assert } from "../base/assert.ts"
import type { JsonObject } from "../base/json.ts"
import { scenarioHash } from "../bridge/grading/result.ts"
import type { ReleasedScenario, ScenarioArchive } from "../protocol/grading.ts"
import { readScenarioFile, type ScenarioFile } from "../cluster/scenario-file.ts"
import { readTopology } from "../cluster/topology.ts"
import { filesIn } from "./site-course.ts"

export const archiveDirectory: string = fileURLToPath(new URL("../../scenario-archive", import.meta.url))
const lessonsDirectory = fileURLToPath(new URL("../../lessons", import.meta.url))

/** The drills and exams that ship with this version of Orrery. With `name`, only the one of that name. */
export function builtinScenarios(name?: string): readonly ScenarioFile[] {
  return ["scenarios", "exams"].flatMap((folder) => {
    const directory = join(lessonsDirectory, folder)
    const files = existsSync(directory) ? filesIn(directory) : {}
    return Object.entries(files)
      .filter(([file, text]) => (name === undefined || file === `${name}.yaml`) && /^kind: Scenario\b/m.test(text))
      .map(([, text]) => readScenarioFile(text, (file) => files[file]))
      .flatMap((read) => ("scenario" in read ? [read.scenario] : []))
  })
}

/** Every released version of a built-in scenario. */
function releasedVersions(name: string): readonly ReleasedScenario[] {
  return readdirSync(archiveDirectory).flatMap((release) => {
    const file = join(archiveDirectory, release, `${name}.json`)
    if (!existsSync(file)) return []
    const stored = JSON.parse(readFileSync(file, "utf8")) as ScenarioFile & { readonly topology: JsonObject }
    // A recording's topology is read in the same way, so both get any default that was added since.
    const topology = readTopology(stored.topology)
    assert(!("error" in topology), `${file} has a valid topology`)
    return [{ release, scenario: { ...stored, topology } }]
  })
}

/** What grading needs to recognize a built-in scenario and the results of its released versions. */
export const archiveOf = ({ name, seed, topology, script }: ScenarioFile): ScenarioArchive => ({
  current: { hash: scenarioHash(topology, script), seed },
  released: releasedVersions(name),
})

// The released versions of the built-in drills and exams. The installed CLI uses this module too.
import { existsSync } from "node:fs"
import { join } from "node:path"
import { assert } from "../../core/base/assert.ts"
import { scenarioHash } from "../../worker/grading/result.ts"
import type { ReleasedScenario, ScenarioArchive } from "../../worker/protocol/grading.ts"
import { readScenarioFile, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import { filesIn } from "../site/course.ts"
import { lessonsDirectory } from "./lessons.ts"
import { readArchive } from "./store.ts"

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
  return readArchive("scenarios").flatMap(({ release, content }) => {
    const stored = content[name]
    if (!stored) return []
    // A recording's topology is read in the same way, so both get any default that was added since.
    const topology = readTopology(stored.topology)
    assert(!("error" in topology), `${name} of ${release} has a valid topology`)
    return [{ release, scenario: { ...stored, name, topology } }]
  })
}

/** What grading needs to recognize a built-in scenario and the results of its released versions. */
export const archiveOf = ({ name, seed, topology, script }: ScenarioFile): ScenarioArchive => ({
  current: { hash: scenarioHash(topology, script), seed },
  released: releasedVersions(name),
})

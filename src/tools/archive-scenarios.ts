// Adds the built-in drills and exams to the archive, under the version in package.json. Run it when making a release.
import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { orreryVersion } from "../base/orrery-version.ts"
import { scenarioHash } from "../bridge/grading/result.ts"
import { archiveDirectory, archiveOf, builtinScenarios } from "./scenario-archive.ts"

const directory = join(archiveDirectory, orreryVersion)
mkdirSync(directory, { recursive: true })
for (const builtin of builtinScenarios()) {
  const { current, released } = archiveOf(builtin)
  const isArchived = released.some(
    ({ scenario }) =>
      scenario.seed === current.seed && scenarioHash(scenario.topology, scenario.script) === current.hash,
  )
  if (isArchived) continue
  const { name, seed, topology, script } = builtin
  const file = join(directory, `${name}.json`)
  // Fails if the file exists: results of that release depend on it.
  writeFileSync(file, `${JSON.stringify({ name, seed, topology, script })}\n`, { flag: "wx" })
  console.log(file)
}

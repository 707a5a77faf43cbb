import { readFileSync } from "node:fs"
import { posix } from "node:path"
import { authorText } from "../../core/base/author-text.ts"
import { readScenarioZip } from "../../worker/grading/sheets/scenario-zip.ts"
import { readScenarioFile, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { CliError, reasonOf } from "../errors.ts"

/** The scenario in a zip from the builder or from `orrery scenario copy`. */
export function scenarioInZip(file: string): ScenarioFile {
  const zip = readScenarioZip(file, bytesOf(file))
  if (zip?.scenarios.length !== 1) throw new CliError(`${file}: expected a zip with one scenario and no results`)
  const [path] = zip.scenarios
  const files = new Map(zip.files)
  const textOf = (name: string): string | undefined => {
    const bytes = files.get(name)
    return bytes && authorText(`${file}/${name}`, bytes)
  }
  const read = readScenarioFile(textOf(path) ?? "", (name) => textOf(posix.join(posix.dirname(path), name)))
  if ("scenario" in read) return read.scenario
  throw new CliError(read.problems.map(({ line, message }) => `${file}/${path}:${line}: ${message}`).join("\n"))
}

function bytesOf(file: string): Uint8Array {
  try {
    return readFileSync(file)
  } catch (error) {
    throw new CliError(`${file}: ${reasonOf(error)}`)
  }
}

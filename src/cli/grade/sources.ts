import { existsSync, readdirSync, readFileSync, statSync } from "node:fs"
import { join } from "node:path"
import { isZipName } from "../../core/base/zip.ts"
import { isJunk, mayHoldWork, sizeError, unpack, type Found } from "../../worker/grading/sheets/unpack.ts"
import { readScenarioZip } from "../../worker/grading/sheets/scenario-zip.ts"
import { CliError, reasonOf } from "../errors.ts"

/** The files in a folder and its subfolders, in a zip, or the file itself. */
export function filesAt(source: string): readonly Found[] {
  const found = existsSync(source) && statSync(source).isDirectory() ? filesInFolder(source) : readFile(source)
  if (
    isZipName(source) &&
    existsSync(source) &&
    statSync(source).isFile() &&
    readScenarioZip(source, readFileSync(source))
  )
    throw new CliError(`${source} is a scenario, not a student's work. Run: orrery scenario grade ${source} RESULT...`)
  if (found.every((each) => "isOtherType" in each))
    throw new CliError(`${source}: the ${isZipName(source) ? "zip" : "folder"} contains no .json or .txt files`)
  return found
}

function filesInFolder(folder: string): readonly Found[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => !isJunk(name))
    .toSorted()
    .map((name) => join(folder, name))
    .filter((file) => !statSync(file, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((file) => (mayHoldWork(file) ? readFile(file) : [{ file, isOtherType: true as const }]))
}

function readFile(file: string): readonly Found[] {
  try {
    const error = sizeError(file, statSync(file).size)
    return error === undefined ? unpack(file, readFileSync(file)) : [{ file, error }]
  } catch (error) {
    return [{ file, error: reasonOf(error) }]
  }
}

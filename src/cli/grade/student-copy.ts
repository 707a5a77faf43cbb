import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs"
import { basename, dirname, isAbsolute, join, normalize } from "node:path"
import { decodeText } from "../../core/base/decode-text.ts"
import { fileInZip, isZipName, writeZip } from "../../core/base/zip.ts"
import { studentCopy } from "../../world/scenarios/student-copy.ts"
import { readAuthorFile } from "../author-files.ts"
import { CliError } from "../errors.ts"
import { scenarioReferences } from "../../world/cluster/scenario-references.ts"

const header = "# The students' copy, written by orrery scenario copy.\n"

/** Writes the students' copy of a valid scenario and its manifests into a folder or a zip, and says what it did. */
export function writeStudentCopy(file: string, out: string): readonly string[] {
  const source = readAuthorFile(file)
  const copy = studentCopy(source)
  const name = basename(file)
  const files = new Map<string, Uint8Array>([[name, Buffer.from(header + copy)]])
  for (const manifest of scenarioReferences(source)) {
    if (isAbsolute(manifest) || normalize(manifest).startsWith(".."))
      throw new CliError(`${file}: ${manifest} is outside the scenario's folder; move it there`)
    files.set(manifest, readFileSync(join(dirname(file), manifest)))
  }
  if (isZipName(out)) writeArchive(files, name, out)
  else writeFolder(files, name, out)
  const kept = "The scenario is not an exam, or it allows solutions, so nothing was removed."
  const removed =
    "Removed the solutions, explanations, debrief and comments. Students can still read the checks, faults and hints, and the manifests with their comments."
  return [`Wrote ${[...files.keys()].join(", ")} to ${out}`, copy === source ? kept : removed]
}

const isCopy = (content: Uint8Array | undefined): boolean =>
  content !== undefined && decodeText(content).startsWith(header)

function refuse(path: string): never {
  throw new CliError(`--out: refusing to overwrite ${path}, which is not part of an earlier students' copy`)
}

function writeArchive(files: ReadonlyMap<string, Uint8Array>, scenario: string, out: string): void {
  if (existsSync(out) && !(statSync(out).isFile() && isCopy(fileInZip(readFileSync(out), scenario)))) refuse(out)
  mkdirSync(dirname(out), { recursive: true })
  writeFileSync(out, writeZip(files))
}

function writeFolder(files: ReadonlyMap<string, Uint8Array>, scenario: string, out: string): void {
  const contentOf = (name: string): Buffer | undefined =>
    existsSync(join(out, name)) ? readFileSync(join(out, name)) : undefined
  const conflict = [...files].find(([name, content]) => contentOf(name)?.equals(content) === false)
  if (conflict && !isCopy(contentOf(scenario))) refuse(join(out, conflict[0]))
  for (const [name, content] of files) {
    mkdirSync(dirname(join(out, name)), { recursive: true })
    writeFileSync(join(out, name), content)
  }
}

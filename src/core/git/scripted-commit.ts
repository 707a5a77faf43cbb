// Turns a commit from a lesson or scenario into a push.
import { refusal, success, type Result } from "../base/result.ts"
import { hostedRepository, type GitDisk } from "./hosted.ts"
import { gitLimits } from "./limits.ts"
import { cleanMessage } from "./messages.ts"
import { MemoryStore, parsePerson, readBlob } from "./objects.ts"
import type { GitRequest, ReferenceUpdate } from "./protocol.ts"
import { hostedObjects } from "./read.ts"
import { branchPrefix, conflictingName, isValidName, shortName, tagPrefix } from "./references.ts"
import { parentsOf, snapshotOf, writeTree } from "./snapshots.ts"
import type { ObjectStore, Person, Snapshot } from "./types.ts"
import type { ScriptedCommit } from "./declared.ts"
import { addDated, type DraftDating } from "./drafts.ts"

const defaultAuthor: Person = { name: "Platform Team", email: "platform@example.com" }

export function pushOf(
  disk: GitDisk,
  commit: ScriptedCommit,
  date: DraftDating,
): Result<Extract<GitRequest, { type: "push" }>> {
  const { repository, tag } = commit
  const hosted = hostedRepository(disk, repository)
  if (!hosted) return refusal(`there is no repository ${repository}`)
  const { references, defaultBranch } = hosted
  const branch = branchPrefix + (commit.branch ?? defaultBranch)
  const names = tag === undefined ? [branch] : [branch, tagPrefix + tag]
  const invalid = names.find((name) => !isValidName(shortName(name)) || conflictingName(Object.keys(references), name))
  if (invalid) return refusal(`"${shortName(invalid)}" cannot be the name of a branch or tag`)

  const objects = new MemoryStore(hostedObjects(disk, repository))
  const parent = references[branch] ?? references[branchPrefix + defaultBranch]
  const files = editedFiles(objects, snapshotOf(objects, parent), commit)
  if (!files.ok) return files
  const person = parsePerson(commit.author ?? "") ?? defaultAuthor
  const [tree, message] = [writeTree(objects, files.value), cleanMessage(commit.message)]
  const after = addDated(objects, date, (seconds) => {
    const author = { ...person, seconds, zone: "+0000" }
    return { type: "commit", tree, parents: parent ? [parent] : [], author, committer: author, message }
  })
  const updates = names.map((name): ReferenceUpdate => ({ name, before: references[name] ?? null, after }))
  return success({ type: "push", repository, updates, objects: [...objects.added.values()] })
}

function editedFiles(objects: ObjectStore, before: Snapshot, commit: ScriptedCommit): Result<Snapshot> {
  const files = new Map(before)
  for (const path of commit.delete ?? []) if (!files.delete(path)) return refusal(`there is no file ${path} to delete`)
  for (const [path, text] of Object.entries(commit.files ?? {}))
    files.set(path, { mode: text.startsWith("#!") ? "100755" : "100644", id: objects.add({ type: "blob", text }) })
  const { file, find, replacement = "" } = commit
  if (file && find) {
    const version = files.get(file)
    if (!version) return refusal(`there is no file ${file}`)
    const parts = readBlob(objects, version.id).split(find)
    if (parts.length === 1) return refusal(`${file} does not contain "${find}"`)
    const length = parts.reduce((sum, part) => sum + part.length + replacement.length, 0)
    if (length > gitLimits.fileBytes) return refusal(`${file} would exceed ${gitLimits.fileBytes} bytes`)
    files.set(file, { ...version, id: objects.add({ type: "blob", text: parts.join(replacement) }) })
  }
  if (files.size > gitLimits.filesPerCommit) return refusal(`a commit has at most ${gitLimits.filesPerCommit} files`)
  const clash = [...files.keys()].flatMap(parentsOf).find((directory) => files.has(directory))
  return clash === undefined ? success(files) : refusal(`${clash} cannot be both a file and a directory`)
}

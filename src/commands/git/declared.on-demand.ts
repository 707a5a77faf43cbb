// Builds the declared repositories, and their clones, as the initial contents of disks.
import { refusal, success, type Result } from "../../core/base/result.ts"
import { Table } from "../../core/base/table.ts"
import type { DeclaredRepository } from "../../core/git/declared.ts"
import { objectsToSend } from "../../core/git/history.ts"
import { hostedRepository, repositoryKey } from "../../core/git/hosted.ts"
import { repositoryUrl } from "../../core/git/protocol.ts"
import { hostedObjects } from "../../core/git/read.ts"
import { branchPrefix, remotePrefix } from "../../core/git/references.ts"
import { snapshotOf, storedText } from "../../core/git/snapshots.ts"
import { learnerId, ownershipKey } from "../../machine/terminal/permissions.ts"
import { cloneSettings, formatConfig } from "./repository/config-file.ts"
import { appendToPack, encodeIndex, packPath } from "./repository/encoding.ts"
import { emptyRepository, receivePush, type ServerDisk } from "./server/repositories.ts"
import { pushOf } from "../../core/git/scripted-commit.ts"

interface Disks {
  readonly server: Readonly<Record<string, unknown>>
  readonly laptop: Readonly<Record<string, unknown>>
}

/** Declared commits are an hour apart from 2025-12-01T09:00:00Z on, so that their ids are the same in every cluster. */
const firstCommitSeconds = 1_764_579_600

/** An error starts with the path of the field, such as "[0].name". */
export function declaredDisks(repositories: readonly DeclaredRepository[]): Result<Disks> {
  const table = new Table<string, unknown>()
  const disk: ServerDisk = {
    read: (key) => table.get(key),
    entries: (from, below) => table.entries(from, below),
    write: (key, value) => table.set(key, value),
  }
  const laptop: Record<string, unknown> = {}
  for (const [index, repository] of repositories.entries()) {
    const problem = create(disk, repository)
    if (problem) return refusal(`[${index}].${problem}`)
    if (!repository.clone) continue
    const directory = `/home/learner/${repository.name.split("/").at(-1)}`
    if (laptop[`${directory}/.git/HEAD`]) return refusal(`[${index}].clone: ${directory} is another repository's clone`)
    for (const [path, text] of cloneFiles(disk, repository.name)) {
      laptop[`${directory}/${path}`] = text
      if (text.startsWith("#!"))
        laptop[ownershipKey(`${directory}/${path}`)] = { uid: learnerId, gid: learnerId, mode: 0o755 }
    }
  }
  return success({ server: Object.fromEntries(table.entries()), laptop })
}

function create(disk: ServerDisk, { name, files, commits = [], webhooks }: DeclaredRepository): string | undefined {
  if (hostedRepository(disk, name)) return `name: "${name}" is declared twice`
  disk.write(repositoryKey(name), { ...emptyRepository(name), ...(webhooks && { webhooks }) })
  const history = commits.map((commit, index) => ({ field: `commits[${index}]`, commit }))
  if (files) history.unshift({ field: "files", commit: { message: "Initial commit", files } })
  for (const [hours, { field, commit }] of history.entries()) {
    const push = pushOf(disk, { ...commit, repository: name }, () => firstCommitSeconds + hours * 3_600)
    if (!push.ok) return `${field}: ${push.error}`
    const response = receivePush(disk, push.value)
    if (response.type !== "push") return `${field}: ${response.message}`
  }
  return undefined
}

/** What `git clone` would write. */
function* cloneFiles(disk: ServerDisk, name: string): Generator<readonly [path: string, text: string]> {
  const { defaultBranch, references } = hostedRepository(disk, name) ?? emptyRepository(name)
  const [branch, origin] = [branchPrefix + defaultBranch, `${remotePrefix}origin/`]
  yield [".git/HEAD", `ref: ${branch}\n`]
  yield [".git/config", formatConfig(cloneSettings("origin", repositoryUrl(name), defaultBranch))]
  const head = references[branch]
  if (!head) return
  yield [`.git/${branch}`, `${head}\n`]
  yield [`.git/${origin}HEAD`, `ref: ${origin}${defaultBranch}\n`]
  for (const [full, id] of Object.entries(references)) yield [`.git/${full.replace(branchPrefix, origin)}`, `${id}\n`]
  const objects = hostedObjects(disk, name)
  const packs = appendToPack("", objectsToSend(objects, Object.values(references), []))
  for (const [number, pack] of packs.entries()) yield [`.git/${packPath(number)}`, pack]
  const files = new Map(snapshotOf(objects, head))
  yield [".git/index", encodeIndex({ files, conflicts: new Map() })]
  for (const [path, version] of files) yield [path, storedText(objects, version)]
}

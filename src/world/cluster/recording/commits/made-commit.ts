// A commit or tag of a replay, with enough of its repository to tell which id it would have had at other times.
import type { CommitDraft } from "../../../../core/git/drafts.ts"
import { hashObject, MemoryStore, readBlob } from "../../../../core/git/objects.ts"
import { snapshotOf, writeTree } from "../../../../core/git/snapshots.ts"
import type { Commit, ObjectId, Snapshot, Tag } from "../../../../core/git/types.ts"

/** What is known about the time that a commit had in the recorded run. */
export interface Estimate {
  /** The second that it got in this replay. */
  readonly seconds: number
  /** The clock's second without the replay's waits, which add up to `waitedSeconds`. */
  readonly expectedSeconds: number
  readonly waitedSeconds: number
  /** The number of the last input before it. */
  readonly lastInput: number
  /** "input" if it directly followed that input, whose time is recorded. */
  readonly source: "recording" | "input" | "clock"
}

export interface Version {
  readonly id: ObjectId
  readonly seconds: number
  readonly object: Commit | Tag
}

export interface MadeCommit extends Estimate, Version, Pick<CommitDraft, "madeAt"> {
  /** The earlier commits that its id depends on. */
  readonly needs: readonly MadeCommit[]
  /** The commit whose author's date it kept. */
  readonly amended: MadeCommit | undefined
  readonly files: Snapshot
  /** The text of each file that has the id of an earlier commit, as a manifest that CI has updated does. */
  readonly quotingFiles: ReadonlyMap<string, string>
}

/** The commits that differ from the replay. */
export type Versions = ReadonlyMap<MadeCommit, Version>

const idPattern = /[\da-f]{7,40}/g

const named = (commits: readonly MadeCommit[], prefix: string): MadeCommit | undefined =>
  commits.findLast(({ id }) => id.startsWith(prefix))

export function madeCommit(draft: CommitDraft, estimate: Estimate, earlier: readonly MadeCommit[]): MadeCommit {
  const { madeAt, objects } = draft
  const object = madeAt(estimate.seconds)
  const namedIn = (text: string): readonly MadeCommit[] =>
    (text.match(idPattern) ?? []).flatMap((prefix) => named(earlier, prefix) ?? [])
  const files = snapshotOf(objects, object.type === "commit" ? object.tree : undefined)
  const texts = [...files].map(([path, { id }]) => [path, readBlob(objects, id)] as const)
  const quotingFiles = new Map(texts.filter(([, text]) => namedIn(text).length > 0))
  const links = object.type === "commit" ? object.parents : [object.target]
  const amended = earlier.findLast((other) => keepsDateOf(madeAt(0), other.object))
  const needs = new Set([...links, object.message, ...quotingFiles.values()].flatMap(namedIn))
  if (amended) needs.add(amended)
  return { ...estimate, id: hashObject(object), object, madeAt, needs: [...needs], amended, files, quotingFiles }
}

const keepsDateOf = (undated: Commit | Tag, other: Commit | Tag): boolean =>
  undated.type === "commit" &&
  other.type === "commit" &&
  undated.author.seconds === other.author.seconds &&
  undated.parents.join() === other.parents.join()

/** How the commit would be made if those that it needs had these versions. */
export function redraft(commit: MadeCommit, versions: Versions): CommitDraft["madeAt"] {
  const withNewIds = (text: string): string =>
    text.replaceAll(idPattern, (prefix) => {
      const needed = named(commit.needs, prefix)
      return (needed && versions.get(needed)?.id.slice(0, prefix.length)) ?? prefix
    })
  const tree = commit.quotingFiles.size > 0 ? rewrittenTree(commit, withNewIds) : undefined
  const message = withNewIds(commit.object.message)
  const amended = commit.amended && versions.get(commit.amended)?.object
  return (seconds) => {
    const object = commit.madeAt(seconds)
    if (object.type === "tag") return { ...object, message, target: withNewIds(object.target) }
    const author = amended?.type === "commit" ? { ...object.author, seconds: amended.author.seconds } : object.author
    return { ...object, message, author, tree: tree ?? object.tree, parents: object.parents.map(withNewIds) }
  }
}

function rewrittenTree({ files, quotingFiles }: MadeCommit, rewrite: (text: string) => string): ObjectId {
  const objects = new MemoryStore()
  const rewritten = new Map(files)
  for (const [path, version] of files) {
    const text = quotingFiles.get(path)
    if (text) rewritten.set(path, { ...version, id: objects.add({ type: "blob", text: rewrite(text) }) })
  }
  return writeTree(objects, rewritten)
}

export function versionAt(madeAt: CommitDraft["madeAt"], seconds: number): Version {
  const object = madeAt(seconds)
  return { id: hashObject(object), seconds, object }
}

/** The work of making another version of a commit, in hashes of a small object. */
export function costOf({ object, files, quotingFiles }: MadeCommit): number {
  const characters = [object.message, ...quotingFiles.values()].reduce((sum, text) => sum + text.length, 0)
  return 1 + Math.floor(characters / 500) + (quotingFiles.size > 0 ? files.size : 0)
}

/** The commit and all that it depends on. */
export function ancestryOf(commit: MadeCommit): ReadonlySet<MadeCommit> {
  const found = new Set([commit])
  for (const each of found) for (const needed of each.needs) found.add(needed)
  return found
}

// A commit or tag of a replay, with enough of its repository to tell which id it would have had at other times.
import type { CommitDraft } from "../../../../../core/git/drafts.ts"
import { hashObject, MemoryStore, readBlob, shortId } from "../../../../../core/git/objects.ts"
import { snapshotOf, writeTree } from "../../../../../core/git/snapshots.ts"
import type { Commit, ObjectId, ObjectReader, Snapshot, Tag } from "../../../../../core/git/types.ts"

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

/** Describes the commits of one replay. It reads each version of a file once, however many commits have it. */
export class CommitIndex {
  readonly #byShortId = new Map<string, readonly MadeCommit[]>()
  readonly #idsByBlob = new Map<ObjectId, readonly string[]>()

  /** `earlier` lists the commits before it on its branch. */
  add({ madeAt, objects }: CommitDraft, estimate: Estimate, earlier: readonly MadeCommit[]): MadeCommit {
    const object = madeAt(estimate.seconds)
    const onBranch = new Set(earlier)
    const namedBy = (prefixes: readonly string[]): readonly MadeCommit[] =>
      prefixes.flatMap((prefix) => this.#withPrefix(prefix).findLast((other) => onBranch.has(other)) ?? [])
    const links = object.type === "commit" ? object.parents : [object.target]
    const needs = new Set(namedBy([...links, ...this.#idsIn(object.message)]))
    const files = snapshotOf(objects, object.type === "commit" ? object.tree : undefined)
    const quotingFiles = new Map<string, string>()
    for (const [path, file] of files) {
      const quoted = namedBy(this.#idsInBlob(objects, file.id))
      if (quoted.length > 0) quotingFiles.set(path, readBlob(objects, file.id))
      for (const other of quoted) needs.add(other)
    }
    const undated = madeAt(0)
    const amended = earlier.findLast((other) => keepsDateOf(undated, other.object))
    if (amended) needs.add(amended)
    const id = hashObject(object)
    const commit: MadeCommit = { ...estimate, id, object, madeAt, needs: [...needs], amended, files, quotingFiles }
    this.#byShortId.set(shortId(id), [...this.#withPrefix(shortId(id)), commit])
    return commit
  }

  #withPrefix(prefix: string): readonly MadeCommit[] {
    return this.#byShortId.get(shortId(prefix))?.filter(({ id }) => id.startsWith(prefix)) ?? []
  }

  /** The words that name a commit on any branch. */
  #idsIn(text: string): readonly string[] {
    return [...new Set<string>(text.match(idPattern))].filter((prefix) => this.#withPrefix(prefix).length > 0)
  }

  /** A file can only quote commits that are older than it, so the first answer stays true. */
  #idsInBlob(objects: ObjectReader, blob: ObjectId): readonly string[] {
    const ids = this.#idsByBlob.get(blob) ?? this.#idsIn(readBlob(objects, blob))
    this.#idsByBlob.set(blob, ids)
    return ids
  }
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

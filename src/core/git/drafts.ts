// An id depends on the second in which its commit or tag was made. So that a replay gives the same ids, new objects get
// that second from the simulation (`sim/commit-times.ts`).
import { hashObject } from "./objects.ts"
import type { Commit, ObjectId, ObjectReader, ObjectStore, Tag } from "./types.ts"

/** A commit or annotated tag that has no time yet. */
export interface CommitDraft {
  /** The same for drafts that get the same id at the same second. */
  readonly key: string
  readonly madeAt: (seconds: number) => Commit | Tag
  /** Its repository. Valid only while the draft is being dated. */
  readonly objects: ObjectReader
}

/** Gives a draft its time, in seconds since 1970. */
export type DraftDating = (draft: CommitDraft) => number

/** Recordings store these keys, so they must not change. */
export const draftKey = (madeAt: CommitDraft["madeAt"]): string => hashObject(madeAt(0)).slice(0, 8)

export function addDated(objects: ObjectStore, date: DraftDating, madeAt: CommitDraft["madeAt"]): ObjectId {
  return objects.add(madeAt(date({ key: draftKey(madeAt), madeAt, objects })))
}

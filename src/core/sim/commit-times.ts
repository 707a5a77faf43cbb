// Recorded commands quote the ids of Git commits, and an id depends on its commit's second. A recording therefore keeps
// those seconds, and a replay uses them instead of the clock.
import type { Micros } from "../base/time.ts"
import type { CommitDraft } from "../git/drafts.ts"

/** The date of one commit or annotated tag. */
export interface CommitTime {
  /** That of its {@link CommitDraft}. */
  readonly key: string
  /** When it is made on the engine that saved the recording. */
  readonly at: Micros
  /** Since 1970. It differs from `at` if an earlier engine made the commit at another time. */
  readonly seconds: number
}

/** Later commits of a branch are not recorded, and go by the clock. */
export const commitTimesMax = 2_000

/** The second of a draft that is made at `at`, after the `earlier` ones. Undefined to go by the clock. */
export type CommitDating = (draft: CommitDraft, at: Micros, earlier: readonly CommitTime[]) => number | undefined

export const clockSeconds = (epochMicros: number, at: number): number => Math.floor((epochMicros + at) / 1e6)

export const recordedSeconds = (times: readonly CommitTime[], key: string, at: Micros): number | undefined =>
  times.find((time) => time.at === at && time.key === key)?.seconds

/** The field of a recording or branch, which is absent if nothing was committed. */
export const commitsField = (commits: readonly CommitTime[] = []): { readonly commits?: readonly CommitTime[] } =>
  commits.length > 0 ? { commits } : {}

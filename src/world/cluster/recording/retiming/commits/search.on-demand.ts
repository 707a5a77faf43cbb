import type { Sliced } from "../../../../../core/base/slices.ts"
import { CommitIndex, type MadeCommit } from "./made-commit.ts"
import { TimeSearch, type SearchResult, type ScopedQuote } from "./search.ts"

export function newCommitIndex(): CommitIndex {
  return new CommitIndex()
}

export function searchTimes(
  commits: readonly MadeCommit[],
  quotes: readonly ScopedQuote[],
  workMax: number,
): Sliced<SearchResult> {
  return new TimeSearch(commits).run(quotes, workMax)
}

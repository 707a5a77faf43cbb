import type { Sliced } from "../../../../core/base/slices.ts"
import type { CommitDraft } from "../../../../core/git/drafts.ts"
import { madeCommit, type Estimate, type MadeCommit } from "./made-commit.ts"
import { TimeSearch, type SearchResult, type ScopedQuote } from "./search.ts"

export function describeCommit(draft: CommitDraft, estimate: Estimate, earlier: readonly MadeCommit[]): MadeCommit {
  return madeCommit(draft, estimate, earlier)
}

export function searchTimes(
  commits: readonly MadeCommit[],
  quotes: readonly ScopedQuote[],
  workMax: number,
): Sliced<SearchResult> {
  return new TimeSearch(commits).run(quotes, workMax)
}

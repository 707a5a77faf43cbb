// Reads the commits on the default branches of the Git server.
import { parseInstant } from "../../core/base/instant.ts"
import type { Micros } from "../../core/base/time.ts"
import { hostedRepositories, type GitDisk } from "../../core/git/hosted.ts"
import type { CommitSummary } from "../../core/git/protocol.ts"
import { filesAt, logOf } from "../../core/git/read.on-demand.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { readerOfKernel } from "../cluster/cluster-reader.ts"
import type { CommitChange } from "./contract.ts"
import { excerptsOfFiles } from "./excerpts.ts"

const commitsMax = 30

/** The commits of all repositories, newest first. */
function logsIn(kernel: Kernel): readonly { disk: GitDisk; repository: string; commit: CommitSummary }[] {
  const disk = readerOfKernel(kernel).gitServer()
  if (!disk) return []
  const logs = hostedRepositories(disk).flatMap(({ name }) => {
    // A rebased commit can have an earlier date than its parent, and must still count as newer.
    let sortTime = 0
    return logOf(disk, name, "HEAD")
      .toReversed()
      .map((commit) => {
        sortTime = Math.max(sortTime, parseInstant(commit.time) ?? 0)
        return { disk, repository: name, commit, sortTime }
      })
  })
  return logs.toSorted((a, b) => a.sortTime - b.sortTime).toReversed()
}

/** The latest commits that `after` has and `before` lacks, oldest first. Without `before`, all but the first of each repository. */
export function newCommits(before: Kernel | undefined, after: Kernel): readonly CommitChange[] {
  const known = new Set(before ? logsIn(before).map(({ commit }) => commit.id) : [])
  return logsIn(after)
    .filter(({ commit }) => !known.has(commit.id) && (before !== undefined || commit.parents.length > 0))
    .slice(0, commitsMax)
    .toReversed()
    .map(({ disk, repository, commit: { id, subject, author, time, parents } }) => {
      const files = (revision: string | undefined): ReadonlyMap<string, string> =>
        new Map(revision === undefined ? [] : filesAt(disk, repository, revision))
      return {
        type: "commit",
        repository,
        id: id.slice(0, 7),
        subject,
        author,
        at: ((parseInstant(time) ?? 0) - after.setup.epochMicros) as Micros,
        excerpts: excerptsOfFiles(files(parents[0]), files(id)),
      }
    })
}

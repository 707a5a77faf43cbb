import type { ScriptedCommit } from "./declared.ts"
import { pushOf } from "./scripted-commit.ts"
import type { GitDisk } from "./hosted.ts"
import type { CommitSummary } from "./protocol.ts"
import { hostedRevision } from "./read.ts"

export function commitAt(disk: GitDisk, name: string, revision: string): CommitSummary | undefined {
  return hostedRevision(disk, name, revision)?.commit
}

export function logOf(disk: GitDisk, name: string, revision: string): readonly CommitSummary[] {
  return hostedRevision(disk, name, revision)?.log() ?? []
}

export function filesAt(disk: GitDisk, name: string, revision: string): readonly (readonly [string, string])[] {
  return hostedRevision(disk, name, revision)?.files() ?? []
}

export function whyCannotPush(disk: GitDisk, commit: ScriptedCommit): string | undefined {
  const push = pushOf(disk, commit, () => 0)
  return push.ok ? undefined : push.error
}

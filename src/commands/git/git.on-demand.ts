import type { Program } from "../../core/sim/types.ts"
import type { FileSystem } from "../../machine/shell/commands/contract.ts"
import { complete, type Surroundings } from "./completion.ts"
import { execute, type Invocation, type Step } from "./execute.ts"
import { server } from "./server/server.ts"
import type { DraftDating } from "../../core/git/drafts.ts"

export function executeGit(files: FileSystem, invocation: Invocation, date: DraftDating): Step {
  return execute(files, invocation, date)
}

export function completeGit(before: readonly string[], current: string, surroundings: Surroundings): readonly string[] {
  return complete(before, current, surroundings)
}

export function loadGitServer(): Program {
  return server
}

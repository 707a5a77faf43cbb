import { exitErrorKey, type ExitError } from "../../machine/containers/programs/startup.ts"
import type { Context, ProcessFacts } from "../../core/sim/types.ts"

/** Why a unit that is not running exited, if it did so by itself. */
export const exitErrorOf = ({ disk }: Context, { name, condition }: ProcessFacts): ExitError | undefined =>
  condition === "ended" ? (disk.read(exitErrorKey(name)) as ExitError | undefined) : undefined

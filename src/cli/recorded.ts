import { existsSync } from "node:fs"
import { decodeLink } from "../worker/history/link.ts"
import { refusal, success, type Result } from "../core/base/result.ts"
import { commitsOf, inputsOf } from "../world/cluster/recording/branch-inputs.ts"
import { parseSaved } from "../world/cluster/recording/read.ts"
import type { Micros } from "../core/base/time.ts"
import type { Outcomes, Recording, Saved } from "../core/sim/recording.ts"
import { readFileAt } from "./kubectl/files.ts"
import { retime } from "../world/cluster/recording/retiming/retime.ts"

/** One history from a recording: the branch that was displayed, up to the time at which it was saved. */
export interface Recorded {
  readonly recording: Recording
  readonly now: Micros
  /** The hash of the history up to `now`. It may be absent, for example if the simulation crashed at that time. */
  readonly hash?: string
  readonly outcomes: Outcomes | undefined
}

/** Whether an argument is a link. A file name may contain "#" too. */
export const isLink = (source: string): boolean =>
  /(?:#|^\s*)orrery\d+\.|^https?:\/\//.test(source) && !existsSync(source)

/** The name of a source in error messages. A link is too long to print. */
export const nameOfSource = (source: string): string => (isLink(source) ? "the link" : source)

/** Reads the recording that a command-line argument names: a link to the page, or a file with a recording or a link. */
export async function readRecorded(source: string): Promise<Result<Recorded>> {
  const text = isLink(source) ? source : readFileAt(".", source)
  if (typeof text !== "string") return refusal(text.problem)
  if (isLink(source) || /^\s*(https?:\S*)?#?orrery\d+\./.test(text)) {
    const linked = await decodeLink(text)
    return linked.ok ? retimed(linked.value.saved) : linked
  }
  const saved = parseSaved(text)
  return saved.ok ? retimed(saved.value) : saved
}

function retimed(saved: Saved): Result<Recorded> {
  try {
    return success(recordedOf(retime(saved)))
  } catch (error) {
    return refusal(`can't be run: ${error instanceof Error ? error.message : String(error)}`)
  }
}

function recordedOf(saved: Saved): Recorded {
  const { version, engine, seed, epochMicros, topology, now, hash } = saved
  const inputs = inputsOf(saved, saved.branch).filter(({ at }) => at <= now)
  return {
    recording: { version, engine, seed, epochMicros, topology, inputs, commits: commitsOf(saved, saved.branch) },
    now,
    outcomes: saved.outcomes,
    ...(hash === undefined ? {} : { hash }),
  }
}

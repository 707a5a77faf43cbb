// The pieces from which tracks are built.
import { evidenceOf, sentencesOf, type Reason } from "../diagnosis/cause.ts"
import type { GateName } from "../diagnosis/gates.ts"
import { endOf, type Gate, type Track } from "./contract.ts"

/** The gate at which a cause stops something, or keeps it waiting. */
export const gateAt = (name: GateName, cause: Reason): Gate => ({
  name,
  state: cause.isWaiting ? "waiting" : "stopped",
  word: cause.word,
  sentences: sentencesOf(cause),
  evidence: evidenceOf(cause),
  cause: { subject: cause.subject, certainty: cause.certainty, logsCommand: cause.logsCommand },
})

export const unreached = (name: GateName): Gate => ({ name, state: "unreached", sentences: [] })

/** Nothing is known about the gates after the first that was not passed. */
export function upToEnd(gates: readonly Gate[]): readonly Gate[] {
  const end = gates.findIndex(({ state }) => state !== "passed")
  return gates.map((gate, i) => (end >= 0 && i > end ? unreached(gate.name) : gate))
}

const tracksMax = 4

/** The tracks for which a path has room: those that have stopped, then those that wait. */
export function leastAdvanced(tracks: readonly Track[]): readonly Track[] {
  const progressOf = (track: Track): number => ["stopped", "waiting", undefined].indexOf(endOf(track)?.state)
  return tracks.toSorted((a, b) => progressOf(a) - progressOf(b)).slice(0, tracksMax)
}

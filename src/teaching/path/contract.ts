// A path answers "how far did it get, and why did it stop there?". Something passes named gates along a track, until
// one of them stops it, usually because two values do not agree.
import type { Reason } from "../diagnosis/cause.ts"
import type { Evidence } from "../diagnosis/evidence.ts"
import type { GateName, PathSubject } from "../diagnosis/gates.ts"
import type { Words } from "../diagnosis/phrases.ts"

export interface Path {
  readonly tracks: readonly Track[]
  /** For a Pod: the key of its workload, whose path goes on once a repair has replaced the Pod. */
  readonly owner?: string
}

export interface Track {
  /** It stays the same while one thing makes its way, and changes when something new is sent. */
  readonly id: string
  readonly subject: PathSubject
  readonly label: Words
  readonly gates: readonly Gate[]
}

/** "assumed": it has passed, but only because Orrery has supplied or taken for granted something that it cannot know. */
export type GateState = "passed" | "assumed" | "waiting" | "stopped" | "unreached"

export interface Gate {
  readonly name: GateName
  readonly state: GateState
  /** What happened there, in a word or two. */
  readonly word?: Words | undefined
  /** The same in a sentence or two. A gate that is not reached has none. */
  readonly sentences: readonly Words[]
  readonly evidence?: Evidence | undefined
  /** The diagnosis that has ended the track here. */
  readonly cause?: Pick<Reason, "subject" | "certainty" | "logsCommand"> | undefined
  /**
   * Set on a gate that has not stopped it but deserves a look, such as for a container that runs again after a crash,
   * and on a stop that may not happen on another cluster.
   */
  readonly isSuspect?: true
}

/** The gate at which a track has stopped or waits. Undefined if it is complete. */
export const endOf = ({ gates }: Track): Gate | undefined =>
  gates.find(({ state }) => state === "stopped" || state === "waiting")

/** The gate that a track opens on. */
export const focusOf = (track: Track): Gate | undefined =>
  endOf(track) ??
  track.gates.find(({ isSuspect }) => isSuspect) ??
  track.gates.find(({ state }) => state === "assumed") ??
  track.gates.at(-1)

/** The track that a path opens on: the first that has stopped, or else waits. */
export const leadingTrack = ({ tracks }: Path): Track | undefined =>
  tracks.find((track) => endOf(track)?.state === "stopped") ?? tracks.find(endOf) ?? tracks[0]

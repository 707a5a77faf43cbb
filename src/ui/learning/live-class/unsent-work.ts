import type { HandIn } from "../../../worker/protocol/class-sheet.ts"
import { classLimits, isStorable, stampOf } from "../../../worker/protocol/live-class.ts"

/** What the server is known to have. */
export interface Sent {
  readonly stamps: Readonly<Record<string, string>>
  /** The text of the file without its clusters, and whether a cluster was too large. */
  readonly progress: string
}

export interface Unsent {
  /** The next message; undefined if the server has everything. */
  readonly next: { readonly file: HandIn; readonly isLast: boolean; readonly after: Sent } | undefined
  /** Whether a cluster is too large to be sent, or would be refused. */
  readonly hasOversized: boolean
}

/** Smaller than the limit, so that a slow network shows progress before the connection is taken for dead. */
const batchBytes = 500_000
/** Room for the message around the file. */
const envelopeBytes = 1_000

const bytesOf = (value: object): number => new TextEncoder().encode(JSON.stringify(value)).length

/** The next part of a student's work that the server lacks. */
export function unsentWork(work: HandIn, sent: Sent, messageBytes = classLimits.messageBytes): Unsent {
  const bare = { ...work, createdAt: 0, clusters: [] }
  const room = messageBytes - bytesOf(bare) - envelopeBytes
  const changed = work.clusters
    .map((cluster) => ({ cluster, stamp: stampOf(cluster.saved) }))
    .filter(({ cluster, stamp }) => sent.stamps[cluster.id] !== stamp)
    .map((each) => ({ ...each, bytes: bytesOf(each.cluster) }))
  const fitting = changed.filter(({ cluster, bytes }) => bytes <= room && isStorable(cluster))
  let total = 0
  const batch = fitting.filter(({ bytes }, i) => (total += bytes) <= Math.min(batchBytes, room) || i === 0)
  const hasOversized = fitting.length < changed.length
  const progress = JSON.stringify([bare, hasOversized])
  const stamps = { ...sent.stamps, ...Object.fromEntries(batch.map(({ cluster, stamp }) => [cluster.id, stamp])) }
  const file = { ...work, clusters: batch.map(({ cluster }) => cluster) }
  const next = { file, isLast: batch.length === fitting.length, after: { stamps, progress } }
  return { next: batch.length > 0 || progress !== sent.progress ? next : undefined, hasOversized }
}

// What the server has told a student that it has stored. A hand-in file lies in a folder that the instructor works in,
// so only a comparison with the receipt shows whether it still has that work.
import { createHash } from "node:crypto"
import { canonicalJson } from "../../core/base/canonical-json.ts"
import { optional, record } from "../../core/base/shape/record.ts"
import { booleanShape, oneOf, text } from "../../core/base/shape/scalars.ts"
import { list, type Shaped } from "../../core/base/shape/shape.ts"
import { clustersOf } from "../../teaching/lessons/progress.ts"
import { clustersMax } from "../../worker/grading/sheets/hand-in.ts"
import { lessonIn } from "../../worker/grading/sheets/runs.ts"
import type { HandedInCluster } from "../../worker/protocol/class-sheet.ts"
import { clusterIdMax } from "../../worker/protocol/live-class.ts"
import type { StoredWork } from "./merge-work.ts"

/** The reasons for which work is still not stored after a restart. */
export const lastingRefusals = ["messageTooLarge", "workTooLarge", "diskFull", "invalid"] as const

export const receiptShape = record({
  /** The digest of the progress and the log of attempts. Absent until something is stored. */
  progress: optional(text({ max: 100 })),
  /** The latest save of each cluster. Lost ones stay listed, so there can be more than a file holds. */
  clusters: list(record({ id: text({ max: clusterIdMax }), digest: text({ max: 100 }), isOfLesson: booleanShape }), {
    max: 10 * clustersMax,
  }),
  refusal: optional(oneOf(...lastingRefusals)),
})

export type Receipt = Shaped<typeof receiptShape>

export const emptyReceipt: Receipt = { clusters: [] }

const digestOf = (content: string): string => createHash("sha256").update(content).digest("hex").slice(0, 32)

const clusterDigest = (cluster: HandedInCluster): string => digestOf(JSON.stringify(cluster))

const progressDigest = ({ progress, runs }: StoredWork): string =>
  digestOf(canonicalJson([progress.journeys, progress.scenarios, runs]))

/** The receipt for `work`, into which `sent` has just been merged. The file had lost the clusters in `missing`. */
export function receiptAfter(
  before: Receipt,
  work: StoredWork,
  sent: StoredWork,
  missing: ReadonlySet<string>,
): Receipt {
  const sentIds = new Set(sent.clusters.map(({ id }) => id))
  // The latest save of a cluster is its first in the file.
  const latest = new Map(work.clusters.toReversed().map((cluster) => [cluster.id, cluster]))
  const added = [...latest.values()]
    .filter(({ id }) => sentIds.has(id))
    .map((cluster) => ({ id: cluster.id, digest: clusterDigest(cluster), isOfLesson: lessonIn(cluster) !== "" }))
  // No page would send an abandoned attempt at a lesson again, and it proves no task. A missing one stays listed,
  // because the progress may come from a browser that never had it.
  const inUse = new Set(Object.values(sent.progress.journeys).flatMap(clustersOf))
  const clusters = [...before.clusters.filter(({ id }) => !sentIds.has(id)), ...added].filter(
    ({ id, isOfLesson }) => !isOfLesson || inUse.has(id) || missing.has(id),
  )
  return { progress: progressDigest(work), clusters }
}

/** The ids of the clusters that `work` lacks, or has in another state than the receipt. */
export function missingClusters(work: StoredWork, receipt: Receipt): ReadonlySet<string> {
  const digests = new Set(work.clusters.map(clusterDigest))
  return new Set(receipt.clusters.filter(({ digest }) => !digests.has(digest)).map(({ id }) => id))
}

export const hasOtherProgress = (work: StoredWork, { progress }: Receipt): boolean =>
  progress !== undefined && progress !== progressDigest(work)

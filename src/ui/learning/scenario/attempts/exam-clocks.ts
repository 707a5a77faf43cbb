// How far the clock of each exam has run in this browser. That outlasts the exam's cluster, so restoring an earlier
// backup brings back the work, but not the time.
import { numberAt, textAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../../core/base/json.ts"
import { micros } from "../../../../core/base/time.ts"
import { savedClusters } from "../../../cluster/saving/cluster-list.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { storage } from "../../../platform/storage.ts"

const storageKey = "exam-clocks"
const clocksMax = 100

/** The simulated time of an exam's latest save, and the real times of its `Sitting`. */
interface Clock {
  readonly exam: string
  readonly now: number
  readonly startedAt: number
  readonly elapsedMillis: number
  readonly pauses: number
  readonly pausedMillis: number
}

/** A restored copy has the ID of its original, and a number. */
const examOf = ({ id }: SavedCluster): string => id.replace(/(-\d+)+$/, "")

const clockFrom = (exam: string, now: number, times: Json): Clock => ({
  exam,
  now,
  startedAt: numberAt(times, "startedAt"),
  elapsedMillis: numberAt(times, "elapsedMillis"),
  pauses: numberAt(times, "pauses"),
  pausedMillis: numberAt(times, "pausedMillis"),
})

function readClocks(): readonly Clock[] {
  const stored = storage.getJson(storageKey)
  const entries = Array.isArray(stored) ? (stored as readonly Json[]).filter(isObject) : []
  return entries.map((entry) => clockFrom(textAt(entry, "exam"), numberAt(entry, "now"), entry))
}

/** Notes each exam among these clusters whose clock has started. The most recently saved come first. */
export function noteExamClocks(clusters: readonly SavedCluster[]): void {
  const clocks = new Map(readClocks().map((clock) => [clock.exam, clock]))
  let hasChanged = false
  for (const cluster of clusters.slice(0, clocksMax).toReversed()) {
    const { sitting, now } = cluster.saved
    const exam = examOf(cluster)
    if (!sitting || sitting.state === "preparing" || now <= (clocks.get(exam)?.now ?? 0)) continue
    clocks.delete(exam)
    clocks.set(exam, clockFrom(exam, now, { ...sitting }))
    hasChanged = true
  }
  if (hasChanged) storage.setItem(storageKey, JSON.stringify([...clocks.values()].slice(-clocksMax)))
}

export function keepExamClocksNoted(): void {
  savedClusters.subscribe(({ clusters }, before) => clusters !== before.clusters && noteExamClocks(clusters))
}

/** A backup's cluster, moved forward to the time that its unfinished exam has reached since. */
export function withExamClock(cluster: SavedCluster): SavedCluster {
  const { hash: _hash, outcomes: _outcomes, sitting, ...saved } = cluster.saved
  const clock = readClocks().find(({ exam }) => exam === examOf(cluster))
  if (!sitting || sitting.state === "ended" || !clock || clock.now <= saved.now) return cluster
  const { exam: _exam, now: reached, ...times } = clock
  const now = micros(reached)
  const branches = saved.branches.map((each) =>
    each.id === saved.branch && each.end < now ? { ...each, end: now } : each,
  )
  return { ...cluster, saved: { ...saved, branches, now, sitting: { ...sitting, ...times, state: "running" } } }
}

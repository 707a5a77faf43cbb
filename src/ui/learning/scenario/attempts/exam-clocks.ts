// How far the clock of each exam has run in this browser. That outlasts the exam's cluster, so restoring an earlier
// backup brings back the work, but not the time. An exam that has ended since comes back ended.
import { numberAt, textAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../../core/base/json.ts"
import { micros } from "../../../../core/base/time.ts"
import { inputsOf, type Saved } from "../../../../worker/protocol/time.ts"
import { savedClusters } from "../../../cluster/saving/cluster-list.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { storage } from "../../../platform/storage.ts"

const storageKey = "exam-clocks"
const clocksMax = 100

/** The simulated time of an exam's latest save, and the real times of its `Sitting`. */
interface Clock {
  readonly exam: string
  readonly now: number
  readonly hasEnded: boolean
  readonly startedAt: number
  readonly elapsedMillis: number
  readonly pauses: number
  readonly pausedMillis: number
}

/** A restored copy has the ID of its original, and a number. */
const examOf = ({ id }: SavedCluster): string => id.replace(/(-\d+)+$/, "")

const clockFrom = (exam: string, now: number, hasEnded: boolean, times: Json): Clock => ({
  exam,
  now,
  hasEnded,
  startedAt: numberAt(times, "startedAt"),
  elapsedMillis: numberAt(times, "elapsedMillis"),
  pauses: numberAt(times, "pauses"),
  pausedMillis: numberAt(times, "pausedMillis"),
})

function readClocks(): readonly Clock[] {
  const stored = storage.getJson(storageKey)
  const entries = Array.isArray(stored) ? (stored as readonly Json[]).filter(isObject) : []
  return entries.map((entry) =>
    clockFrom(textAt(entry, "exam"), numberAt(entry, "now"), entry["hasEnded"] === true, entry),
  )
}

/** Notes each exam among these clusters whose clock has started. The most recently saved come first. */
export function noteExamClocks(clusters: readonly SavedCluster[]): void {
  const clocks = new Map(readClocks().map((clock) => [clock.exam, clock]))
  let hasChanged = false
  for (const cluster of clusters.slice(0, clocksMax).toReversed()) {
    const { sitting, now } = cluster.saved
    const exam = examOf(cluster)
    const known = clocks.get(exam)
    if (!sitting || sitting.state === "preparing" || known?.hasEnded) continue
    const hasEnded = sitting.state === "ended"
    const reached = known?.now ?? 0
    if (now <= reached && !hasEnded) continue
    clocks.delete(exam)
    clocks.set(exam, clockFrom(exam, Math.max(now, reached), hasEnded, { ...sitting }))
    hasChanged = true
  }
  if (hasChanged) storage.setItem(storageKey, JSON.stringify([...clocks.values()].slice(-clocksMax)))
}

export function keepExamClocksNoted(): void {
  savedClusters.subscribe(({ clusters }, before) => clusters !== before.clusters && noteExamClocks(clusters))
}

/** A backup's cluster, moved forward to the time that its unfinished exam has reached since, or to its end. */
export function withExamClock(cluster: SavedCluster): SavedCluster {
  const { hash: _hash, outcomes: _outcomes, sitting, ...saved } = cluster.saved
  const clock = readClocks().find(({ exam }) => exam === examOf(cluster))
  if (!sitting || sitting.state === "ended" || !clock) return cluster
  const { exam: _exam, now: reached, hasEnded, ...times } = clock
  if (reached <= saved.now && !hasEnded) return cluster
  const now = micros(Math.max(reached, saved.now))
  const branches = saved.branches.map((each) =>
    each.id === saved.branch && each.end < now ? { ...each, end: now } : each,
  )
  const moved: Saved = {
    ...saved,
    branches,
    now,
    sitting: { ...sitting, ...times, state: hasEnded ? "ended" : "running" },
  }
  return { ...cluster, saved: hasEnded ? withEnd(moved) : moved }
}

/** Adds a last input, which submits the exam's tasks. An exam with goals has nothing to submit, so it is stopped. */
function withEnd(saved: Saved): Saved {
  const inputs = inputsOf(saved, saved.branch)
  const start = inputs.find(({ body }) => body.type === "play/start")
  const shown = saved.branches.find(({ id }) => id === saved.branch)
  if (start?.body.type !== "play/start" || !shown) return saved
  const body = { type: start.body.script.tasks ? "play/submit" : "play/end" } as const
  const end = { at: shown.end, number: (inputs.at(-1)?.number ?? 0) + 1, to: start.to, body }
  const branches = saved.branches.map((each) => (each === shown ? { ...each, inputs: [...each.inputs, end] } : each))
  return { ...saved, branches, now: shown.end }
}

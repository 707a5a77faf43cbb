// Who needs help, and who needs the same help.
import { groupBy } from "../../../core/base/group.ts"
import type { BoardStudent, Place } from "../../../worker/protocol/live-class.ts"

/** The most urgent first. */
const needs = ["hand", "failed", "slow", "working", "idle", "offline"] as const
export type Need = (typeof needs)[number]

/** A lesson's step is meant to take a minute or two. A drill or an exam has no such measure. */
const slowMillis = 5 * 60_000

export function needOf({ isOnline, report: { place, handRaisedAt } }: BoardStudent, now: number): Need {
  if (!isOnline) return "offline"
  if (handRaisedAt !== undefined) return "hand"
  if (!place || place.isDone) return "idle"
  if (place.failure !== undefined) return "failed"
  return place.step !== "" && now - place.since >= slowMillis ? "slow" : "working"
}

export const needsHelp = (need: Need): boolean => needs.indexOf(need) < needs.indexOf("working")

/** Of the students with the same need for help, the longest wait comes first. The others keep their order. */
export function byNeed(students: readonly BoardStudent[], now: number): readonly BoardStudent[] {
  const ranked = students.map((student) => {
    const need = needOf(student, now)
    const { handRaisedAt, place } = student.report
    return { student, rank: needs.indexOf(need), since: needsHelp(need) ? (handRaisedAt ?? place?.since ?? 0) : 0 }
  })
  return ranked.toSorted((a, b) => a.rank - b.rank || a.since - b.since).map(({ student }) => student)
}

export interface StuckGroup {
  /** Undefined for raised hands outside the assignments. */
  readonly place: Place | undefined
  readonly count: number
  /** The commonest first. `text` is the first student's feedback, and undefined for those without a failed check. */
  readonly mistakes: readonly { readonly text: string | undefined; readonly students: readonly BoardStudent[] }[]
}

/** The steps on which students need help, the most crowded first. */
export function stuckGroups(students: readonly BoardStudent[], now: number): readonly StuckGroup[] {
  const stuck = byNeed(students, now).flatMap((student) => {
    const { place } = student.report
    return needsHelp(needOf(student, now)) ? [{ student, place }] : []
  })
  const steps = groupBy(stuck, ({ place }) => JSON.stringify([place?.assignment, place?.step])).values()
  return [...steps]
    .flatMap((all): StuckGroup[] => {
      const mistakes = [...groupBy(all, ({ place }) => mistakeKey(place?.failure ?? "")).values()]
        .map((same) => ({ text: same[0]?.place?.failure, students: same.map(({ student }) => student) }))
        .toSorted((a, b) => Number(!a.text) - Number(!b.text) || b.students.length - a.students.length)
      return all[0] ? [{ place: all[0].place, count: all.length, mistakes }] : []
    })
    .toSorted((a, b) => b.count - a.count)
}

/** What differs between two clusters with the same mistake. */
const incidental = [
  // Kubernetes generates names from these characters.
  /(-[bcdfghj-np-tv-xz24-9]{5,10})+\b/g,
  /\b\d+(\.\d+){3}\b/g,
  /\b\d+:\d\d(:\d\d)?\b/g,
  /\b\d+(\.\d+)?( of \d+)? ?(%|(m?s|min|seconds?|minutes?|requests?|errors?|times?|restarts?)\b)/g,
  /\b\d+[hm]\d+[ms]\b/g,
]

export const mistakeKey = (feedback: string): string =>
  incidental.reduce((text, pattern) => text.replaceAll(pattern, "…"), feedback)

import { useMemo } from "react"
import { assignmentsOf } from "../../../teaching/lessons/assignments.ts"
import type { Catalog } from "../../../teaching/lessons/contract.ts"
import type { LessonRecord } from "../../../teaching/lessons/progress.ts"
import type { Score } from "../../../teaching/lessons/standing.ts"
import type { Report } from "../../../worker/protocol/live-class.ts"
import { useProgress } from "../course/progress.ts"
import { useAssignmentStatus } from "../home/assignment-status.ts"
import { useMembership } from "./membership.ts"
import { usePlace } from "./use-place.ts"

/** What the instructor's board shows of this student. */
export function useReport(catalog: Catalog): Report {
  const assignments = useMemo(() => assignmentsOf(catalog), [catalog])
  const syllabus = useMemo(() => catalog.syllabus ?? { weeks: [{ title: "", assignments }] }, [catalog, assignments])
  const statusOf = useAssignmentStatus(syllabus)
  const { journeys, scenarios } = useProgress((state) => state)
  const scores: Record<string, Score> = {}
  const answers: Record<string, Record<string, string>> = {}
  for (const each of assignments) {
    // Without a syllabus, a drill has no seed of the student's own.
    const unassigned = !catalog.syllabus && each.kind === "drill" ? scenarios[each.name] : undefined
    const result = statusOf(each).result ?? unassigned
    if (result) scores[each.id] = { points: result.points, pointsMax: result.pointsMax, passed: result.passed }
    const record = each.kind === "lesson" ? journeys[each.name] : undefined
    if (record) answers[each.id] = predictionsIn(record)
  }
  return { place: usePlace(assignments), handRaisedAt: useMembership()?.handRaisedAt, scores, answers }
}

const predictionsIn = ({ walk, steps = [] }: LessonRecord): Record<string, string> =>
  Object.fromEntries(Object.entries(walk.guesses).filter(([id]) => steps.includes(`predict:${id}`)))

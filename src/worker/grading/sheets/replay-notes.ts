import type { GradedRun } from "../../protocol/grading.ts"

const listedMax = 3

type Compared = Pick<GradedRun, "differences" | "recordedPoints" | "points" | "pointsMax">

/** How a replay differs from what the student saw, one line each. */
export function replayNotes({ differences = [], recordedPoints, points, pointsMax }: Compared): readonly string[] {
  const notes = differences.slice(0, listedMax).map(({ subject, recorded, replayed }) => {
    const note = `the replay differs at ${subject}: recorded "${recorded}", replayed "${replayed}"`
    return note.replaceAll(/\s+/g, " ")
  })
  if (differences.length > listedMax) notes.push(`the replay differs in ${differences.length} outcomes in all`)
  if (recordedPoints !== undefined && recordedPoints !== points)
    notes.unshift(`the student's file shows ${recordedPoints} of ${pointsMax}, and the replay gives ${points}`)
  return notes
}

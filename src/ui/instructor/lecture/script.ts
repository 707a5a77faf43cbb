// The order of a lecture.
import type { Micros } from "../../../core/base/time.ts"
import { translateMessage } from "../../../messages/format.ts"
import type { Moment, Prediction } from "../../../worker/protocol/lecture.ts"
import type { BranchView } from "../../../worker/protocol/time.ts"

/** A time on a branch. */
export interface Place {
  readonly branch: number
  readonly at: Micros
}

/** What one click leads to. */
export interface Step {
  readonly moment: Moment
  /** The moment's position in the lecture, from 0. */
  readonly index: number
  readonly prediction?: Prediction | undefined
  readonly isRevealed: boolean
}

export const nameOf = ({ name }: Moment, index: number): string =>
  name.trim() || translateMessage("lecture>unnamed", { number: index + 1 })

export const letterOf = (choice: number): string => String.fromCodePoint(65 + choice)

const predictionOf = (moment: Moment | undefined): Prediction | undefined =>
  moment?.prediction?.question.trim() ? moment.prediction : undefined

/** A prediction is a step of its own, and is answered at the next moment, once the room has seen what happens. */
export const stepsOf = (moments: readonly Moment[]): readonly Step[] =>
  moments.flatMap((moment, index): Step[] => {
    const arrival = { moment, index, prediction: predictionOf(moments[index - 1]), isRevealed: true }
    const prediction = predictionOf(moment)
    if (!prediction) return [arrival]
    const question = { moment, index, prediction, isRevealed: false }
    return index < moments.length - 1 ? [arrival, question] : [arrival, question, { ...question, isRevealed: true }]
  })

export const isSamePlace = (a: Place, b: Place): boolean => a.branch === b.branch && a.at === b.at

type Fork = Pick<BranchView, "id" | "parent" | "forkedAt">

/** Whether `from` is in the past of `to`, or the same: one branch is the other or its ancestor, and they have not parted. */
export function leadsTo(from: Place, to: Place, branches: readonly Fork[]): boolean {
  const sharedUntil = (descendant: number, ancestor: number): number => {
    if (descendant === ancestor) return Infinity
    const branch = branches.find(({ id }) => id === descendant)
    return branch?.parent === undefined ? -1 : Math.min(branch.forkedAt, sharedUntil(branch.parent, ancestor))
  }
  return (
    from.at <= to.at && from.at <= Math.max(sharedUntil(to.branch, from.branch), sharedUntil(from.branch, to.branch))
  )
}

/** Where a new moment goes: after the last one that leads to it, or first if it precedes them all. */
export function positionFor(place: Place, moments: readonly Moment[], branches: readonly Fork[]): number {
  const isOnNewBranch = !moments.some(({ branch }) => branch === place.branch)
  return isOnNewBranch ? moments.length : moments.findLastIndex((moment) => leadsTo(moment, place, branches)) + 1
}

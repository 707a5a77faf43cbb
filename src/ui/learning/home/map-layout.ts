import type { LessonTitle } from "../../../teaching/lessons/contract.ts"
import { withPrerequisites } from "../course/overview.ts"

export const mapColumns = 6

export interface MapNode {
  readonly lesson: LessonTitle
  readonly row: number
  /** From 0 to `mapColumns - 1`, in steps of a half. */
  readonly column: number
}

export interface LessonMap {
  /** In course order. */
  readonly nodes: readonly MapNode[]
  /** From a prerequisite to the lesson that needs it, unless a longer chain says the same. */
  readonly edges: readonly (readonly [from: MapNode, to: MapNode])[]
  readonly rows: number
}

/** Places each lesson in the first row with room below its prerequisites, and near them. */
export function layOutMap(lessons: readonly LessonTitle[]): LessonMap {
  const parentsOf = directPrerequisites(lessons)
  const rows: LessonTitle[][] = []
  const rowOf = new Map<string, number>()
  const place = (lesson: LessonTitle): number => {
    const known = rowOf.get(lesson.id)
    if (known !== undefined) return known
    // Ends a cycle of prerequisites.
    rowOf.set(lesson.id, -1)
    let row = Math.max(-1, ...parentsOf(lesson).map(place)) + 1
    while (rows[row]?.length === mapColumns) row++
    rows[row] = [...(rows[row] ?? []), lesson]
    rowOf.set(lesson.id, row)
    return row
  }
  lessons.forEach(place)

  const placed = new Map<string, MapNode>()
  const desiredColumn = (lesson: LessonTitle): number => {
    const columns = parentsOf(lesson).flatMap(({ id }) => placed.get(id)?.column ?? [])
    return columns.length > 0 ? mean(columns) : (mapColumns - 1) / 2
  }
  for (const [row, members] of rows.entries()) {
    const sorted = members.toSorted((a, b) => desiredColumn(a) - desiredColumn(b))
    const columns = spread(sorted.map(desiredColumn))
    for (const [i, lesson] of sorted.entries()) placed.set(lesson.id, { lesson, row, column: columns[i] ?? 0 })
  }
  const nodeOf = ({ id }: LessonTitle): MapNode => placed.get(id) as MapNode
  const edges = lessons.flatMap((lesson) =>
    parentsOf(lesson).map((parent) => [nodeOf(parent), nodeOf(lesson)] as const),
  )
  return { nodes: lessons.map(nodeOf), edges, rows: rows.length }
}

const mean = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0) / numbers.length

function directPrerequisites(lessons: readonly LessonTitle[]): (lesson: LessonTitle) => readonly LessonTitle[] {
  const direct = new Map(
    lessons.map((lesson) => {
      const own = lessons.filter(({ id }) => id !== lesson.id && lesson.needs.includes(id))
      const implied = withPrerequisites(
        own.flatMap(({ needs }) => needs),
        lessons,
      )
      return [lesson, own.filter(({ id }) => !implied.has(id))]
    }),
  )
  return (lesson) => direct.get(lesson) ?? []
}

/** Moves ascending columns as little as possible, so that they are a column apart and on the map. */
function spread(desired: readonly number[]): readonly number[] {
  // With each one's index subtracted, the columns only have to ascend. Neighbours that do not are pooled.
  const pools: number[][] = []
  for (const [i, column] of desired.entries()) {
    let pool = [column - i]
    while (pools.length > 0 && mean(pools.at(-1) ?? []) > mean(pool)) pool = [...(pools.pop() ?? []), ...pool]
    pools.push(pool)
  }
  const offsetOf = (pool: readonly number[]): number =>
    Math.max(0, Math.min(mapColumns - desired.length, Math.round(2 * mean(pool)) / 2))
  return pools.flatMap((pool) => pool.map(() => offsetOf(pool))).map((offset, i) => offset + i)
}

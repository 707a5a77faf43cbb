import { refusal, success, type Result } from "../../../base/result.ts"
import { goQuote } from "../../go-text.ts"

type Interval = readonly [first: number, last: number]

/** Parses "3" or "3-5". Upstream: parseIndexInterval. */
function intervalOf(text: string, completions: number): Result<Interval> {
  const limits = text.split("-")
  if (limits.length > 2)
    return refusal(
      `the fragment ${goQuote(text)} violates the requirement that an index interval can have at most two parts separated by '-'`,
    )
  for (const limit of limits) {
    if (!/^\+?\d+$/.test(limit)) return refusal(`cannot convert string to integer for index: ${goQuote(limit)}`)
    if (Number(limit) >= completions) return refusal(`too large index: ${goQuote(limit)}`)
  }
  const [first = 0, last] = limits.map(Number)
  return last !== undefined && first >= last
    ? refusal(`non-increasing order, previous: ${first}, current: ${last}`)
    : success([first, last ?? first])
}

const partsOf = (text: string): readonly string[] => (text ? text.split(",") : [])

/** Counts the indexes in a list such as "1,3-5", or returns an error. Upstream: validateIndexesFormat. */
export function countIndexes(text: string, completions: number): Result<number> {
  let total = 0
  let before = -1
  for (const part of partsOf(text)) {
    const interval = intervalOf(part, completions)
    if (!interval.ok) return interval
    const [first, last] = interval.value
    if (before >= first) return refusal(`non-increasing order, previous: ${before}, current: ${first}`)
    total += last - first + 1
    before = last
  }
  return success(total)
}

/**
 * The first index that is in both lists. Invalid parts are ignored. Upstream: validateFailedIndexesNotOverlapCompleted.
 */
export function commonIndex(one: string, other: string, completions: number): number | undefined {
  const [left = [], right = []] = [one, other].map((text) =>
    partsOf(text)
      .map((part) => intervalOf(part, completions))
      .flatMap((interval) => (interval.ok ? [interval.value] : [])),
  )
  let [i, j] = [0, 0]
  for (;;) {
    const [a, b] = [left[i], right[j]]
    if (!a || !b) return undefined
    if (a[0] <= b[1] && b[0] <= a[1]) return Math.max(a[0], b[0])
    if (a[0] <= b[0]) i++
    else j++
  }
}

import { expect, test } from "vitest"
import { daysUntil, dueRecap, firstRecap, nextRecap, type Recap } from "./recap.ts"

const day = 86_400_000

test("repeats a question after 1, 3, 7 and 21 days, and the next day after a wrong answer", () => {
  let recap: Recap | undefined = firstRecap("silent-node", "noticed", 0)
  let now = 0
  const waits: number[] = []
  while (recap) {
    waits.push(daysUntil(recap, now))
    expect(dueRecap([recap], recap.dueAt - 1)).toBeUndefined()
    expect(dueRecap([recap], recap.dueAt)).toBe(recap)
    now = recap.dueAt
    recap = nextRecap(recap, true, now)
  }
  expect(waits).toEqual([1, 3, 7, 21])
  expect(nextRecap({ ...firstRecap("a", "b", 0), remembered: 3 }, false, 50 * day)).toMatchObject({
    remembered: 0,
    dueAt: 51 * day,
  })
})

test("asks the longest overdue question first", () => {
  const [late, later] = [firstRecap("a", "late", 0), firstRecap("a", "later", day)]
  expect(dueRecap([later, late], 5 * day)).toBe(late)
})

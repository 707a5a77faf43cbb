import { describe, expect, test } from "vitest"
import { expectDemoToShowAnswer, questions, questionsWithDemos } from "../../../dev/testing/questions.ts"
import { Picker } from "../picker.ts"
import { choicesOf, drawAttempt, rightChoice, scoreOf } from "./attempt.ts"
import { domains } from "./curriculum.ts"

describe("the bank", () => {
  test("has at least 150 distinct questions, in proportion to the domains' weights", () => {
    expect(questions.length).toBeGreaterThanOrEqual(150)
    expect(new Set(questions.map(({ id }) => id)).size).toBe(questions.length)
    for (const domain of domains) {
      const own = questions.filter((question) => question.domain === domain)
      expect(Math.abs((100 * own.length) / questions.length - domain.weight)).toBeLessThan(2)
      expect(new Set(own.map(({ competency }) => competency))).toEqual(new Set(domain.competencies))
    }
  })

  test("has four different choices for each question, and no right one that stands out by its length", () => {
    for (const question of questions) {
      const lengths = question.wrong.map(({ length }) => length)
      expect(new Set(choicesOf(question)).size, question.id).toBe(4)
      expect(question.right.length - Math.max(...lengths), question.id).toBeLessThanOrEqual(8)
      expect(Math.min(...lengths) - question.right.length, question.id).toBeLessThanOrEqual(8)
    }
  })

  test.each([0, 1, 2, 3])("gives about a quarter of the points for always taking length rank %i", (rank) => {
    const chances = questions.map((question) => {
      const lengths = choicesOf(question).map(({ length }) => length)
      const taken = lengths.toSorted((a, b) => b - a)[rank]
      return question.right.length === taken ? 1 / lengths.filter((length) => length === taken).length : 0
    })
    expect(chances.reduce((a, b) => a + b) / questions.length).toBeLessThan(0.35)
  })

  const seed = Number(process.env["ORRERY_TEST_SEED"] ?? 1)
  test.each(new Picker(seed, "demos").shuffled(questionsWithDemos).slice(0, 3))(
    "the cluster of $id shows its answer @medium",
    expectDemoToShowAnswer,
  )
})

describe("an attempt", () => {
  const attempts = Array.from({ length: 50 }, (_, seed) => drawAttempt(questions, seed, 0))
  const first = drawAttempt(questions, 1, 0)
  const ids = first.items.map(({ id }) => id)

  test("follows the domains' weights", () => {
    const drawn = questions.filter(({ id }) => ids.includes(id))
    expect(domains.map((domain) => drawn.filter((each) => each.domain === domain).length)).toEqual([26, 17, 10, 7])
  })

  test("has the right choice in each position equally often", () => {
    const positions = attempts.flatMap(({ items }) => items.map(({ order }) => order.indexOf(rightChoice)))
    for (const position of [0, 1, 2, 3])
      expect(positions.filter((each) => each === position).length / positions.length).toBeCloseTo(0.25, 1)
  })

  test("repeats no question of the previous attempt", () => {
    expect(drawAttempt(questions, 2, 0, ids).items.filter(({ id }) => ids.includes(id))).toEqual([])
  })

  test("passes from 45 right answers, and gives nothing for unanswered questions", () => {
    const answered = (count: number) =>
      first.items.map((item, i) => (i < count ? { ...item, chosen: rightChoice } : item))
    expect(scoreOf(answered(44))).toEqual({ points: 44, pointsMax: 60, passed: false })
    expect(scoreOf(answered(45)).passed).toBe(true)
  })
})

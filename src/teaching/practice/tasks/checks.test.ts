import { expect, test } from "vitest"
import { checksOf } from "./checks.ts"

const advice = (when: string) => ({ when, why: when })
const conditionsIn = (check: object): readonly string[] => JSON.stringify(check).match(/\bis[A-Z]\b/g) ?? []

test("a cumulative check also requires the checks that lead up to it, and has their advice", () => {
  const checks = checksOf({
    fields: {
      checks: [
        { expect: "isA" },
        { expect: "isB", unless: [advice("b")] },
        { expect: "isC", unless: [advice("c")], cumulative: true },
        { expect: "isD", cumulative: true },
      ],
    },
  } as never)
  expect(checks.map(conditionsIn)).toEqual([["isA"], ["isB"], ["isB", "isC"], ["isB", "isC", "isD"]])
  expect(checks[3]?.["unless"]).toEqual([advice("b"), advice("c")])
  expect(checks[3]).not.toHaveProperty("cumulative")
})

test("a task's guard applies to each check, and a check's guard only to itself", () => {
  const fields = {
    guard: [{ expect: "isG" }],
    checks: [{ expect: "isA", guard: [{ expect: "isH" }] }, { expect: "isB" }],
  }
  expect(checksOf({ fields } as never).map((check) => new Set(conditionsIn(check)))).toEqual([
    new Set(["isG", "isH", "isA"]),
    new Set(["isG", "isB"]),
  ])
})

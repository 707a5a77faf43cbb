import { expect, test } from "vitest"
import { withErrata } from "./correct.ts"
import { match } from "./pattern.ts"

test.each([
  ["go back to <<version>>.", "go back to 1.2.3.", { version: "1.2.3" }],
  ["<<*>>ssh <<node>> <<*>>", "x; ssh node-1 ls -l", { node: "node-1" }],
  ["ssh <<node>>", "x; ssh node-1", undefined],
  ["(<<term>>)", "(a) && b", undefined],
  ["ab<<*>>ba", "aba", undefined],
  ["ssh", "ssh node-1", undefined],
  [
    { a: "<<x>>", b: ["<<x>>-<<y>>"] },
    { a: "1", b: ["2-3", "1-4"], c: 5 },
    { x: "1", y: "4" },
  ],
  [{ unless: null }, {}, {}],
  [{ unless: null }, { unless: [] }, undefined],
])("the pattern %j reads from %j the values %j", (pattern, value, values) => {
  expect(match(pattern, value)).toEqual(values)
})

const timeline = ["prepare", "users", "healthy", "cause", "alert"].map((name) => ({ name }))

test("a text that is extended is extended once, and only in its task", () => {
  const errata = { tasks: [{ task: "a", replace: [{ wrong: "Wait.", right: "Wait. Then pay $&." }] }], incidents: [] }
  const script = { tasks: ["a", "b"].map((name) => ({ name, text: "Wait." })) }
  expect(withErrata(withErrata(script, errata), errata)).toMatchObject({
    tasks: [{ text: "Wait. Then pay $&." }, { text: "Wait." }],
  })
})

test("an author's own scenario is not taken for an incident", () => {
  const errata = { tasks: [], incidents: [{ replace: [{ wrong: "old", right: "new" }] }] }
  expect(withErrata({ timeline, debrief: "old" }, errata)).toHaveProperty("debrief", "new")
  expect(withErrata({ timeline: timeline.slice(1), debrief: "old" }, errata)).toHaveProperty("debrief", "old")
})

test("a withdrawn requirement leaves the goal's condition, its advice and its test", () => {
  const advice = (name: string) => ({ when: `!(${name})`, say: `Keep ${name}.` })
  const goal = {
    expect: "(a) && (b)",
    unless: [advice("a"), advice("b")],
    test: [{ expect: "(a) && (b)" }, { run: "true", say: "Keep b running." }],
  }
  const errata = { tasks: [], incidents: [{ goal: {}, withdraw: ["Keep b"] }] }
  expect(withErrata({ timeline, goals: [goal] }, errata)).toHaveProperty("goals", [
    { expect: "(a)", unless: [advice("a")], test: [{ expect: "(a)" }] },
  ])
})

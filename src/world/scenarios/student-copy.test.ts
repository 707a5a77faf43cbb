import { expect, test } from "vitest"
import { readDocuments } from "../../core/api/yaml.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { studentCopy, studentScript } from "./student-copy.ts"

const fileWith = (exam: string): string => `kind: Scenario
spec:
  ${exam}
  # SECRET comment
  debrief: SECRET
  diagnosis: {began: SECRET}
  params: {z: {value: ["yes", "n", "0o7", "010", "1:20", "1_000", "2026-01-01", "<<", "~", 1.5]}, a: {pick: "[1]"}}
  tasks: [{name: one, text: "a\\n  b \\n", checks: [{expect: "true"}], explanation: SECRET, solution: [SECRET]}]
`
const specOf = (text: string): JsonObject => (readDocuments(text).documents[0]!.value as { spec: JsonObject }).spec

test("the students' copy of an exam loses its answers and comments, and keeps all other values in their order", () => {
  const copy = studentCopy(fileWith("exam: {allow: [rewind]}"))
  expect(copy).not.toContain("SECRET")
  expect(JSON.stringify(specOf(copy))).toBe(JSON.stringify(studentScript(specOf(fileWith("exam: {allow: [rewind]}")))))
  expect(specOf(copy)["tasks"]).toEqual([{ name: "one", text: "a\n  b \n", checks: [{ expect: "true" }] }])
})

test.each(["title: Drill", "exam: {allow: [solutions]}"])("a file with `%s` is its own students' copy", (field) => {
  expect(studentCopy(fileWith(field))).toBe(fileWith(field))
})

test("a drill that is taken as an exam loses its debrief", () => {
  expect(studentScript({ title: "Drill", debrief: "SECRET" }, true)).toEqual({ title: "Drill" })
})

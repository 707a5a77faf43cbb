import { expect, test } from "vitest"
import { latestEdition as edition } from "../../teaching/practice/editions.ts"
import { readBank } from "../../teaching/practice/tasks/bank.ts"
import { generateTaskSet } from "../../teaching/practice/tasks/generate.ts"
import { builtinTemplates } from "../../tooling/archive/editions.ts"
import { misspeltFields } from "./misspelt-fields.ts"

const path = "ckad/statefulset.yaml"
const template = builtinTemplates("tasks", edition)[path] ?? ""

function problemsIn(text: string): readonly string[] {
  const bank = readBank({ [path]: text })
  return misspeltFields(generateTaskSet(bank, { kind: "practice", ids: ["statefulset"], edition, seed: 1 }))
}

test("a misspelt field in a condition of advice is reported", () => {
  expect(problemsIn(template)).toEqual([])
  expect(problemsIn(template.replace("spec.?serviceName", "spec.?serviceNmae"))).toEqual([
    "statefulset-3: a condition in unless reads the unknown field serviceNmae; did you mean serviceName?",
  ])
})

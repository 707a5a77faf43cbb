import { expect, test } from "vitest"
import { readScenarioFile } from "./scenario-file.ts"

const manifest = "apiVersion: v1\nkind: Namespace\nmetadata: {name: a} # the answer\n"

function messagesOf(fields: string, expression = "true"): readonly string[] {
  const spec = `{cluster: {profile: 3}, goals: [{name: a, expect: "${expression}"}], ${fields}}`
  const read = readScenarioFile(
    `{apiVersion: orrery.dev/v1alpha1, kind: Scenario, metadata: {name: a}, spec: ${spec}}`,
    () => manifest,
  )
  return ("problems" in read ? read.problems : read.warnings).map(({ path, message }) => `${path}: ${message}`)
}

test("warns of comments in the manifests of an exam that hides its answers", () => {
  const manifests = "manifests: [a.yaml], timeline: [{name: b, at: 1s, do: {apply: b.yaml}}]"
  expect(messagesOf(`exam: {}, ${manifests}`)).toEqual([
    "spec.manifests[0]: students can read the comment in a.yaml:3",
    "spec.timeline[0].do.apply: students can read the comment in b.yaml:3",
  ])
  expect(messagesOf(`exam: {allow: [solutions]}, ${manifests}`)).toEqual([])
  expect(messagesOf(manifests)).toEqual([])
})

test("warns of an empty hint", () => {
  expect(messagesOf('hints: [{text: Look.}, {text: ""}]')).toEqual(["spec.hints[1]: the hint has no text"])
})

test("explains why a parameter named n is not declared", () => {
  expect(messagesOf("params: {n: {value: 1}}", "n == 1")[0]).toBe(
    "spec.params: YAML reads the name n, no or off as false; quote it",
  )
  expect(messagesOf('params: {"n": {value: 1}}', "n == 1")).toEqual([])
})

import { expect, test } from "vitest"
import type { Checked } from "../../../worker/protocol/protocol.ts"
import { marksOf } from "./marks.ts"
import { createFieldLocator } from "./field-locator.ts"

const text = `apiVersion: v1
kind: Pod
metadata:
  name: Web
spec:
  containers: []
---
apiVersion: v1
kind: Pods
metadata: {name: a}
`
const checked: Checked = {
  type: "checked",
  id: 1,
  documents: [
    {
      index: 0,
      line: 1,
      kind: "Pod",
      name: "Web",
      problems: [
        { path: "metadata.name", message: "Invalid value", severity: "error" },
        { path: "spec.containers", message: "Required value", severity: "error" },
        { path: "metadata.name", message: "a note", severity: "info" },
      ],
    },
    {
      index: 1,
      line: 8,
      kind: "Pods",
      name: "a",
      problems: [{ path: "kind", message: "no matches for kind", severity: "error" }],
    },
  ],
}
const formatMarks = (...[validated, outcomes]: [Checked, Parameters<typeof marksOf>[1]]): string[] =>
  marksOf(validated, outcomes, createFieldLocator(text)).map(
    ({ line, column, endColumn, severity, message }) => `${line}:${column}-${endColumn} ${severity} ${message}`,
  )

test("marks the engine's problems on their lines, the most severe first", () => {
  expect(formatMarks(checked, new Map())).toEqual([
    "4:9-12 error metadata.name: Invalid value",
    "4:9-12 info metadata.name: a note",
    "6:3-13 error spec.containers: Required value",
    "9:7-11 error no matches for kind",
  ])
})

test("marks the server's errors at the fields of their causes, without duplicates", () => {
  const refusal = {
    kind: "Status",
    message: 'Pod "Web" is invalid: …',
    details: {
      causes: [
        { field: "metadata.name", message: "Invalid value" },
        { field: "spec", message: "Forbidden: no" },
      ],
    },
  }
  expect(
    formatMarks(
      {
        ...checked,
        documents: checked.documents.map((document) => ({ ...document, problems: document.problems.slice(0, 1) })),
      },
      new Map([
        [0, refusal],
        [1, null],
      ]),
    ),
  ).toEqual([
    "4:9-12 error metadata.name: Invalid value",
    "5:1-5 error spec: Forbidden: no",
    "9:7-11 error no matches for kind",
  ])
})

test("marks the whole document for an error without causes", () => {
  expect(
    formatMarks(
      { ...checked, documents: [{ index: 1, line: 8, kind: "", name: "", problems: [] }] },
      new Map([[1, { message: 'namespaces "x" not found' }]]),
    ),
  ).toEqual(['8:1-11 error namespaces "x" not found'])
  expect(
    formatMarks(
      { ...checked, documents: checked.documents.slice(1) },
      new Map([[1, { code: 400, message: 'resource mapping not found: no matches for kind "Pods"' }]]),
    ),
  ).toEqual(["9:7-11 error no matches for kind"])
})

test.each([
  [404, 'namespaces "x" not found'],
  [403, 'pods is forbidden: User "jane" cannot create resource "pods"'],
])("lists a refusal with code %i beside the errors that validation found", (code, message) => {
  expect(formatMarks(checked, new Map([[0, { code, message }]]))).toEqual([
    `1:1-11 error ${message}`,
    ...formatMarks(checked, new Map()),
  ])
})

test("omits an invalid patch if validation has found the mistake", () => {
  const refusal = { code: 422, details: { causes: [{ field: "patch", message: "Invalid value" }] } }
  expect(formatMarks(checked, new Map([[0, refusal]]))).toEqual(formatMarks(checked, new Map()))
})

test("marks a syntax error where parsing stopped", () => {
  expect(
    formatMarks(
      { type: "checked", id: 1, syntax: { line: 3, column: 5, message: "did not find expected key" }, documents: [] },
      new Map(),
    ),
  ).toEqual(["3:5-6 error did not find expected key"])
})

test("marks a problem at its own position if it has one", () => {
  const twice = { path: "", at: { line: 5, column: 3 }, message: "line 5: twice", severity: "warning" as const }
  expect(
    formatMarks(
      { type: "checked", id: 1, documents: [{ index: 0, line: 1, kind: "Pod", name: "Web", problems: [twice] }] },
      new Map(),
    ),
  ).toEqual(["5:3-4 warning line 5: twice"])
})

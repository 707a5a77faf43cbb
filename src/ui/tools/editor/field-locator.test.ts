import { expect, test } from "vitest"
import { linesOfField, createFieldLocator } from "./field-locator.ts"

const text = `# a comment above
apiVersion: apps/v1
kind: Deployment
metadata:
  name: Web
  labels:
    app.kubernetes.io/name: "a b"
spec:
  replicas: three
  template:
    spec:
      containers:
      - name: nginx
        image:
      - {name: log, image: busybox}
---
apiVersion: v1
kind: ConfigMap
data:
  index.html: |
    one
    two
  list: [a, b]
`
const lines = text.split("\n")

/**
 * Locates a field path in `text`, and returns the line number and the text found there. `document` is the first line of
 * the YAML document to search.
 */
function marked(path: string, document = 1): string {
  const { line, column, endColumn } = createFieldLocator(text)(document, path)
  return `${line}: ${lines[line - 1]?.slice(column - 1, endColumn - 1)}`
}

test.each([
  ["metadata.name", "5: Web"],
  ["metadata.labels", "6: labels"],
  ["metadata.labels[app.kubernetes.io/name]", '7: "a b"'],
  ["spec.replicas", "9: three"],
  ["spec.template.spec.containers[0].name", "13: nginx"],
  ["spec.template.spec.containers[1].image", "15: busybox"],
  ["spec.template.spec.containers[1]", "15: name"],
  ["spec.template.spec.containers.name", "13: nginx"],
])("marks the field %s at its position", (path, place) => {
  expect(marked(path)).toBe(place)
})

test.each([
  ["spec.selector", "8: spec"],
  ["spec.template.spec.containers[0].image", "14: image"],
  ["spec.template.spec.containers[0].ports[0].containerPort", "13: name"],
  ["spec.template.spec.containers[7].name", "12: containers"],
  ["", "2: apiVersion"],
])("marks the nearest ancestor of the missing field %s", (path, place) => {
  expect(marked(path)).toBe(place)
})

test("finds a later document by its first line, and supports keys with dots", () => {
  expect(marked("data[index.html]", 17)).toBe("20: |")
  expect(marked("data.index.html", 17)).toBe("20: |")
  expect(marked("data.list", 17)).toBe("23: list")
  expect(marked("kind", 17)).toBe("18: ConfigMap")
})

test("returns a position even for invalid YAML", () => {
  expect(createFieldLocator("\n  {{{")(1, "spec")).toMatchObject({ line: 2 })
  expect(createFieldLocator("")(1, "spec")).toEqual({ line: 1, column: 1, endColumn: 2 })
})

test("finds the lines of a field in the document that has it", () => {
  const text = "kind: A\n---\nspec:\n  items:\n  - name: a\n    port: 1\n  - name: b\nother: 1\n"
  expect(linesOfField(text, ["spec"])).toEqual([3, 7])
  expect(linesOfField(text, ["spec", "items", "0"])).toEqual([5, 6])
  expect(linesOfField(text, ["absent"])).toBeUndefined()
})

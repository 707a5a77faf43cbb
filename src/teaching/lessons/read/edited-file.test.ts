import { expect, test } from "vitest"
import { assembleCases } from "./cases.ts"
import { readEdited } from "./edit.ts"

function read(attributes: Record<string, string>) {
  const wrong: string[] = []
  const edited = readEdited(
    (name) => attributes[name] ?? "",
    (_, field) => void wrong.push(field),
  )
  return { ...edited, wrong }
}

test("a task edits a file of a machine, or an object", () => {
  expect(read({ edit: "node-1:/etc/a.yaml", at: "spec.x" })).toEqual({
    editedFile: { host: "node-1", path: "/etc/a.yaml", at: ["spec", "x"] },
    wrong: [],
  })
  expect(read({ edit: "role/system:a", namespace: "shop" })).toEqual({
    edit: { object: "role/system:a", namespace: "shop", at: [] },
    wrong: [],
  })
})

test.each([
  [{ edit: "node-1:/etc/fstab", namespace: "shop" }, ["namespace"]],
  [{ edit: "node-1:etc/fstab" }, ["edit"]],
  [{ edit: "pod/a", namespace: "Shop" }, ["namespace"]],
  [{ at: "spec", namespace: "shop" }, ["at", "namespace"]],
])("%j is wrong in %j", (attributes, wrong) => expect(read(attributes).wrong).toEqual(wrong))

test.each([
  ["", [{ id: "approve", words: [] }], []],
  ["requests", [{ id: "approve", words: [] }], []],
  ["deployments/default/web", [{ id: "approve", words: [] }], []],
  ["web", [{ id: "approve", words: [] }], ["must be scene"]],
  ["scene", [], ["a review needs"]],
  ["scene", [{ id: "approve", words: [{ type: "text", text: "Yes" }] }], ["a review needs"]],
])("a review that shows %j with the choices %j", (shows, choices, beginnings) => {
  const messages: string[] = []
  const question = { type: "predict", id: "a", blocks: [], choices: choices.map((each) => ({ ...each, blocks: [] })) }
  assembleCases([{ line: 1, question, review: { shows } }] as never, (_, message) => void messages.push(message))
  expect(messages).toEqual(beginnings.map((each) => expect.stringContaining(each)))
})

import { expect, it } from "vitest"
import { editYaml, linesAt, readYaml } from "./yaml-edit.ts"

const source = `# The outage of last week.
spec:
  description: >-
    Folded   by hand,
    at an odd place.
  future: {field: [that, no, form, knows, and, that, is, longer, than, any, printed, line]} # kept
  timeline:
  # First.
  - name: crash
    at: 30s # after the warm-up
    fault: {kind: NodeCrash, with: {delay: 1s}}

  - {name: told, after: crash, do: {say: "A node is gone, and this line is longer than a printed one."}}
`

it("changes one value, and leaves every other character alone", () => {
  expect(editYaml(source, [[["spec", "timeline", 0, "at"], "1m"]])).toBe(source.replace("30s", "1m"))
})

it("appends to a list, creates missing parents and removes emptied settings", () => {
  const edited = editYaml(source, [
    [["spec", "timeline", 0, "fault", "with", "delay"], undefined],
    [["spec", "hints", 0], { text: "no" }],
    [["spec", "exam"], {}],
  ])
  const expected = source.replace(", with: {delay: 1s}", "").replace("  timeline:", "  exam: {}\n  timeline:")
  expect(edited).toBe(`${expected}  hints:\n  - {text: "no"}\n`)
})

it("keeps the indentation of lists that the author chose", () => {
  expect(editYaml("list:\n  - a\n", [[["list", 1], "b"]])).toBe("list:\n  - a\n  - b\n")
})

it("changes one use of an anchor without changing or breaking the others", () => {
  const shared = "a: &target {names: [x]}\nb: *target\n"
  expect(readYaml(editYaml(shared, [[["b", "names", 0], "y"]]))).toEqual({ a: { names: ["x"] }, b: { names: ["y"] } })
  expect(readYaml(editYaml(shared, [[["a"], undefined]]))).toEqual({ b: { names: ["x"] } })
})

it.each([
  "",
  " lead",
  "two\n\nparagraphs\n",
  "a: b # c",
  "{{ x }}",
  "\ttab",
  "1.0",
  "\n",
  `${"word ".repeat(40)}\n  code`,
])("stores the text %j exactly", (text) => {
  const edited = editYaml(source, [
    [["spec", "description"], text],
    [["spec", "timeline", 1, "do", "say"], text],
  ])
  expect(readYaml(edited)).toMatchObject({ spec: { description: text, timeline: [{}, { do: { say: text } }] } })
})

it.each(["a: [", "- a list", "a: *missing", "a: 1\na: 2"])("leaves %j as it is", (text) => {
  expect([readYaml(text), editYaml(text, [[["b"], 1]])]).toEqual([undefined, text])
})

it("finds the lines of a step", () => {
  expect(linesAt(source, ["spec", "timeline", 0])).toEqual([9, 11])
})

it("writes a file's lines as they are", () => {
  const comment = `#${" word".repeat(20)}`
  expect(editYaml("a: 1\n", [[["files"], { "a.yaml": `${comment}\nkind: Pod\n` }]])).toBe(
    `a: 1\nfiles:\n  a.yaml: |\n    ${comment}\n    kind: Pod\n`,
  )
})

it("keeps the digits of numbers beside an edit, and reads a setting's choices as they were typed", () => {
  const text = "spec:\n  experiment:\n    settings:\n      tag: {choices: [1.30, 010, 1e3, 2], value: 010}\n"
  const edited = editYaml(text, [[["spec", "experiment", "settings", "tag", "label"], "Tag"]])
  expect(edited).toContain("[1.30, 010, 1e3, 2]")
  expect(readYaml(edited)).toEqual({
    spec: { experiment: { settings: { tag: { choices: ["1.30", "010", "1e3", 2], value: "010", label: "Tag" } } } },
  })
})

import { expect, it } from "vitest"
import { normalizeYaml } from "../base/yaml-normalize.ts"
import { positionsIn } from "./yaml-positions.ts"
import { readDocuments, readToolDocuments } from "./yaml.ts"

it.each<[string, unknown]>([
  ['a: {\n\t"b": 1\n}', { b: 1 }],
  ["a:\n- b: [one\ntwo, # it's ]\nthree]", [{ b: ["one two", "three"] }]],
  ['a: &anchor "one\\\r\ntwo"\r\n', "onetwo"],
  ["a: [b,# comment\n c]# comment", ["b", "c"]],
  ["a: |-# comment\n  b", "b"],
  ["a: [wget, -O, -, url, -]", ["wget", "-O", "-", "url", "-"]],
  ["a: \"it\\'s \\\\'\"", "it's \\'"],
  ["a: [123e456, b:, <<]", ["123e456", "b:", "<<"]],
  ["a:\n|\n  b\n", "b\n"],
  ["a: |+\n  b\n  ", "b\n\n"],
  ["a: {b: 1, <<: [{b: 2, c: 2}, {b: 3}], c: 4}", { b: 2, c: 4 }],
  ["a: {'<<': {b: <<}, !!merge <<: {c: 1}}", { "<<": { b: "<<" }, c: 1 }],
  ["a:\r  b: [\r  1]\r", { b: [1] }],
  ["a: !Ref 1", "1"],
  ["a: !custom {b: !custom [1]}", { b: [1] }],
  ["a: !!binary |\n  aG\n  k=\n", "hi"],
])("reads %j as go-yaml does", (text, a) => {
  expect(readDocuments(text)).toEqual({ documents: [{ value: { a }, line: 1 }] })
})

it.each([
  'a: |\n  "b"#c\n\n  [-]\nd: 1',
  "- >- # comment\n  '\n- \"'\"",
  'a: one\n  "two"#three',
  "a: it's\nb: it's",
  "a: b[\nc: d]",
  "a: [b#c, 'd\\']",
  "a: [1\nb: 2",
])("leaves %j unchanged", (text) => {
  expect(normalizeYaml(text).text).toBe(text)
})

it("reports positions in the text as it was written", () => {
  expect(positionsIn("a:\n  b: {\nc: 1, d: 2}")("a.b.d")).toEqual({ line: 3, column: 7 })
  expect(readDocuments("---\na: {\nc: 1, c: 2}").documents[0]?.duplicate).toMatchObject({ line: 3, column: 7 })
})

it("reads consecutive JSON objects, each with its line", () => {
  expect(readDocuments('\ufeff{"a":\n"}{"}\r\n\r\n{"b":2}{"c":3}').documents).toEqual([
    { value: { a: "}{" }, line: 1 },
    { value: { b: 2 }, line: 4 },
    { value: { c: 3 }, line: 4 },
  ])
})

it.each([
  ['a: ["b" "c"]', "did not find expected ',' or ']'"],
  ["<<: 1", "map merge requires map"],
  ["<<", "JSON"],
])("refuses %j", (text, message) => {
  expect(readDocuments(text).problem?.message).toContain(message)
})

it.each([
  ["a: {b: /c?d=1}", "did not find expected ',' or '}'"],
  ["a: {b: [echo, why?]}", "did not find expected ',' or ']'"],
  ["a: {b:{c: 1}}", "did not find expected ',' or '}'"],
  ["a: [-listen, :80]", "did not find expected node content"],
  ["a: {b: ::1}", "did not find expected node content"],
  [String.raw`a: "\/"`, "found unknown escape character"],
])("refuses %j for tools, and reads it in Orrery's own formats", (text, message) => {
  expect(readToolDocuments(`z: 1\n---\n${text}`)).toMatchObject({
    documents: [{ value: { z: 1 } }],
    problem: { line: 3, message },
  })
  expect(readDocuments(text).problem).toBeUndefined()
})

it.each([
  "a: /c?d=1\nb: :80\nc: |\n  [d?, :e]",
  `a: ["b?", ':80', c:80, {"d":[1], e : 2}, {? f : 3}] # [g?]`,
  String.raw`a: ['\/', "\\/", \/]`,
  String.raw`{"a": "\/"}`,
])("reads %j for tools", (text) => {
  expect(readToolDocuments(text)).toEqual({ documents: readDocuments(text).documents })
})

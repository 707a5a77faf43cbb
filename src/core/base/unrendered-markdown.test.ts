import { expect, test } from "vitest"
import { findUnrendered } from "./unrendered-markdown.ts"

test.each([
  ["It is ~~gone~~.", "strikethrough"],
  ["- [x] Done", "a task list"],
  ["A Pod[^1] runs.", "a footnote"],
  ["> [!WARNING]", "an alert"],
  ["It takes $2^n$ steps.", "math"],
  ["Done :tada:", "an emoji shortcode"],
  ["See [the docs][k8s].", "a reference link"],
  ["See https://kubernetes.io.", "a bare address"],
  ["```mermaid\ngraph TD\n```", "a mermaid block"],
])("a lesson does not render %j", (text, what) => {
  expect(findUnrendered(`First.\n\n${text}\n`, "lesson")).toEqual([{ line: 3, message: expect.stringContaining(what) }])
})

test.each([
  "**Bold**, *emphasis* and [a link](https://kubernetes.io).",
  "`~~code~~` and {{ pods()[0][1] }}",
  "```console\necho $$ [[ -f a ]]\n```",
  "It costs $5, or $10 with items[0][1] at 10:30:00 if a == b == c.",
  ':::check{goal="a"}',
])("a lesson renders %j", (text) => {
  expect(findUnrendered(text, "lesson")).toEqual([])
})

test("plain text renders only code", () => {
  const text = "# Task\n**Now** see [it](https://a.example).\n```sh\n# A comment\n```\nUse *.yaml or 2 * 3 * 4."
  expect(findUnrendered(text, "plain").map(({ line }) => line)).toEqual([1, 2, 2])
})

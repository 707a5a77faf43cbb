import { createElement } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { expect, test } from "vitest"
import { TextWithCode } from "./text-with-code.tsx"

test.each([
  ["Fix `web` and `db`.", "Fix <code>web</code> and <code>db</code>."],
  ["`<b>` and *this*", "<code>&lt;b&gt;</code> and *this*"],
  ["One ` here\nand one ` there", "One ` here\nand one ` there"],
  ["Use:\n  ```yaml\n  a:\n    b: `c`\n  ```\nThen `d`.", "Use:<code>a:\n  b: `c`</code>Then <code>d</code>."],
])("shows %j", (text, html) => {
  expect(
    renderToStaticMarkup(createElement(TextWithCode, { text })).replaceAll(/ (class|translate)="[^"]*"/g, ""),
  ).toBe(html)
})

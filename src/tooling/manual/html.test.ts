import { expect, test } from "vitest"
import { staticDocument } from "./document.ts"
import { firstParagraphOf, slugOf } from "./html.ts"

test("a heading's anchor is the one that GitHub gives it", () => {
  expect(slugOf("Why's node_1 Not-Ready? Größe & more")).toBe("whys-node_1-not-ready-größe--more")
})

test("a page's description is the text of its first paragraph", () => {
  expect(firstParagraphOf("<h1>A</h1><p>One\n<b>two</b></p><p>Three</p>")).toBe("One two")
})

test("a page is an article one folder below the root, unless it says otherwise", () => {
  const page = { title: "A & B", preview: { description: "", image: "a.jpg" }, body: "" }
  const styleSheets = (html: string) => html.match(/(?<=rel="stylesheet" href=")[^"]+/g)
  expect(styleSheets(staticDocument(page))).toEqual(["../manual/manual.css", "../manual/article.css"])
  expect(styleSheets(staticDocument({ ...page, root: "./", isArticle: false }))).toEqual(["./manual/manual.css"])
  expect(staticDocument(page)).toContain("<title>A &amp; B – Orrery</title>")
})

import { expect, it } from "vitest"
import { cssReference, resolveUrl, urlOfTyped } from "./url.ts"

const base = "http://shop.example:8080/a/b/c?q=1"
const links = [
  "",
  "d",
  "./d",
  "../d",
  "../../../d",
  ".",
  "..",
  "/d/../e/",
  "?x=1/../2",
  "#top",
  "d e?ü",
  "//Other:80",
  "HTTPS://x:443?y",
]

it.each(links)("resolves %j as the URL standard does", (link) => {
  expect(resolveUrl(base, link)).toBe(new URL(link, base).href.replace(/#.*/, ""))
})

it.each(["javascript:alert(1)", "data:text/html,x", "mailto:a@b.example", "http://", "http://x:99999/"])(
  "does not resolve %j",
  (link) => expect(resolveUrl(base, link)).toBeUndefined(),
)

it("assumes HTTP for a typed address", () => {
  expect(urlOfTyped(" node-1:30080 ")).toBe("http://node-1:30080/")
  expect(urlOfTyped("two words")).toBeUndefined()
})

it("finds a style sheet's references after an unclosed one that is as long as a page", () => {
  const css = `a { background: url(${" ".repeat(2_000_000)}' } b { background: url( b.png ) }`
  expect([...css.matchAll(cssReference)].map(([, , bare]) => bare)).toEqual(["b.png"])
})

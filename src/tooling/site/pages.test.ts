// The rules that every page of the site follows.
import { existsSync, readFileSync } from "node:fs"
import { posix } from "node:path"
import { describe, expect, test } from "vitest"
import { answerPage, indexPage } from "../answers/page.ts"
import { answerNames, readAnswer } from "../answers/read.ts"
import { lessonsDirectory } from "../archive/lessons.ts"
import { textOf } from "../manual/html.ts"
import { documentOf } from "../manual/layout.ts"
import { readManual } from "../manual/manual.ts"
import { addressOf } from "../manual/page.ts"
import { libraryIn } from "./course.ts"
import { entryPage } from "./entry-pages.ts"
import { glossaryPage, glossaryPath } from "./glossary-page.ts"
import { withoutSection } from "./header.ts"
import { lessonPages } from "./lesson-pages.ts"
import { withAddress } from "./site-address.ts"
import { writtenPages } from "./written-pages.ts"

const manual = readManual()
const written: readonly (readonly [string, string | Buffer])[] = [
  ["index.html", entryPage("/index.html", readFileSync("index.html", "utf8"), false)],
  ["answers/index.html", indexPage()],
  ...answerNames().map((name) => [`answers/${name}.html`, answerPage(readAnswer(name))] as const),
  ...manual.pages.map((page) => [`manual/${addressOf(page.path)}`, documentOf(page, manual.parts)] as const),
  [glossaryPath, glossaryPage()],
  ...lessonPages(libraryIn(lessonsDirectory), () => true),
  ...writtenPages(),
]
const pages = new Map(written.map(([path, html]) => [path, String(html)]))

/** The links in one element of a page, each with its address from the site's root. */
function linksIn(path: string, tag: string, html = pages.get(path) ?? ""): readonly string[] {
  const element = new RegExp(`<${tag}[ >][^]*?</${tag}>`).exec(html)?.[0] ?? ""
  return [...element.matchAll(/href="(.*?)".*?>(.*?)</g)].map(
    ([, href = "", text]) => `${text} ${posix.join(posix.dirname(path), href)}`,
  )
}

test("every page has the same header, which says what Orrery is", () => {
  for (const [path, html] of pages) {
    expect(html, path).toContain("<small>Kubernetes simulator in your browser</small>")
    expect(linksIn(path, "header"), path).toEqual([
      "Course ?page=course",
      "Answers answers/index.html",
      "Test my manifest ?page=test",
      "Sandbox ?sandbox",
      "Manual manual/index.html",
    ])
  }
})

test("every page has one content security policy", () => {
  for (const [path, html] of pages) expect(html.match(/http-equiv="Content-Security-Policy"/g), path).toHaveLength(1)
})

test("every page has the Open Graph tags, and a JPEG picture that exists", () => {
  const address = "https://example.com/orrery/"
  const site = withAddress(new Map([...pages].map(([path, html]) => [path, Buffer.from(html)])), address)
  for (const path of pages.keys()) {
    const found = String(site.get(path)).matchAll(/property="og:(\w+)" content="([^"]+)"/g)
    const tags = new Map([...found].map(([, name, content]) => [name, content]))
    expect([...tags.keys()], path).toEqual(expect.arrayContaining(["title", "type", "description", "image"]))
    expect(tags.get("url")).toBe(path === "index.html" ? address : address + path)
    const picture = tags.get("image")?.replace(address, "public/") ?? ""
    expect(picture, path).toMatch(/^public\/previews\/.*\.jpg$/)
    expect(existsSync(picture), picture).toBe(true)
  }
})

describe("without JavaScript", () => {
  const introductionIn = (path: string): string => /<h1>[^]*?<\/ul>/.exec(pages.get(path) ?? "")?.[0] ?? ""

  test("the first page and lessons/ say the same, and link to pages that exist", () => {
    expect(textOf(introductionIn("index.html"))).toContain("Kubernetes simulator")
    expect(textOf(introductionIn("lessons/index.html")).replace(/Open the simulator ?/, "")).toBe(
      textOf(introductionIn("index.html")),
    )
    for (const path of ["index.html", "lessons/index.html"])
      expect(linksIn(path, "ul")).toEqual([
        "Lessons lessons/index.html#lessons",
        "Answers answers/index.html",
        "Manual manual/index.html",
      ])
  })

  test("lessons/ lists every lesson's page", () => {
    const listed = linksIn("lessons/index.html", "main").map((link) => link.split(" ").at(-1))
    const lessons = [...pages.keys()].filter((path) => /^lessons\/(?!index)/.test(path))
    expect(listed).toEqual(expect.arrayContaining(lessons))
  })

  test("a site without answers loses only its links to them", () => {
    const html = withoutSection(pages.get("index.html") ?? "", "answers")
    expect(html).not.toContain("answers/")
    expect([linksIn("index.html", "header", html).length, linksIn("index.html", "ul", html).length]).toEqual([4, 2])
  })
})

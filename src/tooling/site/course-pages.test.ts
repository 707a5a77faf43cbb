import { expect, test } from "vitest"
import { builtinLibrary } from "../../cli/course/builtin.ts"
import { readLibrary } from "../../teaching/lessons/read/library.ts"
import { searchIndexPath, type SearchDocument } from "../../worker/protocol/search.ts"
import { builtinPages } from "./builtin-pages.ts"
import { withCourse } from "./replace-course.ts"
import { dataIn } from "./data-script.ts"
import { offlineManifestOf } from "./files.ts"
import { withAddress } from "./site-address.ts"

const firstPage = '<html lang="en"><head><meta property="og:title" content="Orrery" /></head>'
const otherPages = Object.entries({ "index.html": firstPage, "manual/index.html": "<head></head>" })
const site = new Map([...builtinPages(), ...otherPages].map(([path, content]) => [path, Buffer.from(content)]))

function courseSite(fields: string) {
  const builtin = builtinLibrary()
  const files = {
    "index.yaml": `${fields}\ntracks: [{title: Week 1, items: [own, {lesson: debugging}]}]`,
    "own/lesson.md": '---\nid: own\ntitle: A <b> & "c"\nminutes: 5\nsummary: Zebras.\n---\n',
  }
  const library = readLibrary(files, builtin)
  expect(library.problems).toEqual([])
  const built = withCourse(site, { ...library, bundles: { ...builtin.bundles, ...library.bundles } })
  return { built, documents: dataIn(built.get(searchIndexPath) as Buffer) as SearchDocument[] }
}

test("a course's site has pages and search results for its own lessons, and no answers @medium", () => {
  const { built, documents } = courseSite("")
  expect([...built.keys()].filter((path) => /^(answers|lessons)\//.test(path))).toEqual([
    "lessons/index.html",
    "lessons/own.html",
    "lessons/debugging.html",
  ])
  expect(String(built.get("lessons/own.html"))).toContain('content="A &lt;b&gt; &amp; &quot;c&quot;"')
  for (const path of ["lessons/index.html", "glossary/index.html"])
    expect(String(built.get(path))).not.toContain("answers/")
  const others = documents.filter(({ kind }) => kind !== "manual" && kind !== "term")
  const pages = others.map(({ address }) => address.replace(/&step=\d+$/, ""))
  expect(new Set(pages)).toEqual(new Set(["?lesson=own", "?lesson=debugging"]))
  expect(others.map(({ text }) => text)).toContain("Zebras.")
})

test("a link to a course's site has the course's title in its preview @medium", () => {
  const { built } = courseSite("title: Pods & $& nodes")
  expect(String(built.get("index.html"))).toContain('"og:title" content="Pods &amp; $&amp; nodes"')
})

test("the answers that a course asks for link only to what it has @medium", () => {
  const { built, documents } = courseSite("answers: true")
  const links = (name: string) => String(built.get(`answers/${name}.html`)).match(/\?(lesson|scenario)=[\w-]+/g)
  expect(links("crashloopbackoff")).toEqual(["?lesson=debugging"])
  expect(links("forbidden")).toBeNull()
  expect(documents.map(({ kind }) => kind)).toContain("answer")
})

test("with its address, a site has a sitemap and absolute previews @medium", () => {
  const built = withAddress(site, "https://example.com/a&b/")
  expect(String(built.get("sitemap.xml"))).toContain("<loc>https://example.com/a&amp;b/lessons/pods.html</loc>")
  expect(String(built.get("404.html"))).toContain('href="https://example.com/a&amp;b/answers/index.html"')
  expect(String(built.get("answers/evicted.html"))).toContain(
    '"https://example.com/a&amp;b/previews/answers/evicted.jpg"',
  )
})

test("the 404 page needs the manual, and offline use does not need the 404 page @medium", () => {
  const embedOnly = new Map([...site].filter(([path]) => !path.startsWith("manual/")))
  expect(withAddress(embedOnly, "https://example.com/").has("404.html")).toBe(false)
  const cached = offlineManifestOf(withAddress(site, "https://example.com/")).files.map(([path]) => path)
  expect(cached).toContain("index.html")
  expect(cached).not.toContain("404.html")
})

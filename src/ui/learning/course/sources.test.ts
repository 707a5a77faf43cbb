import { zipSync } from "fflate"
import { expect, test, vi } from "vitest"
import { downloadBeside } from "../../../worker/protocol/embed-files.ts"
import type { Files, Library } from "../../../teaching/lessons/contract.ts"
import { readLibrary } from "../../../teaching/lessons/read/library.ts"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { readLocal, readRemote, type Remote } from "./sources.ts"

openCatalogue()

const base = "https://docs.example/course/"
const zipOf = (files: Record<string, Uint8Array>): File[] => [new File([new Uint8Array(zipSync(files))], "course.zip")]
const lesson = (fields: string): string =>
  `---\n{id: intro, title: Intro, minutes: 5, ${fields}}\n---\n![Map](my%20map.svg)\n`

/** Reads from a mock server that answers unknown paths with a web page. */
function readFrom(served: Files, path: string): Promise<Library> {
  vi.stubGlobal(
    "fetch",
    async (url: string) => new Response(served[decodeURI(url.slice(base.length))] ?? "<!DOCTYPE html>"),
  )
  return readRemote(base + path, {
    download: (url) => downloadBeside(base + path, url),
    list: async (files) => readLibrary(files),
  })
}

test("a zip is read without its wrapping folder and macOS files, with UTF-16 text and images", async () => {
  const zip = zipOf({
    "intro/lesson.md": Buffer.from("\uFEFFé", "utf16le"),
    "intro\\a.PNG": Buffer.from([255, 0]),
    "__MACOSX/intro/._lesson.md": Buffer.from("x"),
  })
  expect(await readLocal(zip)).toEqual({ "lesson.md": "é", "a.PNG": "data:image/png;base64,/wA=" })
})

test("oversized and damaged files are refused by name", async () => {
  await expect(readLocal(zipOf({ "big.yaml": new Uint8Array(2_000_001) }))).rejects.toThrow(/big\.yaml.*2 MB/)
  await expect(readLocal(Array.from({ length: 1_001 }, (_, i) => new File([], `${i}.yaml`)))).rejects.toThrow(
    "1000.yaml",
  )
  await expect(readLocal([new File(["text"], "a.zip")])).rejects.toThrow("a.zip is not a readable zip")
})

test("a lesson's URL brings the files that it names, directly or through its scenario", async () => {
  const served = {
    "lesson.md": lesson("start: [web.yaml], scenario: scenario.yaml"),
    "start/web.yaml": "web",
    "scenario.yaml": "{kind: Scenario, spec: {manifests: [db.yaml, gone.yaml]}}",
    "db.yaml": "db",
    "my map.svg": "<svg/>",
  }
  const { bundles, drills, missing } = await readFrom(served, "")
  expect(Object.keys(bundles["."] ?? {})).toEqual(Object.keys(served))
  expect({ drills, missing }).toEqual({ drills: [], missing: ["gone.yaml"] })
})

test.each(["drill.yaml", "drill.txt", "raw", "index.yaml"])("a scenario can be served as %s", async (name) => {
  expect((await readFrom({ [name]: "kind: Scenario" }, name)).drills).toHaveLength(1)
})

test("a web page and a lesson that does not list start/ are refused with the reason", async () => {
  await expect(readFrom({}, "lesson.md")).rejects.toThrow("not a raw file")
  await expect(readFrom({ "lesson.md": lesson("") }, "lesson.md")).rejects.toThrow("start: [web.yaml]")
})

test("nothing outside the source's directory is fetched", async () => {
  const fetch = vi.fn()
  vi.stubGlobal("fetch", fetch)
  for (const url of [`${base}../a.yaml`, `${base}..%2Fa.yaml`, "https://other.example/course/a.yaml"])
    expect(await downloadBeside(`${base}drill.yaml`, url)).toEqual({ error: "outside the folder" })
  expect(fetch).not.toHaveBeenCalled()
})

test.each([
  [true, base],
  [false, `${base}lesson.md`],
])("with isScenario %s, a URL that ends in a slash fetches %s", async (isScenario, url) => {
  const download = vi.fn<Remote["download"]>(async () => ({ error: "HTTP 404" }))
  await expect(readRemote(base, { isScenario, download, list: async (files) => readLibrary(files) })).rejects.toThrow(
    "404",
  )
  expect(download.mock.calls.flat()).toEqual(isScenario ? [url] : [url, `${base}index.json`, `${base}structure.json`])
})

test("a lab has the same id and files from a zip, its URL and its repository's URL", async () => {
  const details = { steps: [{ text: "a.md", verify: "a.sh" }], assets: { host01: [{ file: "Dockerfile" }] } }
  const own = { "index.json": JSON.stringify({ details }), "a.md": "A", "a.sh": "true", "assets/Dockerfile": "FROM a" }
  const entries = Object.entries(own).map(([path, text]) => [`scale/${path}`, text] as const)
  const served = { ...Object.fromEntries(entries), "structure.json": '{"items": [{"path": "scale"}]}' }
  const zip = zipOf(Object.fromEntries(entries.map(([path, text]) => [path, Buffer.from(text)])))
  for (const found of [
    readLibrary(await readLocal(zip)),
    await readFrom(served, "scale/"),
    await readFrom(served, ""),
  ]) {
    expect(found.courses).toMatchObject([{ lessons: [{ id: "scale" }] }])
    expect(Object.values(found.bundles)).toMatchObject([own])
  }
})

test("a folder, a zip and a URL all give LF, and name a file that is not UTF-8", async () => {
  const readers = (bytes: Uint8Array<ArrayBuffer>): readonly Promise<unknown>[] => [
    readLocal([new File([bytes], "lesson.md")]),
    readLocal(zipOf({ "intro/lesson.md": bytes })),
    new Promise((resolve, reject) => {
      const list = async (files: Files): Promise<Library> => (resolve(files), readLibrary({}))
      readRemote(`${base}lesson.md`, { download: async () => ({ bytes }), list }).catch(reject)
    }),
  ]
  for (const files of await Promise.all(readers(Buffer.from("\uFEFFa\r\né\r\n"))))
    expect(files).toEqual({ "lesson.md": "a\né\n" })
  const refused = readers(Buffer.from("título", "latin1"))
  await Promise.all(refused.map((read) => expect(read).rejects.toThrow(/^\S*lesson\.md is not UTF-8: .*Windows-1252/)))
})

test("a lab's binary assets keep their bytes", async () => {
  const files = await readLocal(zipOf({ "index.json": Buffer.from("{}"), "assets/data": Buffer.from("a\0\r\n") }))
  expect(files["assets/data"]).toBe("a\0\r\n")
})

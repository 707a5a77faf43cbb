// The files that grading reads and writes.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { homedir, tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { beforeEach, describe, expect, test, vi } from "vitest"
import type { Library } from "../../teaching/lessons/contract.ts"
import { examText } from "../../worker/fixtures/exam.ts"
import { gradeCacheFolder } from "./disk-cache.ts"
import { pairingsFile } from "./gradebook-pairings.ts"
import { gradedCourse } from "./graded-course.ts"
import { readOutput, writeSpreadsheet } from "./output.ts"
import { filesAt } from "./sources.ts"
import { writeStudentCopy } from "./student-copy.ts"

let folder = ""
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "orrery-grade-"))
  return () => {
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
    rmSync(folder, { recursive: true })
  }
})

const at = (name: string): string => join(folder, name)
const read = (name: string): string => readFileSync(at(name), "utf8")

function write(name: string, text = "text"): string {
  mkdirSync(dirname(at(name)), { recursive: true })
  writeFileSync(at(name), text)
  return at(name)
}

test("a folder is read in order, with its subfolders and without hidden files", () => {
  for (const name of ["b.json", "a/link.txt", "c/essay.pdf", ".class/a.json", "__MACOSX/b.json"]) write(name)
  expect(filesAt(folder)).toEqual([
    { file: at("a/link.txt"), text: "text" },
    { file: at("b.json"), text: "text" },
    { file: at("c/essay.pdf"), isOtherType: true },
  ])
  expect(() => filesAt(at("c"))).toThrow("the folder contains no .json or .txt files")
  expect(filesAt(at("gone.json"))).toEqual([{ file: at("gone.json"), error: expect.any(String) }])
})

test("a sheet has one format, and its file must be a CSV", () => {
  expect([{}, { csv: true }, { json: true }].map((flags) => readOutput(flags).format)).toEqual(["table", "csv", "json"])
  expect(() => readOutput({ csv: true, json: true })).toThrow("either --csv or --json")
  expect(() => readOutput({ out: at("a.csv.xlsx") })).toThrow("must end in .csv")
})

test.each(["student,file,status", "student,account,accountId"])(
  "--out replaces the sheet %s, but no other file",
  (csv) => {
    vi.spyOn(console, "error").mockReturnValue()
    writeSpreadsheet(at("a.CSV"), csv)
    expect(read("a.CSV")).toBe(`\uFEFF${csv}\n`)
    expect(readOutput({ out: at("a.CSV") }).out).toBe(at("a.CSV"))
    expect(() => readOutput({ out: write("b.csv", "student,grade,") })).toThrow("is not a class sheet")
  },
)

test.each([
  [["own", "xdg", "windows"], "own", "xdg"],
  [["", "xdg", "windows"], "xdg/orrery", "xdg"],
  [["", "", "windows"], "windows/orrery", "windows"],
  [["", "", ""], join(homedir(), ".cache/orrery"), join(homedir(), ".local/share")],
])("the cache and the pairings use the first of the folders %j", ([own, xdg, windows], cache, data) => {
  const variables = {
    ORRERY_CACHE_DIR: own,
    XDG_CACHE_HOME: xdg,
    XDG_DATA_HOME: xdg,
    LOCALAPPDATA: windows,
    APPDATA: windows,
  }
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
  expect([gradeCacheFolder(), pairingsFile("k8s", "a")]).toEqual([
    join(cache, "grades"),
    join(data, "orrery/pairings/k8s.json"),
  ])
})

test("a course without an id has the pairings of its directory", () => {
  expect(pairingsFile(undefined, "a")).toBe(pairingsFile(undefined, "./a/"))
  expect(pairingsFile(undefined, "a")).not.toBe(pairingsFile(undefined, "b"))
})

test("--accept adds to the versions that a course's index accepts", () => {
  const library = { courses: [], drills: [] } as unknown as Library
  const syllabus = { id: "k8s", accept: ["a"], weeks: [] }
  expect(gradedCourse({ ...library, syllabus }, ["b"])).toMatchObject({
    id: "k8s",
    accept: ["a", "b"],
    hasSyllabus: true,
  })
  expect(gradedCourse(library)).toMatchObject({ accept: [], hasSyllabus: false })
})

describe("the students' copy of an exam", () => {
  function copy(out: string, manifest = "app/web.yaml", text = "first"): readonly string[] {
    write(`exam/${manifest}`, text)
    return writeStudentCopy(write("exam/quiz.yaml", `${examText}  manifests: [${manifest}]\n`), at(out))
  }

  test("has the manifests but not the debrief, and replaces an earlier copy", () => {
    copy("out")
    expect(copy("out", "app/web.yaml", "second")[1]).toContain("Removed the solutions")
    expect(read("out/app/web.yaml")).toBe("second")
    expect(read("out/quiz.yaml")).not.toContain("The kubelet was stopped")
    expect(copy("new/out.zip")).toEqual(copy("new/out.zip"))
  })

  test.each([
    ["out", "out/quiz.yaml"],
    ["out", "out/app/web.yaml"],
    ["out.zip", "out.zip"],
  ])("in %s does not overwrite another %s", (out, other) => {
    write(other)
    expect(() => copy(out)).toThrow("refusing to overwrite")
    expect(read(other)).toBe("text")
  })

  test("cannot have a manifest from outside its folder", () => {
    expect(() => copy("out", "app/../../web.yaml")).toThrow("outside the scenario's folder")
  })
})

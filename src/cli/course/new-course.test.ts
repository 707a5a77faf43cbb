import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, afterEach, expect, test, vi } from "vitest"
import { courseFiles } from "../../tooling/site/course.ts"
import { courseCommand } from "../commands/course.ts"
import { courseProblems, courseWarnings, readCourse } from "../site/course.ts"
import { createCourse } from "./new-course.ts"

const parent = mkdtempSync(join(tmpdir(), "orrery-"))

afterEach(() => void vi.restoreAllMocks())
afterAll(() => rmSync(parent, { recursive: true }))

test("a new course has a workflow, and no errors or warnings @medium", async () => {
  vi.spyOn(console, "log").mockReturnValue()
  const directory = join(parent, "term")
  expect(await courseCommand.run(["new", directory])).toBe(0)
  expect(existsSync(join(directory, ".github/workflows/publish.yaml"))).toBe(true)
  const course = readCourse(directory)
  expect([...courseProblems(course, directory), ...courseWarnings(course, directory)]).toEqual([])
})

test("a new course takes its directory's name, and its site has no solution files", () => {
  const directory = join(parent, "2027")
  createCourse(directory)
  const course = readCourse(directory)
  expect(course.syllabus?.id).toBe("2027")
  const published = [...courseFiles(course).values()].join("\n")
  expect(published).toContain("outage.yaml")
  expect(published).not.toMatch(/\.solution|solve\.txt|wrong-by-hand/)
})

test("an existing directory is left alone, and an invalid name creates nothing", () => {
  const directory = join(parent, "mine")
  createCourse(directory)
  writeFileSync(join(directory, "index.yaml"), "edited")
  expect(() => createCourse(directory)).toThrow("already exists")
  expect(readFileSync(join(directory, "index.yaml"), "utf8")).toBe("edited")
  expect(() => createCourse(join(parent, "My Term"))).toThrow("lowercase letters, digits and hyphens")
  expect(existsSync(join(parent, "My Term"))).toBe(false)
})

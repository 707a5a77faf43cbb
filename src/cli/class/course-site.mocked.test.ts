import { existsSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test, vi } from "vitest"
import { buildCourseSite, courseIdOf } from "./course-site.ts"

const build = vi.hoisted(() => ({ status: 0 as number | null, args: [] as string[], out: "" }))

vi.mock("node:child_process", () => ({
  spawnSync(_: string, args: string[]) {
    const out = args.find((arg) => arg.startsWith("--out="))?.slice("--out=".length)
    if (!out) throw new Error("the build has no output folder")
    Object.assign(build, { args, out })
    writeFileSync(join(out, "index.html"), "built")
    return { status: build.status }
  },
}))

test("a course is built into memory, and its temporary folder is removed", () => {
  build.status = 0
  expect(String(buildCourseSite("my course").get("index.html"))).toBe("built")
  expect(build.args.slice(1, 3)).toEqual(["build", "--lessons=my course"])
  expect(existsSync(build.out)).toBe(false)
})

test.each([
  [1, 1],
  [2, 2],
  [null, 1],
])("a build with status %s stops the class with exit code %d", (status, exitCode) => {
  build.status = status
  expect(() => buildCourseSite("course")).toThrow(expect.objectContaining({ exitCode }))
  expect(existsSync(build.out)).toBe(false)
})

test.each([
  ['<html data-course-id="intro" data-course-name="Basics">', "intro"],
  ['<html data-course-id="" data-course-name="Basics">', ""],
  ['<html lang="en">', ""],
])("the course id of %s is %j", (html, id) => {
  expect(courseIdOf(new Map([["index.html", Buffer.from(html)]]))).toBe(id)
})

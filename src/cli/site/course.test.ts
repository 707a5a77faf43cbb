import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { bundlePath } from "../../teaching/lessons/content.ts"
import { withCourse } from "../../tooling/site/replace-course.ts"
import { builtinLessons } from "../lesson-folders.ts"
import { courseProblems, courseWarnings, readCourse } from "./course.ts"
import { previewSite } from "./preview.ts"
import { scormPackage, writePackage } from "./scorm.ts"

const site = new Map(["index.html", "sw.js", "course/old.js"].map((path) => [path, Buffer.from("</head>")]))

function newCourse(): string {
  const directory = mkdtempSync(join(tmpdir(), "orrery-course-"))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  cpSync(join(builtinLessons, "template"), join(directory, "intro"), { recursive: true })
  return directory
}

test("every built-in lesson and drill opens from its bundle, and no bundle holds a solution @slow", () => {
  const course = readCourse(builtinLessons)
  expect(courseProblems({ ...course, missing: [] }, "lessons")).toEqual([])
  const names = Object.values(course.bundles).flatMap((files) => Object.keys(files))
  expect(names).toContain("zone-loss.yaml")
  expect(names.filter((name) => /^solve|\.solution|(^|\.)wrong-/.test(name))).toEqual([])
})

test("a course replaces the built-in one, also in the offline cache", () => {
  const built = withCourse(site, readCourse(newCourse()))
  expect(built.has("course/old.js")).toBe(false)
  expect(String(built.get("sw.js"))).toContain(bundlePath("intro"))
})

test("an assigned scenario with tasks is warned about unless it is an exam @slow", () => {
  const directory = newCourse()
  writeFileSync(join(directory, "index.yaml"), "tracks: [{title: Week 1, items: [quiz.yaml]}]")
  const warningsWith = (fields: object): readonly string[] => {
    const task = {
      name: "a",
      title: "A",
      text: "Do it.",
      checks: [{ text: "Done.", expect: "exists('Namespace', 'a')" }],
    }
    const spec = { minutes: 5, cluster: { profile: 3 }, tasks: [task], ...fields }
    const file = { apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "quiz" }, spec }
    writeFileSync(join(directory, "quiz.yaml"), JSON.stringify(file))
    return courseWarnings(readCourse(directory), "course")
  }
  expect(warningsWith({})).toEqual([expect.stringContaining("quiz.yaml: students get its solutions")])
  expect(warningsWith({ exam: {} })).toEqual([])
})

test("missing folders and manifests and duplicate ids are reported", () => {
  const directory = newCourse()
  writeFileSync(join(directory, "index.yaml"), "- {title: Week 1, lessons: [intro, intro, typo]}")
  cpSync("e2e/compat/ab32519/scenario/everything.yaml", join(directory, "drill.yaml"))
  const report = courseProblems(readCourse(directory), "course").join("\n")
  expect(report).toContain(`${join("course/typo/lesson.md")}: not found`)
  expect(report).toContain("more than one lesson has the id template")
  expect(report).toMatch(/drill\.yaml:\d+:\d+: .*no file web\.yaml/)
})

test("a preview changes only when a file does, and logs errors with their line", () => {
  const directory = newCourse()
  const log: string[] = []
  const current = previewSite(site, directory, (line) => log.push(line))
  const before = current()
  expect(current()).toBe(before)
  appendFileSync(join(directory, "intro/lesson.md"), "\n<b>HTML</b>\n")
  expect(current().get("preview-version.txt")).not.toEqual(before.get("preview-version.txt"))
  expect(log).toEqual([expect.stringContaining("no errors"), expect.stringMatching(/lesson\.md:\d+: /)])
})

test("a preview's page shows the errors of the index @slow", () => {
  const directory = newCourse()
  appendFileSync(
    join(directory, "index.yaml"),
    "{id: a, title: A, tracks: [{title: B, items: [{drill: no-endpoint}]}]}",
  )
  const files = previewSite(site, directory, () => undefined)()
  expect(String(files.get("preview.js"))).toContain("no built-in drill no-endpoint")
})

test("a SCORM package lists its files, is reproducible and overwrites only an earlier package @slow", async () => {
  const directory = newCourse()
  const course = readCourse(directory)
  await expect(scormPackage(site, course, ["typo"])).rejects.toThrow("choose one of template")
  await expect(scormPackage(site, course, ["template,templat"])).rejects.toThrow("Did you mean template?")
  const files = await scormPackage(site, course, ["template"])
  expect(String(files.get("imsmanifest.xml")).match(/<file /g)).toHaveLength(files.size - 1)
  const zip = join(directory, "intro.zip")
  writePackage(files, zip)
  const first = readFileSync(zip)
  writePackage(files, zip)
  expect(readFileSync(zip)).toEqual(first)
  expect(() => writePackage(files, join(directory, "intro/lesson.md"))).toThrow("refusing to overwrite")
})

test("an experiment in a syllabus is warned about, with the directive to use instead @slow", () => {
  const directory = newCourse()
  writeFileSync(join(directory, "index.yaml"), "tracks: [{title: Week 1, items: [period.yaml]}]")
  const spec = { cluster: { profile: 3 }, experiment: { duration: "10s" } }
  const file = { apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "period" }, spec }
  writeFileSync(join(directory, "period.yaml"), JSON.stringify(file))
  expect(courseWarnings(readCourse(directory), "course").join()).toMatch(/earns no points.*:::experiment/)
})

test("a generated item without an edition stays in edition 1, and only its author is warned", () => {
  const course = readCourse("e2e/inputs/graded-course")
  expect(course.syllabus?.weeks[0]?.assignments[1]).toMatchObject({ pool: { edition: 1 } })
  expect(courseProblems(course, "course")).toEqual([])
  expect(courseWarnings(course, "course")).toEqual([
    expect.stringMatching(/^warning: course.index\.yaml:7: the incident on-call names no edition.*Add "edition: 3"/),
  ])
  expect([...withCourse(site, course).values()].join()).not.toContain("names no edition")
})

test.each([
  ["{exam: final, tracks: [basics]}", 1],
  ["{exam: final, tracks: [basics], edition: 1}", 0],
  ["{incident: on-call, edition: 2}", 0],
  ["{exam: cka}", 0],
])("the item %s gets %i warnings about its edition", (item, count) => {
  const directory = newCourse()
  writeFileSync(join(directory, "index.yaml"), `tracks: [{title: Week 1, items: [${item}]}]`)
  expect(courseWarnings(readCourse(directory), "course")).toHaveLength(count)
})

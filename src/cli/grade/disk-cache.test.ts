import { mkdtempSync, readdirSync, rmSync, truncateSync, utimesSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { readLibrary } from "../../teaching/lessons/read/library.ts"
import { courseFiles, handIn, takeLesson } from "../../worker/fixtures/class.ts"
import { examText, scenarioOf, takeExam } from "../../worker/fixtures/exam.ts"
import { cachedGrader } from "../../worker/grading/sheets/cached-grader.ts"
import { classJson } from "../../worker/grading/sheets/class-report.ts"
import { gradeClass } from "../../worker/grading/sheets/class-sheet.ts"
import { verify } from "../../worker/grading/verify.ts"
import type { Verification, VerifyRequest } from "../../worker/protocol/class-sheet.ts"
import { DiskCache } from "./disk-cache.ts"
import { gradedCourse } from "./graded-course.ts"

const folder = mkdtempSync(join(tmpdir(), "orrery-cache-"))
afterAll(() => rmSync(folder, { recursive: true }))

const exam = takeExam(scenarioOf(examText), "Zoë", (cluster) => cluster.enter("sleep 2; kubectl create namespace shop"))
const lesson = takeLesson(1, "b", 2)
const own = {
  ...lesson,
  clusters: [...lesson.clusters, { id: "e", activity: "exam/quiz/Zoë/1", saved: exam.recording }],
}
const files = [{ file: "a.json", text: handIn("Zoë", own) }]

/** The sheet, and what was replayed for it. */
async function grade({ course = courseFiles, found = files, version = "1", cache = folder } = {}): Promise<
  [string, string]
> {
  const replayed: string[] = []
  const thread = {
    grade(request: VerifyRequest): Promise<Verification> {
      replayed.push("record" in request ? "lesson" : "exam")
      return Promise.resolve(verify(request))
    },
    close() {},
  }
  const start = () => cachedGrader(() => thread, new DiskCache<VerifyRequest, Verification>(cache, version))
  const sheet = await gradeClass(gradedCourse(readLibrary(course)), found, { size: 1, start, onProgress() {} })
  return [classJson(sheet), replayed.join()]
}

test("only work whose file, assignment or version of Orrery has changed is replayed @slow", async () => {
  const [sheet, replayed] = await grade()
  expect(replayed).toBe("lesson,exam")
  expect(await grade()).toEqual([sheet, ""])
  const another = { ...courseFiles, "other.yaml": examText.replace("name: quiz", "name: other") }
  expect(await grade({ course: another })).toEqual([sheet, ""])
  const stricter = { ...courseFiles, "quiz.yaml": examText.replace("'shop'", "'store'") }
  expect(await grade({ course: stricter })).toEqual([expect.stringContaining('"points": 0'), "exam"])
  const late = { file: "b.json", text: handIn("Bo", takeLesson(2, "a", 1)) }
  expect((await grade({ found: [...files, late] }))[1]).toBe("lesson")
  expect(await grade({ version: "2" })).toEqual([sheet, "lesson,exam"])

  for (const name of readdirSync(folder)) truncateSync(join(folder, name), 40)
  expect(await grade()).toEqual([sheet, "lesson,exam"])
  writeFileSync(join(folder, "notes"), "")
  expect(await grade({ cache: join(folder, "notes/not-a-folder") })).toEqual([sheet, "lesson,exam"])

  for (const name of readdirSync(folder)) utimesSync(join(folder, name), 0, 0)
  await grade()
  new DiskCache(folder).removeUnused()
  expect(readdirSync(folder)).toHaveLength(3)
})

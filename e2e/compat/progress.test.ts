import { assert, expect, test } from "vitest"
import type { Lesson } from "../../src/teaching/lessons/contract.ts"
import { readProgress, type Progress } from "../../src/teaching/lessons/progress.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"
import { realign } from "../../src/teaching/lessons/realign.ts"
import { stepIds, version1StepIds } from "../../src/teaching/lessons/step-ids.ts"
import { isAtEnd, resume, verdictIn, waiting } from "../../src/teaching/lessons/lesson-state.ts"
import { readLessonArchive } from "../../src/tooling/archive/lessons.ts"
import { browserStorage, fixture } from "./fixtures.ts"

const archive = readLessonArchive()

function lessonNamed(id: string, edit = (text: string): string => text): Lesson {
  const files = archive.get(id)?.[0]?.files ?? {}
  const lesson = readLesson({ ...files, "lesson.md": edit(files["lesson.md"] ?? "") })
  assert("steps" in lesson, JSON.stringify(lesson))
  return lesson
}

function progressIn(text = fixture("orrery-progress.json")): Progress {
  const read = readProgress(text)
  assert("progress" in read)
  return read.progress
}

function resumed(lesson: Lesson): ReturnType<typeof realign> {
  const lessonRecord = progressIn().journeys[lesson.id]
  assert(lessonRecord)
  return realign(lesson, lessonRecord)
}

test.each([...version1StepIds])("%s still has its released tasks and marks, in order", (id, released) => {
  const tasks = released.filter((step) => /^(check|predict|mark|run)[^/]*$/.test(step))
  expect(stepIds(lessonNamed(id)).filter((step) => tasks.includes(step))).toEqual(tasks)
})

test("the export and the browser's copy have one lesson done and one begun", () => {
  const { journeys, recaps } = progressIn()
  expect(progressIn(browserStorage.localStorage["orrery.progress"])).toEqual(progressIn())
  expect(Object.values(journeys).map(({ doneAt }) => doneAt !== undefined)).toEqual([true, false])
  expect(recaps).toMatchObject([{ lesson: "who-lands-where", prediction: "noticed" }])
  expect(journeys["desired-state"]?.hints).toEqual({ replaced: 1 })
  const done = lessonNamed("who-lands-where")
  expect(isAtEnd(done, resumed(done).walk)).toBe(true)
})

test.each([
  ["nothing", ""],
  ["a paragraph", "\nOne more paragraph.\n\n"],
  ["a task", ':::run{#extra until="true"}\nWatch.\n:::\n'],
])("desired-state resumes at the same task with %s inserted", (_, inserted) => {
  const lesson = lessonNamed("desired-state", (text) => text.replace(":::predict", `${inserted}:::predict`))
  const { steps, walk } = resumed(lesson)
  expect(verdictIn(lesson, walk, "deleted")?.verdict).toBe("right")
  expect(walk.past[steps.indexOf("check:replaced")]).toBe("done")
  expect(waiting(lesson, walk)).toBe(steps.indexOf("check:five"))
})

test("a lesson moves on to the next task if the current one was removed", () => {
  const whole = lessonNamed("desired-state")
  const removed = stepIds(whole).indexOf("check:five")
  const lesson = { ...whole, steps: whole.steps.toSpliced(removed, 1) }
  expect(waiting(lesson, resume(lesson, resumed(lesson).walk)[0])).toBeGreaterThanOrEqual(removed)
})

test.each(["version", "attempts", "open", "dueAt"])("an unknown field beside %s loses no progress", (field) => {
  const text = fixture("orrery-progress.json").replace(`"${field}"`, `"future": 1, "${field}"`)
  expect(readProgress(text)).toMatchObject({ progress: progressIn(), problems: [expect.stringContaining("future")] })
})

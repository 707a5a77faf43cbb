import { basename } from "node:path"
import { expect, test } from "vitest"
import { builtinLessons, lessonFoldersIn } from "../../src/cli/lesson-folders.ts"
import type { Direction } from "../../src/world/scenarios/direction.ts"
import type { Lesson } from "../../src/teaching/lessons/contract.ts"
import { lessonIn } from "./read-lessons.ts"

/** The numbers in the folders' names put them in the order of the course. */
const lessons: readonly Lesson[] = lessonFoldersIn(builtinLessons)
  .filter((folder) => /^\d/.test(basename(folder)))
  .toSorted()
  .map(lessonIn)

const idsWhere = (among: readonly Lesson[], holds: (opening: Direction) => boolean): readonly string[] =>
  among.filter(({ diagram }) => holds(diagram ?? {})).map(({ id }) => id)

test("every built-in lesson chooses the parts and the messages that its diagram opens with", () => {
  expect(lessons.length).toBeGreaterThan(40)
  expect(idsWhere(lessons, ({ show = ["all"], messages }) => show.includes("all") || !messages)).toEqual([])
})

test("messages are in plain words until the lesson on the API", () => {
  const api = lessons.findIndex(({ id }) => id === "api")
  expect(api).toBeGreaterThan(0)
  expect(
    idsWhere(lessons.slice(0, api), ({ wording, messages }) => wording !== "plain" && messages !== "none"),
  ).toEqual([])
})

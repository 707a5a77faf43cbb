import { expect, it } from "vitest"
import { lessonWarnings } from "./warnings.ts"

const lesson = (cluster: string) => `---\nid: a\ntitle: A\nminutes: 5\n${cluster}\n---\nText.\n`

it("warns of a lesson that names no profile, at the line of its cluster", () => {
  const message = expect.stringContaining("no profile is set")
  expect(lessonWarnings(lesson("cluster: {nodes: 2}"))).toMatchObject([{ line: 5, message }])
  expect(lessonWarnings(lesson(""))).toMatchObject([{ message }])
})

it("accepts any profile that is named, also the first", () => {
  expect(lessonWarnings(lesson("cluster: {profile: 1}"))).toEqual([])
})

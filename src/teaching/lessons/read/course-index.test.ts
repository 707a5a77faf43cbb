import { expect, test } from "vitest"
import { indexShape } from "./course-index.ts"
import { readLibrary } from "./library.ts"

const lesson = (id: string, more = ""): string => `---\nid: ${id}\ntitle: ${id}\nminutes: 5\n${more}---\nText\n`
const tracks = "tracks:\n- {title: One, lessons: [1-a]}\n- {title: Two, projects: true, lessons: [2-b, 3-c]}\n"
const read = (index: string) =>
  readLibrary({
    "index.yaml": index,
    "1-a/lesson.md": lesson("a", "exam: [A5.1]\n"),
    "2-b/lesson.md": lesson("b", "exam: [A5.1]\ngoal: {id: done, expect: 'true'}\n"),
    "3-c/lesson.md": lesson("c"),
  })

test("a path names its lessons by track and by folder", () => {
  const { paths, courses } = read(`paths:\n- {id: p, title: P, tracks: [One], lessons: [3-c]}\n${tracks}`)
  expect(paths).toEqual([{ id: "p", title: "P", lessons: ["a", "c"] }])
  expect(courses.map(({ projects }) => projects)).toEqual([undefined, true])
})

test("a lesson without a goal practises no competency", () => {
  const { courses } = read("- {title: One, lessons: [1-a, 2-b]}")
  expect(courses[0]?.lessons.map(({ exam }) => exam)).toEqual([undefined, ["A5.1"]])
})

test.each([
  ["{id: q, title: Q, tracks: [Three]}", "no track has the title Three"],
  ["{id: q, title: Q, lessons: [a]}", "no track lists the folder a"],
  ["{id: p, title: Q}", "another path has the id p"],
])("the path %s is refused with its line", (path, message) => {
  expect(read(`paths:\n- {id: p, title: P}\n- ${path}\n${tracks}`).problems).toMatchObject([{ line: 3, message }])
})

test("the published schema is up to date", async () => {
  const schema = { $schema: "http://json-schema.org/draft-07/schema#", title: "Orrery course", ...indexShape.schema }
  await expect(`${JSON.stringify(schema, null, 2)}\n`).toMatchFileSnapshot("../../../../public/schemas/course.json")
})

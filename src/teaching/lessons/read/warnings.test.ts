import { expect, it } from "vitest"
import { lessonFileWarnings } from "./warnings.ts"

const lesson = (cluster: string) => `---\nid: a\ntitle: A\nminutes: 5\n${cluster}\n---\nText.\n`

it("warns of Markdown that is not rendered, in every translation, but not in the front matter", () => {
  const text = `${lesson("summary: ~~old~~\ncluster: {profile: 3}")}\n- [ ] Scale it\n`
  expect(lessonFileWarnings({ "lesson.md": text, "lesson.de.md": text, "notes.md": text })).toMatchObject([
    { file: "lesson.md", line: 10, message: expect.stringContaining("a task list") },
    { file: "lesson.de.md", line: 10 },
  ])
})

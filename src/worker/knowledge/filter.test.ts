import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { KnowledgeFilter } from "./filter.ts"

const drill = { begunAt: seconds(30), knowledge: "Commands" } as const

test("only a hint reveals more of an incident, and a rewind does not hide it again", () => {
  const filter = new KnowledgeFilter()
  const incident = { ...drill, asksCause: true } as const
  filter.choose({ type: "knowledge", level: "Everything", run: incident.begunAt })
  filter.update(incident, false)
  expect(filter.level).toBe("Commands")
  filter.update({ ...incident, knowledge: "API" }, false)
  filter.update(incident, true)
  expect(filter.level).toBe("API")
})

test("a drill stays hidden before its start, where the user can still reveal more", () => {
  const filter = new KnowledgeFilter()
  filter.update(drill, false)
  filter.update(undefined, true)
  expect(filter.level).toBe("Commands")
  filter.choose({ type: "knowledge", level: "API", run: null })
  filter.update(undefined, true)
  expect(filter.level).toBe("API")
  filter.update(drill, false)
  expect(filter.level).toBe("API")
})

test("a branch from before an incident's start stays hidden until the incident is over", () => {
  const filter = new KnowledgeFilter()
  const incident = { ...drill, asksCause: true } as const
  filter.update(incident, false)
  filter.update(undefined, false)
  expect([filter.level, filter.allows({ type: "compare" })]).toEqual(["Commands", false])
  filter.update({ ...incident, knowledge: "Everything" }, false)
  filter.update(undefined, false)
  expect(filter.level).toBe("Everything")
})

import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import { Levels } from "./levels.ts"

const drill = { begunAt: seconds(30), levelMin: "Commands", curtain: "down" } as ScenarioRunView
const incident = { ...drill, isIncident: true } as const
const assigned = { ...drill, attempt: {} } as ScenarioRunView

test.each([incident, assigned])("only a hint reveals more, and a rewind does not hide it again (%#)", (run) => {
  const levels = new Levels()
  levels.choose({ type: "knowledge", level: "Everything", run: run.begunAt })
  expect(levels.at(run, false).level).toBe("Commands")
  levels.at({ ...run, levelMin: "API" }, false)
  expect(levels.at(run, true).level).toBe("API")
})

test("a drill stays hidden before its start, where the user can still reveal more", () => {
  const levels = new Levels()
  levels.at(drill, false)
  expect(levels.at(undefined, true).level).toBe("Commands")
  levels.choose({ type: "knowledge", level: "API", run: null })
  expect(levels.at(undefined, true).level).toBe("API")
  expect(levels.at(drill, false).level).toBe("API")
})

test("a branch from before an incident's start stays hidden until the incident is over", () => {
  const levels = new Levels()
  levels.at(incident, false)
  expect(levels.at(undefined, false)).toEqual({ run: incident, level: "Commands" })
  levels.at({ ...incident, levelMin: "Everything" }, false)
  expect(levels.at(undefined, false).level).toBe("Everything")
})

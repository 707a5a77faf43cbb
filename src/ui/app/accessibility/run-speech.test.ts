// @vitest-environment jsdom
import { expect, test } from "vitest"
import { minutes } from "../../../core/base/time.ts"
import { setUpComponents } from "../../../dev/page-testing/components.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { briefingOf } from "./run-speech.ts"

setUpComponents()

const now = minutes(10)

test.each([
  ["that has not opened yet", {}, ["Goal, within 3 minutes: Noticed"]],
  ["that has been open for a while", { openedAt: minutes(9) }, ["Goal, within 2 minutes: Noticed"]],
  ["without a time limit", { openedAt: now, within: undefined }, ["Goal: Noticed"]],
  ["that must hold all the time", { openedAt: now, mode: "Always" }, ["Goal: Noticed"]],
  ["that is decided", { openedAt: minutes(8), decidedAt: now }, []],
])("the briefing for a goal %s", (_, fields, lines) => {
  const goals = [{ name: "noticed", mode: "Eventually", within: minutes(3), ...fields }]
  expect(briefingOf({ title: "Outage", goals } as unknown as ScenarioRunView, now)).toEqual(["Outage", ...lines])
})

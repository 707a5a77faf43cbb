import { expect, test } from "vitest"
import { periodStart } from "./period.ts"

test.each<[string, [number, number][], number[], number]>([
  ["five minutes ago if nothing failed", [], [900], 699],
  ["before an older last action", [], [100, 200], 199],
  ["before the action that led to the outage", [[230, Infinity]], [100, 200.5, 900], 200],
  ["before an outage without an action", [[600, 610]], [100], 599],
  [
    "before the first of failures that belong together",
    [
      [100, 110],
      [500, 510],
      [550, 900],
    ],
    [],
    499,
  ],
  ["no earlier than the setup ends", [[10, Infinity]], [], 60],
])("the period starts %s", (_, failures, actions, start) => {
  const intervals = failures.map(([from, until]) => ({ from, until }))
  expect(
    periodStart(
      intervals,
      actions.map((at) => ({ at })),
      { from: 60, until: 1_000 },
    ),
  ).toBe(start)
})

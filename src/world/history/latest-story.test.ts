import { expect, test } from "vitest"
import {
  bucketAt,
  endAt,
  failedRequest,
  markAt,
  podAt,
  storedKernel,
  type StoredFlow,
} from "../../dev/testing/stored-history.ts"
import type { JournalEntry } from "../cluster/journal/journal.ts"
import { commandAction } from "./actions.ts"
import { findStory } from "./read-history.ts"

const pod = "pods/default/a"
const restarts = (...times: number[]) => times.map((at) => markAt(at, pod, "restart"))

/** The story after 60 s. Its `start` comes after a margin, which is a fifteenth of the axis. */
function storyOf(entries: JournalEntry[], { actedAt = [] as number[], now = 2_000, users = {} as StoredFlow } = {}) {
  const kernel = storedKernel(now, [podAt(0, "a", "Ready"), ...entries], { users })
  const axis = findStory(kernel, 60, { actions: actedAt.map((at) => commandAction(at, "a")) })
  if (!axis) return undefined
  const length = Math.round(axis.until - axis.from)
  return { start: Math.round(axis.from + length / 15), length, until: axis.until }
}

test("earlier changes, successful requests and actions without an effect make no story", () => {
  expect(storyOf(restarts(60), { actedAt: [100], users: { buckets: [bucketAt(100, 5)] } })).toBeUndefined()
})

test("a new object, a deletion and a failed request each make a story", () => {
  expect(storyOf([podAt(100, "b", "Ready")])?.start).toBe(100)
  expect(storyOf([endAt(100, pod)])?.start).toBe(100)
  expect(storyOf([], { users: { failures: [failedRequest(100)] } })?.start).toBe(100)
})

test.each([
  ["starts at the last action before its first change", [100], [95, 90, 110], 95],
  ["ignores an action during the setup", [100], [59], 100],
  ["can start six minutes before its first change", [500], [140], 140],
  ["ignores an action before that", [500], [139], 500],
  ["continues with an action within 8 s of a change", [100, 120], [107], 100],
  ["starts again with an action after 8 s without a change", [100, 108], [108], 108],
  ["continues after a pause of six minutes", [100, 460], [], 100],
  ["starts again after a longer pause", [100, 461], [], 461],
])("a story %s", (_, changedAt, actedAt, start) => {
  expect(storyOf(restarts(...changedAt), { actedAt })?.start).toBe(start)
})

test.each([
  ["Not ready", 100],
  ["Ready", 150],
  ["Completed", 150],
] as const)("if a failed Pod is %s before the next action, the story starts at %d s", (state, start) => {
  expect(storyOf([podAt(100, "a", "Error"), podAt(110, "a", state), endAt(151, pod)], { actedAt: [150] })?.start).toBe(
    start,
  )
})

test.each([
  [0, 10],
  [8, 10],
  [9, 15],
  [52, 60],
  [53, 90],
  [300, 420],
])("changes over %d s get an axis of %d s, which leaves margins", (duration, length) => {
  expect(storyOf(restarts(100, 100 + duration))).toMatchObject({ start: 100, length })
})

test.each([
  ["grows with the present", [], 115, 20],
  ["stops growing 30 s after the change", [], 2_000, 45],
  ["grows to twice the length of a longer story", [200], 2_000, 240],
])("while a Pod stays broken, the axis %s", (_, restartedAt, now, length) => {
  expect(storyOf([podAt(100, "a", "Error"), ...restarts(...restartedAt)], { now })?.length).toBe(length)
})

test("a problem that is repaired, or older than the story, does not extend the axis", () => {
  expect(storyOf([podAt(0, "b", "Error"), podAt(100, "a", "Error"), podAt(105, "a", "Ready")])?.length).toBe(10)
})

test("a long story shows its last 15 minutes, and moves on by at most a minute while a Pod is broken", () => {
  const changes = restarts(100, 400, 700, 1_000, 1_150)
  expect(storyOf(changes)).toMatchObject({ length: 900, until: 1_230 })
  expect(storyOf([...changes, podAt(100, "a", "Error")])).toMatchObject({ length: 900, until: 1_290 })
})

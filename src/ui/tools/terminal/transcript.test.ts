import { expect, test } from "vitest"
import { micros } from "../../../core/base/time.ts"
import type { BranchView } from "../../../worker/protocol/time.ts"
import { Transcript } from "./transcript.ts"

const branch = (id: number, parent: number | undefined, forkedAt: number): BranchView => ({
  id,
  name: "",
  parent,
  forkedAt: micros(forkedAt),
  end: micros(1000),
  inputs: 0,
})
const branches = [branch(1, undefined, 0), branch(2, 1, 150), branch(3, 2, 300)]

function filled(): Transcript {
  const transcript = new Transcript()
  for (const [text, id, at] of [
    ["a", 1, 100],
    ["b", 1, 200],
    ["c", 2, 250],
    ["d", 1, 260],
    ["e", 3, 400],
  ] as const) {
    transcript.add(text, id)
    transcript.stamp(id, micros(at))
  }
  return transcript
}

test.each([
  [1, 50, ""],
  [1, 100, "a"],
  [1, 300, "abd"],
  [2, 200, "a"],
  [2, 300, "ac"],
  [3, 500, "ace"],
] as const)("on branch %i at %i a session has shown %j", (id, now, text) => {
  expect(
    filled()
      .upTo(id, micros(now), branches)
      .map((entry) => entry.text)
      .join(""),
  ).toBe(text)
})

test("treats entries without a time as the newest", () => {
  const transcript = filled()
  transcript.add("new", 1)
  expect(
    transcript
      .upTo(1, micros(100), branches)
      .map((entry) => entry.text)
      .join(""),
  ).toBe("anew")
})

test("keeps only the newest million characters", () => {
  const transcript = new Transcript()
  for (let i = 0; i < 30; i++) transcript.add(`${i} ${"x".repeat(50_000)}`, 1)
  const kept = transcript.upTo(1, micros(0), branches)
  expect(kept.reduce((sum, { text }) => sum + text.length, 0)).toBeLessThanOrEqual(1_000_000)
  expect(kept.at(-1)?.text).toMatch(/^29 /)
})

import { expect } from "vitest"
import { replayAltered } from "./altered/engine.ts"
import type { Timings } from "./altered/timings.ts"
import { corrections } from "./files.ts"

export type NamedText = readonly [name: string, text: string]

/** On an engine with these timings, each recording must have its outcomes and its grade, apart from corrections. */
export async function expectSameOutcomes(timings: Timings, recordings: readonly NamedText[]): Promise<void> {
  const replays = await replayAltered(
    timings,
    recordings.map(([, text]) => text),
  )
  expect(replays).toHaveLength(recordings.length)
  const problems = recordings.flatMap(([name, text], i) => {
    const { differences = [], graded } = replays[i] ?? {}
    const { points } = JSON.parse(text) as { readonly points?: number }
    return [...differences, { subject: "Points", recorded: points, replayed: graded }]
      .filter(({ recorded, replayed }) => recorded !== replayed)
      .filter(({ subject }) => !corrections.some((each) => each.recording === name && each.subject === subject))
      .map((difference) => ({ name, ...difference }))
  })
  expect(problems).toEqual([])
}

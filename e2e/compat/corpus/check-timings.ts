import { expect } from "vitest"
import { replayAltered } from "./altered/engine.ts"
import type { Timings } from "./altered/timings.ts"
import { corrections, recordingNamed, timingDependent } from "./files.ts"

export type NamedText = readonly [name: string, text: string]

const mayDiffer = (name: string, subject: string): boolean =>
  corrections.some((each) => each.recording === name && each.subject === subject) ||
  timingDependent.some(({ recordings, subjects }) => recordings.includes(name) && subjects.includes(subject))

/** On an engine with these timings, each recording must have its outcomes, and each result its points without a flag. */
export async function expectSameOutcomes(timings: Timings, recordings: readonly NamedText[]): Promise<void> {
  const replays = await replayAltered(
    timings,
    recordings.map(([, text]) => text),
  )
  expect(replays).toHaveLength(recordings.length)
  const problems = recordings.flatMap(([name, text], i) => {
    const { differences = [], graded } = replays[i] ?? {}
    const { points } = JSON.parse(text) as { readonly points?: number }
    const grade = [
      { subject: "Points", recorded: points, replayed: graded?.points },
      { subject: "Warnings", recorded: "", replayed: graded?.warnings.join("; ") ?? "" },
    ]
    return [...differences, ...grade]
      .filter(({ subject, recorded, replayed }) => recorded !== replayed && !mayDiffer(name, subject))
      .map((difference) => ({ name, ...difference }))
  })
  expect(problems).toEqual([])
}

/** The same, for recordings of the corpus. */
export const expectSameInCorpus = (timings: Timings, names: readonly string[]): Promise<void> =>
  expectSameOutcomes(
    timings,
    names.map((name) => [name, recordingNamed(name).text]),
  )

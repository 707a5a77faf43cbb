import { expect } from "vitest"
import { replayAltered } from "./altered/engine.ts"
import type { Timings } from "./altered/timings.ts"
import { corrections, recordingNamed, timingDependent } from "./files.ts"

export type NamedText = readonly [name: string, text: string]

const isCorrected = (name: string, subject: string): boolean =>
  corrections.some((each) => each.recording === name && each.subject === subject)

const listedSubjects = (name: string, timings: Timings): readonly string[] =>
  timingDependent
    .filter(({ recordings, engines }) => recordings.includes(name) && engines.includes(timings))
    .flatMap(({ subjects }) => subjects)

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
      { subject: "Status", recorded: "ok", replayed: graded?.status ?? "ok" },
    ]
    const found = [...differences, ...grade].filter(({ recorded, replayed }) => recorded !== replayed)
    const listed = listedSubjects(name, timings)
    const unlisted = found.filter(({ subject }) => !isCorrected(name, subject) && !listed.includes(subject))
    const stale = listed.filter((subject) => !found.some((each) => each.subject === subject))
    return [
      ...unlisted.map((difference) => ({ name, ...difference })),
      ...stale.map((subject) => ({ name, listedButNoLongerOccurs: subject })),
    ]
  })
  expect(problems, 'see "Other timings" in README.md').toEqual([])
}

/** The same, for recordings of the corpus. */
export const expectSameInCorpus = (timings: Timings, names: readonly string[]): Promise<void> =>
  expectSameOutcomes(
    timings,
    names.map((name) => [name, recordingNamed(name).text]),
  )

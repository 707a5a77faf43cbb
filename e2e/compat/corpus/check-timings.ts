import { expect } from "vitest"
import { goalIn } from "../../../src/world/cluster/outcomes.ts"
import { replayAltered } from "./altered/engine.ts"
import type { Timings } from "./altered/timings.ts"
import { corrections, recordingNamed } from "./files.ts"

export type NamedText = readonly [name: string, text: string]

const isCorrected = (name: string, subject: string): boolean =>
  corrections.some((each) => each.recording === name && each.subject === subject)

/** On an engine with these timings, each recording must have its outcomes, and each result its points without a flag. */
export async function expectSameOutcomes(
  timings: Timings,
  recordings: readonly NamedText[],
  isCompared: (subject: string) => boolean = () => true,
): Promise<void> {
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
    return [...differences.filter(({ subject }) => isCompared(subject)), ...grade]
      .filter(({ subject, recorded, replayed }) => recorded !== replayed && !isCorrected(name, subject))
      .map((difference) => ({ name, ...difference }))
  })
  expect(problems, 'see "Other timings" in README.md').toEqual([])
}

/** Of the outcomes, compares only the goals. Others, such as which Pods a failed node had, can depend on timing. */
export const expectSamePoints = (timings: Timings, recordings: readonly NamedText[]): Promise<void> =>
  expectSameOutcomes(timings, recordings, (subject) => goalIn(subject) !== undefined)

/** The same, for recordings of the corpus. */
export const expectSameInCorpus = (timings: Timings, names: readonly string[]): Promise<void> =>
  expectSamePoints(
    timings,
    names.map((name) => [name, recordingNamed(name).text]),
  )

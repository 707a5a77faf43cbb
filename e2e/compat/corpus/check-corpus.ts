import { expect, test } from "vitest"
import type { OutcomeDifference } from "../../../src/world/cluster/outcomes.ts"
import { corrections, recordingNamed } from "./files.ts"
import type { Identifiers } from "./identifiers.ts"
import { replayFile } from "./replay.ts"

/** Everything in a recording of the corpus that now turns out differently. */
export function differencesOf(text: string, recordedIdentifiers: Identifiers): readonly OutcomeDifference[] {
  const { differences, identifiers, points } = replayFile(text)
  // Only result files have points.
  const { points: recordedPoints = points } = JSON.parse(text) as { readonly points?: number }
  const others = [
    { subject: "Points", recorded: `${recordedPoints}`, replayed: `${points}` },
    ...Object.entries(recordedIdentifiers).map(([subject, recorded]) => ({
      subject: `Identifier of ${subject}`,
      recorded,
      replayed: identifiers[subject] ?? "missing",
    })),
  ]
  return [...differences, ...others.filter(({ recorded, replayed }) => recorded !== replayed)]
}

/** Declares one test per recording: its differences must be exactly the listed corrections. */
export function testRecordings(recordings: readonly string[]): void {
  test.each(recordings)("%s has the recorded outcomes and identifiers", (recording) => {
    const { text, identifiers } = recordingNamed(recording)
    const differences = differencesOf(text, identifiers)
    const listed = corrections.filter((correction) => correction.recording === recording)
    const isSame = (difference: OutcomeDifference, { subject, value }: (typeof listed)[number]): boolean =>
      difference.subject === subject && difference.replayed === value
    const problems = [
      ...differences
        .filter((difference) => !listed.some((correction) => isSame(difference, correction)))
        .map(({ subject, recorded, replayed }) => ({ subject, recorded, value: replayed })),
      ...listed
        .filter((correction) => !differences.some((difference) => isSame(difference, correction)))
        .map(({ subject, value }) => ({ subject, listedButNoLongerOccurs: value })),
    ]
    expect(problems, "fix the engine, or update corrections.json (see README.md)").toEqual([])
  })
}

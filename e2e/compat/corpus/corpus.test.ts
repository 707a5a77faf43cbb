import { expect, test } from "vitest"
import { differencesOf } from "./check-corpus.ts"
import { corrections, ofKind, recordingNamed, recordings } from "./files.ts"

test.each([
  ["0.1.0", 40],
  ["0.2.0", 68],
  ["0.3.0", 75],
])("the corpus has every lesson, drill and exam of %s", (release, lessons) => {
  const count = (kind: string): number =>
    ofKind(kind).filter((name) => name.startsWith(`${release}/`) && !name.endsWith("-before-rewind")).length
  expect([count("lessons"), count("drills"), count("exams")]).toEqual([lessons, 24, 2])
})

test("each correction names a recording and gives a reason", () => {
  expect(corrections.filter(({ recording, reason }) => !recordings.includes(recording) || !reason?.trim())).toEqual([])
})

test("a different exit code, goal, score or identifier is reported", () => {
  const text = recordingNamed("0.1.0/drills/no-endpoints")
    .text.replace('"exit code 0"', '"exit code 1"')
    .replace('"Goal service-restored":"passed"', '"Goal service-restored":"failed"')
    .replace('"points":10', '"points":9')
  const differences = differencesOf(text, { "Service default/kubernetes": "10.96.0.2", "Pod default/other": "exists" })
  expect(differences.map(({ subject, replayed }) => `${subject}: ${replayed}`)).toEqual([
    "Action 2 (kubectl set selector service web app=web): exit code 0",
    "Goal service-restored: passed",
    "Points: 10",
    "Identifier of Service default/kubernetes: 10.96.0.1",
    "Identifier of Pod default/other: missing",
  ])
})

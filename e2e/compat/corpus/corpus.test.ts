import { expect, test } from "vitest"
import { readArchive } from "../../../src/tooling/archive/store.ts"
import { differencesOf } from "./check-corpus.ts"
import { corrections, ofKind, recordingNamed, recordings } from "./files.ts"

test.each(readArchive("lessons"))("the corpus has every lesson, drill and exam of $release", ({ release, content }) => {
  const scenarios = readArchive("scenarios").find((each) => each.release === release)?.content ?? {}
  const count = (kind: string): number =>
    ofKind(kind).filter((name) => name.startsWith(`${release}/`) && !name.endsWith("-before-rewind")).length
  expect(count("lessons")).toBe(Object.keys(content).length)
  expect(count("drills") + count("exams")).toBe(Object.keys(scenarios).length)
})

test("each correction names a recording and gives a reason", () => {
  expect(corrections.filter(({ recording, reason }) => !recordings.includes(recording) || !reason?.trim())).toEqual([])
})

test("a different exit code, goal, score or identifier is reported @medium", () => {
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

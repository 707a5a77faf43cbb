import { expect, test } from "vitest"
import { fingerprint } from "../../../core/base/hash.ts"
import { micros } from "../../../core/base/time.ts"
import type { LessonRecord } from "../../../teaching/lessons/progress.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { decodeAttempt, encodeAttempt, resumeAttempt, resumeIncident } from "./attempt.ts"

const script = { description: Array.from({ length: 1_000 }, (_, i) => fingerprint(`${i}`, 1)).join() }
const record: LessonRecord = {
  cluster: "c",
  attempts: 1,
  lasted: {},
  hints: { made: 1 },
  walk: { open: 3, past: { 0: "done" }, guesses: {}, values: { 1: { name: "Größe ✓" } } },
}
const start = { at: micros(1), number: 1, to: "laptop/runner", body: { type: "play/start", script } } as const
const branch = { id: 0, name: "main", forkedAt: micros(0), shared: 0, inputs: [start], end: micros(9) }
const saved: Saved = {
  version: 2,
  engine: "e",
  seed: 1,
  epochMicros: 0,
  topology: {},
  branches: [branch],
  branch: 0,
  now: micros(9),
}

test("a state leaves out the script, and each smaller one keeps the student's place", () => {
  const states = encodeAttempt({ record, saved }, script)
  expect(states[0]).toMatch(/^[\w+/=]{1,1000}$/)
  expect(states.map((state) => decodeAttempt(state, script))).toEqual([
    { record, saved, script },
    { record },
    { record: { ...record, walk: { ...record.walk, values: {} } } },
  ])
})

test("the cluster of another script is left out, and a damaged state is empty", () => {
  const [state = ""] = encodeAttempt({ record, saved }, script)
  expect(decodeAttempt(state, { openWhen: "false" })).toEqual({ record })
  for (const damaged of ["", "%", state.slice(0, 40)]) expect(decodeAttempt(damaged, script)).toEqual({})
})

test("an attempt at a released version continues with that version's script", async () => {
  const [state = ""] = encodeAttempt({ saved }, script)
  const released = (): Promise<readonly (typeof script)[]> => Promise.resolve([{ description: "older" }, script])
  expect(await resumeAttempt(state, { openWhen: "false" }, released)).toEqual({ saved, script })
})

test("the released versions are not loaded for a new attempt, or for one at the current version", async () => {
  const [state = ""] = encodeAttempt({ saved }, script)
  const released = (): Promise<never> => Promise.reject(new Error("loaded"))
  expect(await resumeAttempt("", script, released)).toEqual({})
  expect(await resumeAttempt(state, script, released)).toEqual({ saved, script })
})

test("a reworded package continues the attempt, in the new wording", () => {
  const [state = ""] = encodeAttempt({ saved }, script)
  const reworded = { description: "Corrected" }
  expect(decodeAttempt(state, reworded).saved?.branches[0]?.inputs[0]?.body).toEqual({
    type: "play/start",
    script: reworded,
  })
})

test("an incident continues with its corrected goals, but not as another incident", () => {
  const clusterWith = (name: string) => ({ images: [{ name }] })
  const [state = ""] = encodeAttempt({ saved: { ...saved, topology: clusterWith("api:4.7.1") } }, script)
  const corrected = { goals: [{ name: "mitigated", expect: "true" }] }
  expect(resumeIncident(state, corrected, clusterWith("api:4.7.1"))).toHaveProperty(
    "saved.branches.0.inputs.0.body.script",
    corrected,
  )
  expect(resumeIncident(state, corrected, clusterWith("api:2.3.0"))).toEqual({})
})

import { expect, test, vi } from "vitest"
import { testStart } from "../worker/session/start-test/test-start.ts"
import { testStartOf } from "./start-report.ts"

vi.mock("../worker/session/start-test/test-start.ts", () => ({ testStart: vi.fn() }))

/** Joined with `---`, their lines are 1 to 2, 4 to 6, and 8. */
const files = [
  { name: "a", text: "1\n2" },
  { name: "b", text: "1\n2\n3" },
  { name: "c", text: "1" },
]

function startWith(report: object) {
  const empty = { objects: 1, observations: [], findings: [], tracks: [], assumptions: [], notices: [] }
  vi.mocked(testStart).mockReturnValue([{ ok: true, value: { ...empty, ...report } }] as never)
  return testStartOf(files)
}

test("a line of the joined text is traced back to its file", () => {
  const { verdict } = startWith({ notices: [2, 3, 4, 6, 8].map((line) => ({ line, text: "x" })) })
  expect(verdict.split("\n")).toEqual(["a:2: x", "a:3: x", "b:1: x", "b:3: x", "c:1: x"])
  expect(testStart).toHaveBeenLastCalledWith("1\n2\n---\n1\n2\n3\n---\n1")
})

const stopped = { label: "web", gates: [{ name: "lesson:Image", state: "stopped", sentences: [] }] }
const suspect = { label: "web", gates: [{ name: "lesson:Image", state: "passed", isSuspect: true, sentences: [] }] }

test.each([
  ["started", {}],
  ["started", { findings: [{ isCertain: false, track: suspect }] }],
  ["stopped", { findings: [{ isCertain: false, track: stopped }] }],
  ["fault", { findings: [{ isCertain: true, track: stopped }], notices: [{ line: 1, text: "A template." }] }],
  ["refused", { notices: [{ line: 1, text: "A template." }] }],
  ["refused", { objects: 0 }],
])("the outcome is %s for %j", (outcome, report) => {
  expect(startWith(report).outcome).toBe(outcome)
})

test("a finding says whether it is certain, and where it is", () => {
  const track = { label: "web", gates: [{ name: "lesson:Image", state: "stopped", sentences: ["No image."] }] }
  const { findings, paths, json } = startWith({
    observations: [{ line: 1, text: "ErrImagePull" }],
    findings: [
      { line: 5, isCertain: true, track },
      { isCertain: false, track },
    ],
    tracks: [track],
  })
  expect([...findings, ...paths].filter((lines) => lines.length > 0)).toEqual([
    ["a:1: your cluster reports: ErrImagePull"],
    ["b:2: fault: No image."],
    ["possible fault: No image."],
    [expect.stringMatching(/^Paths/), "  web: ✗ Image"],
  ])
  expect(json).toMatchObject({
    faults: [
      { file: "b", line: 2, certain: true, path: "web", gate: "lesson:Image", message: "No image." },
      { file: null, line: null, certain: false },
    ],
    paths: [{ name: "web", gates: [{ name: "lesson:Image", state: "stopped" }] }],
  })
})

test.each([
  ["conflict markers", "kind: A\n<<<<<<< HEAD\na: 1\n=======\na: 2\n", 3],
  ["no separator", "kind: A\na: 1\nkind: B\n", 3],
  ["a stray word", "kind: A\n---\nEOF\n", 3],
])("a manifest file with %s is a fault, although a pasted text may have it", (_, text, line) => {
  startWith({})
  const startOf = (name: string) =>
    testStartOf([
      { name: "a.yaml", text: "kind: A" },
      { name, text },
    ])
  expect(startOf("b.yaml")).toMatchObject({ outcome: "fault", json: { faults: [{ file: "b.yaml", line }] } })
  expect(startOf("-").outcome).toBe("started")
})

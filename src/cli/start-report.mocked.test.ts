import { expect, test, vi } from "vitest"
import { testStart } from "../worker/session/start-test/test-start.ts"
import { testStartOf } from "./start-report.ts"

vi.mock("../worker/session/start-test/test-start.ts", () => ({ testStart: vi.fn() }))
vi.mock("./manifests.ts", () => ({ manifestProblems: (name: string) => [`${name} is invalid`] }))

/** Joined with `---`, their lines are 1 to 2, 4 to 6, and 8. */
const files = [
  { name: "a", text: "1\n2" },
  { name: "b", text: "1\n2\n3" },
  { name: "c", text: "1" },
]

function startWith(report: object) {
  const empty = { isValid: true, observations: [], findings: [], tracks: [], assumptions: [], notices: [] }
  vi.mocked(testStart).mockReturnValue([{ ok: true, value: { ...empty, ...report } }] as never)
  return testStartOf(files)
}

test("a line of the joined text is traced back to its file", () => {
  const { problems } = startWith({ notices: [2, 3, 4, 6, 8].map((line) => ({ line, text: "x" })) })
  expect(problems).toEqual(["a:2: x", "a:3: x", "b:1: x", "b:3: x", "c:1: x"])
  expect(testStart).toHaveBeenLastCalledWith("1\n2\n---\n1\n2\n3\n---\n1")
})

test("the errors of each file are listed only if the text is invalid", () => {
  expect(startWith({})).toMatchObject({ problems: [], paragraphs: [] })
  expect(startWith({ isValid: false }).problems).toEqual(["a is invalid", "b is invalid", "c is invalid"])
})

test("a finding says whether it is certain, and where it is", () => {
  const track = { label: "web", gates: [{ name: "lesson:Image", state: "stopped", sentences: ["No image."] }] }
  const { paragraphs, json } = startWith({
    observations: [{ line: 1, text: "ErrImagePull" }],
    findings: [
      { line: 5, isCertain: true, track },
      { isCertain: false, track },
    ],
    tracks: [track],
  })
  expect(paragraphs).toEqual([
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

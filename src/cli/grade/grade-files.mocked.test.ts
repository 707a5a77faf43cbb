import { expect, onTestFinished, test, vi } from "vitest"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { gradeFiles } from "./grade-files.ts"
import type { Output } from "./output.ts"

// Instead of a replay, each source is the JSON of its own grade.
vi.mock("./builtin.ts", () => ({ releasedScenarios() {} }))
vi.mock("../record-target.ts", () => ({}))
vi.mock("../recorded.ts", () => ({ isLink: (source: string) => source.includes("isLink") }))
vi.mock("./sources.ts", () => ({
  filesAt: (text: string) => [
    { file: "a.json", text },
    { file: "a.pdf", isOtherType: true },
  ],
}))
vi.mock("./thread.ts", () => ({
  startThread: () => ({
    grade: async ({ submission }: { submission: { file: string; text: string } }) => ({
      file: submission.file,
      ...JSON.parse(submission.text),
    }),
    close() {},
  }),
}))

const usual = {
  status: "ok",
  student: "",
  points: 3,
  pointsMax: 8,
  seconds: 90,
  hints: 2,
  hintCost: 0,
  seed: 1,
  verdict: "failed",
  goals: [],
  forbidden: [],
  warnings: [],
}

async function print(format: Output["format"], ...grades: object[]) {
  const [log, error] = [vi.spyOn(console, "log").mockReturnValue(), vi.spyOn(console, "error").mockReturnValue()]
  vi.spyOn(process.stderr, "write").mockReturnValue(true)
  onTestFinished(() => void vi.restoreAllMocks())
  const sources = grades.map((grade) => JSON.stringify({ ...usual, ...grade }))
  const code = await gradeFiles({ name: "quiz" } as ScenarioFile, sources, { format, out: undefined })
  return { code, lines: String(log.mock.lastCall?.[0]).split("\n"), warning: error.mock.calls.join() }
}

test("the table has a row for each file and link, and a column for each goal", async () => {
  const goals = [{ name: "up", points: 4, pointsMax: 5 }]
  const { lines } = await print("table", { student: "Ada", seed: 2, goals }, { isLink: true })
  expect(lines).toEqual([
    "STUDENT   FILE     STATUS   POINTS   UP       TIME    HINTS   FORBIDDEN",
    "Ada       a.json   ok       3/8      4/5      1m30s   2       0",
    "<none>    link 2   ok       3/8      <none>   1m30s   2       0",
  ])
})

test.each([
  [{ status: "error", error: "damaged" }, 1, "damaged"],
  [{ status: "flagged", forbidden: [{ description: "rewound", atSeconds: 5 }] }, 1, "the student rewound (at 5s)"],
  [{ diagnosed: true }, 0, "diagnosed"],
  [{ diagnosed: false }, 0, "not diagnosed"],
  [{ timeFactor: 1.5 }, 0, "extra time x1.5"],
  [{ timeFactor: "untimed" }, 0, "untimed"],
  [{ levelReached: "API" }, 0, "a hint showed what the API reports"],
  [{ scenarioRelease: "0.2.0" }, 0, "graded against the earlier version of this scenario from Orrery 0.2.0"],
  [{ earlier: { points: 1, pointsMax: 2 } }, 0, "it was taken with other checks or another set-up, which gave 1 of 2"],
  [{ hadBrokenVersion: true }, 0, "it was taken with another version of the scenario, which fails to run"],
  [
    { selfReported: { attempt: 2, realSeconds: 9, pauses: 0, pausedSeconds: 0 } },
    0,
    "self-reported: attempt 2, 9s of real time, no pauses",
  ],
])("a grade with %j exits with %i and has a note", async (grade, exitCode, note) => {
  const { code, lines } = await print("table", {}, grade)
  expect([code, ...lines.slice(3)]).toEqual([exitCode, "", `a.json: ${note}`])
})

test.each([
  ["csv", "Ada", false, "Ada,a.json,ok"],
  ["csv", "Åsa", true, "Åsa,a.json,ok"],
  ["json", "Åsa", false, '"scenario": "quiz"'],
] as const)("%s output with the name %s warns about Excel: %s", async (format, student, warns, text) => {
  const { lines, warning } = await print(format, { student })
  expect(lines[1]).toContain(text)
  expect(warning.includes("Excel")).toBe(warns)
})

test("the CSV ends with the costs of outages and the extra time, where a result has them", async () => {
  const { lines } = await print("csv", { outageCost: 0, timeFactor: 2 }, {}, { status: "error", error: "damaged" })
  expect(lines.map((line) => line.split(",").slice(-2).join())).toEqual(["outageCost,timeFactor", "0,2", ",", ","])
})

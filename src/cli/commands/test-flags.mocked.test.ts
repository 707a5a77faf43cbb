// What `orrery test` asks of the manifest test, and how it prints a given report.
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { notRun, type DisruptionResult } from "../../teaching/resilience/report.ts"
import { testManifest } from "../../teaching/resilience/test-manifest.ts"
import { testStartOf, type StartOfFiles } from "../start-report.ts"
import { testCommand } from "./test.ts"

vi.mock("../../teaching/resilience/test-manifest.ts", () => ({ testManifest: vi.fn() }))
vi.mock("../start-report.ts", () => ({ testStartOf: vi.fn() }))
vi.mock("../application-files.ts", () => ({
  readApplication: async (name: string) => ({ manifests: [{ name, text: `# ${name}` }], skipped: ["Skipped."] }),
}))

const start: StartOfFiles = {
  outcome: "started",
  verdict: "Started",
  findings: [],
  paths: [["Paths."]],
  assumptions: ["Shared.", "At the start."],
  json: { a: 1 },
}
let printed = ""

function reporting(...results: readonly Partial<DisruptionResult>[]): void {
  const passed = {
    name: "drain",
    title: "Drain",
    requests: 10,
    failed: 0,
    worstAvailability: 100,
    losses: [],
    problems: [],
  }
  const disruptions = results.map((each) => ({ ...passed, worstService: "web", ...each }) as DisruptionResult)
  const lists = { services: ["web"], entrances: [], watched: [], assumptions: ["Shared."], limits: [] }
  vi.mocked(testManifest).mockReturnValue({ ok: true, value: { seeds: 1, ...lists, disruptions } })
}

const run = async (...flags: readonly string[]) => testCommand.run(["a.yaml", ...flags])

beforeEach(() => {
  printed = ""
  vi.spyOn(console, "log").mockImplementation((text: string) => void (printed += text))
  vi.mocked(testStartOf).mockReturnValue(start)
  vi.mocked(testManifest).mockClear()
  reporting({})
})

afterEach(() => void vi.restoreAllMocks())

test("by default it tries three seeds and every disruption", async () => {
  expect(await run("b.yaml")).toBe(0)
  expect(vi.mocked(testManifest).mock.calls).toEqual([["# a.yaml\n---\n# b.yaml", { seeds: 3 }]])
})

test("its flags choose the seeds and the disruptions", async () => {
  await run("--seeds=2", "--only=drain", "--only=rollout")
  expect(testManifest).toHaveBeenCalledWith("# a.yaml", { seeds: 2, only: ["drain", "rollout"] })
})

test.each([
  [{}, "100% available, 0 of 10 requests failed", 0],
  [{ failed: 1, worstAvailability: 90 }, "90% available at worst (web), 1 of 10 requests failed", 0],
  [{ failed: 2, worstAvailability: 80 }, "80% available at worst (web), 2 of 10 requests failed", 1],
  [{ stuck: true }, "stuck", 1],
  [{ untested: true }, "not tested", 0],
  [{ requests: 0, lostData: true }, "100% available, data lost", 0],
])("the result %j reads %j, and exits with %i under --min=90", async (result, summary, code) => {
  reporting({ title: "Rollout" }, result)
  expect(await run("--min=90")).toBe(code)
  expect(printed.split("\n")).toContain(`Drain: ${summary}`)
})

test("the verdict and the results come first, and each assumption is printed once", async () => {
  await run()
  expect(printed.split("\n\n").slice(0, 5)).toEqual([
    "Started.",
    "Drain: 100% available, 0 of 10 requests failed",
    "Tested web on 1 seed.",
    "Paths.",
    "Assumed:\n  Skipped.\n  Shared.\n  At the start.",
  ])
})

test("the verdict names the disruptions that miss --min", async () => {
  reporting({ name: "rollout" }, { worstAvailability: 80 })
  await run("--min=90")
  expect(printed.split("\n")[0]).toBe("Failed: availability is below --min 90 in drain.")
})

test("the JSON has the start, also if no disruption could be run", async () => {
  await run("--json")
  expect(JSON.parse(printed)).toMatchObject({ start: { a: 1 }, assumptions: ["Skipped.", "Shared."] })
  printed = ""
  vi.mocked(testManifest).mockReturnValue(notRun("nothing", "No Service."))
  await run("--json")
  expect(JSON.parse(printed)).toEqual({ start: { a: 1 }, error: "No Service." })
})

test.each([
  ["fault", [1, 1]],
  ["stopped", [0, 1]],
] as const)(
  "after a start that is a %s, it measures nothing, and exits with %j without and with --min",
  async (outcome, codes) => {
    vi.mocked(testStartOf).mockReturnValue({ ...start, outcome })
    expect([await run(), await run("--min=1")]).toEqual(codes)
    expect(testManifest).not.toHaveBeenCalled()
  },
)

test.each([
  ["nothing", [0, 0]],
  ["stopped", [0, 1]],
] as const)("if no disruption runs (%s), it exits with %j without and with --min", async (reason, codes) => {
  vi.mocked(testManifest).mockReturnValue(notRun(reason, "Why."))
  expect([await run(), await run("--min=1")]).toEqual(codes)
})

test("a text that either part refuses is an error, with exit code 2", async () => {
  vi.mocked(testManifest).mockReturnValue(notRun("refused", "Too many Pods."))
  await expect(run()).rejects.toMatchObject({ message: "Too many Pods.", exitCode: 2 })
  vi.mocked(testManifest).mockClear()
  vi.mocked(testStartOf).mockReturnValue({ ...start, outcome: "refused", verdict: "Too long." })
  await expect(run()).rejects.toMatchObject({ message: "Too long.", exitCode: 2 })
  expect(testManifest).not.toHaveBeenCalled()
})

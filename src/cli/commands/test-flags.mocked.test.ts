// What `orrery test` asks of the manifest test, and how it prints a given report.
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { refusal, success } from "../../core/base/result.ts"
import type { DisruptionResult } from "../../teaching/resilience/report.ts"
import { testManifest } from "../../teaching/resilience/test-manifest.ts"
import { testStartOf } from "../start-report.ts"
import { testCommand } from "./test.ts"

vi.mock("../../teaching/resilience/test-manifest.ts", () => ({ testManifest: vi.fn() }))
vi.mock("../start-report.ts", () => ({ testStartOf: vi.fn() }))
vi.mock("../application-files.ts", () => ({
  readApplication: async (name: string) => ({ manifests: [{ name, text: `# ${name}` }], skipped: ["Skipped."] }),
}))

const start = { paragraphs: [["Started."]], assumptions: ["Shared.", "At the start."], json: { a: 1 }, problems: [] }
let printed = ""

function reporting(...results: readonly Partial<DisruptionResult>[]): void {
  const passed = { title: "Drain", requests: 10, failed: 0, worstAvailability: 100, losses: [], problems: [] }
  const disruptions = results.map((each) => ({ ...passed, worstService: "web", ...each }) as DisruptionResult)
  const lists = { services: ["web"], entrances: [], watched: [], assumptions: ["Shared."], limits: [] }
  vi.mocked(testManifest).mockReturnValue(success({ seeds: 1, ...lists, disruptions }))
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

test("by default it tries three seeds and every disruption, and hides Secrets", async () => {
  expect(await run("b.yaml")).toBe(0)
  expect(vi.mocked(testManifest).mock.calls).toEqual([["# a.yaml\n---\n# b.yaml", { seeds: 3 }]])
})

test("its flags choose the seeds and the disruptions, and keep Secrets", async () => {
  await run("--seeds=2", "--only=drain", "--only=rollout", "--keep-secrets")
  expect(testManifest).toHaveBeenCalledWith("# a.yaml", { seeds: 2, only: ["drain", "rollout"], keepsSecrets: true })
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

test("each assumption is printed once, between the start and the disruptions", async () => {
  await run()
  expect(printed.split("\n\n").slice(0, 3)).toEqual([
    "Started.",
    "Assumed:\n  Skipped.\n  Shared.\n  At the start.",
    "Tested web on 1 seed.",
  ])
})

test("the JSON has the start, also if no disruption could be run", async () => {
  await run("--json")
  expect(JSON.parse(printed)).toMatchObject({ start: { a: 1 }, assumptions: ["Skipped.", "Shared."] })
  printed = ""
  vi.mocked(testManifest).mockReturnValue(refusal("No Service."))
  await expect(run("--json")).rejects.toThrow("no disruption was run.\nNo Service.")
  expect(JSON.parse(printed)).toEqual({ start: { a: 1 }, error: "No Service." })
})

test("an invalid manifest is not disrupted", async () => {
  vi.mocked(testStartOf).mockReturnValue({ ...start, problems: ["a.yaml:1: invalid"] })
  await expect(run()).rejects.toThrow("no disruption was run.\na.yaml:1: invalid")
  expect(testManifest).not.toHaveBeenCalled()
  expect(printed).toBe("Started.\n\nAssumed:\n  Skipped.\n  Shared.\n  At the start.\n")
})

import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, beforeEach, expect, it, vi } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { engineId } from "../../world/cluster/cluster.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { actorId, type HostId } from "../../core/sim/types.ts"
import { whyCommand } from "./why.ts"

const folder = mkdtempSync(join(tmpdir(), "why-"))
afterAll(() => rmSync(folder, { recursive: true }))

const output = vi.spyOn(console, "log").mockImplementation(() => {})
const errors = vi.spyOn(console, "error").mockImplementation(() => {})
beforeEach(() => {
  output.mockClear()
  errors.mockClear()
})

const crash = { at: seconds(30), number: 1, to: actorId(2 as HostId, 0), body: { type: "host/crash" } } as const
const recording: Recording = {
  version: 1,
  engine: engineId,
  seed: 3,
  epochMicros: 1_767_268_800_000_000,
  topology: { nodes: 1 },
  inputs: [crash],
}
const file = join(folder, "saved.json")
writeFileSync(file, JSON.stringify({ recording, now: seconds(100) }))

it("traces a condition back to the learner's action, with times of day @medium", async () => {
  expect(await whyCommand.run([file, "nodes/node-1", "--condition", "Ready"])).toBe(0)
  const [text] = output.mock.calls[0] as [string]
  expect(text).toMatch(
    /^Cause\n {2}The machine node-1 is off.*\nWhat caused this condition\?\n {2}12:01:\d\d\.\d{3} {2}The Ready condition of node-1 is Unknown/,
  )
  expect(text).toMatch(/\n {2}12:00:30\.000 {2}You crashed the machine node-1\./)
})

it("prints an object's path before its causes @medium", async () => {
  const output = vi.spyOn(console, "log").mockImplementation(() => undefined)
  expect(await whyCommand.run([file, "nodes/node-1"])).toBe(0)
  expect(output.mock.calls[0]?.[0]).toMatch(/^The machine node-1 is off.*\n {2}Node node-1: ✗ Machine {2}· Runtime/)
})

it.each([["12:00:25"], ["+25s"]])(
  "explains the state at an earlier time, before the fault (--at %s) @medium",
  async (at) => {
    expect(await whyCommand.run([file, "nodes/node-1", "--condition=Ready", `--at=${at}`])).toBe(0)
    expect(output.mock.calls[0]?.[0]).toMatch(/Ready condition of node-1 is True/)
  },
)

it.each([
  [[file], 2, /give a link or file and a subject/],
  [[file, "nodes/node-1", "--at", "+200s"], 2, /within the recording/],
  [[file, "nodes/node-1", "--because"], 2, /does not know --because/],
  [[`${file}x`, "nodes/node-1"], 2, /no such file/],
  [[file, "nodes/nobody"], 1, /no history found for nodes\/nobody/],
])("reports a readable error for %j", async (args, code, message) => {
  expect(await whyCommand.run(args)).toBe(code)
  expect(errors.mock.calls[0]?.[0]).toMatch(message)
})

import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, beforeEach, expect, it, vi } from "vitest"
import { encodeLink } from "../../worker/history/link.ts"
import { engineId, replay } from "../../world/cluster/cluster.ts"
import { actorId, type HostId } from "../../core/sim/types.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { micros, seconds } from "../../core/base/time.ts"
import { replayCommand } from "./replay.ts"

const folder = mkdtempSync(join(tmpdir(), "replay-"))
afterAll(() => rmSync(folder, { recursive: true }))

const output = vi.spyOn(console, "log").mockImplementation(() => {})
const errors = vi.spyOn(console, "error").mockImplementation(() => {})
beforeEach(() => {
  output.mockClear()
  errors.mockClear()
})

const crash = { at: seconds(3), number: 1, to: actorId(2 as HostId, 0), body: { type: "host/crash" } } as const
const recording: Recording = {
  version: 1,
  engine: engineId,
  seed: 3,
  epochMicros: 0,
  topology: { nodes: 1, profile: 1 },
  inputs: [crash],
}
const now = seconds(6)

async function replayed(saved: unknown): Promise<number> {
  const file = join(folder, "class #2.json")
  writeFileSync(file, typeof saved === "string" ? saved : JSON.stringify(saved))
  return replayCommand.run([file])
}

it("reports whether a recording replays to its saved hash @medium", async () => {
  const world = replay(recording, now)
  const hash = "error" in world ? world.error : world.hash()
  expect(await replayed({ recording, now, hash })).toBe(0)
  expect(output).toHaveBeenLastCalledWith(`${hash}  the same history`)
  expect(await replayed({ recording: { ...recording, inputs: [] }, now, hash })).toBe(1)
  expect(output).toHaveBeenLastCalledWith(expect.stringContaining(`another history: recorded was ${hash}`))
})

it("accepts a link instead of a file, and reports when another engine gives the same history @medium", async () => {
  const world = replay(recording, now)
  const hash = "error" in world ? world.error : world.hash()
  const branch = { id: 1, name: "main", forkedAt: micros(0), shared: 0, inputs: recording.inputs, end: now }
  const link = async (engine: string): Promise<string> => {
    const encoded = await encodeLink({
      saved: { ...recording, engine, branches: [branch], branch: 1, now, hash },
      view: {},
    })
    return `https://example.org/orrery/#${encoded.ok ? encoded.value : encoded.error}`
  }
  expect(await replayCommand.run([await link(engineId)])).toBe(0)
  expect(output).toHaveBeenCalledExactlyOnceWith(`${hash}  the same history`)
  expect(await replayCommand.run([await link("another")])).toBe(0)
  expect(output.mock.calls.slice(1)).toEqual([
    [`recorded by engine another; this is ${engineId}`],
    [`${hash}  the same history`],
  ])
  expect(await replayCommand.run(["https://example.org/#orrery1.AAAA"])).toBe(2)
  expect(errors).toHaveBeenLastCalledWith("orrery replay: the link: the link is damaged or incomplete")
})

it("compares outcomes instead of hashes for a recording from another engine @medium", async () => {
  const body = { type: "terminal/line", run: "1", line: "kubectl delete pod gone; true" }
  const inputs = [{ at: seconds(4), number: 1, to: "laptop/terminal", body }]
  const saved = { recording: { ...recording, version: 2, engine: "another", inputs }, now, hash: "0".repeat(16) }
  expect(await replayed({ ...saved, outcomes: { actions: { 1: "exit code 0 with errors" }, state: {} } })).toBe(0)
  expect(await replayed({ ...saved, outcomes: { actions: { 1: "exit code 0" }, state: {} } })).toBe(1)
  expect(output).toHaveBeenCalledWith(`Action 1 (${body.line}): recorded exit code 0, now exit code 0 with errors`)
})

it.each([
  ["no JSON", "{", "is not JSON"],
  ["no recording", {}, "is not a recording"],
  ["another version", { recording: { version: 3 } }, "recording.version: is 3; this release reads versions 1 and 2"],
  ["an invalid topology", { recording: { ...recording, topology: { nodes: -1 } }, now }, "topology.nodes"],
  [
    "an input for an unknown host",
    { recording: { ...recording, inputs: [{ ...crash, to: actorId(99 as HostId, 0) }] }, now },
    "recording.inputs[0].to: is not a valid target for host/crash",
  ],
  [
    "an input at another address",
    { recording: { ...recording, inputs: [{ ...crash, to: 0 }] }, now },
    "recording.inputs[0].to: is not a valid target for host/crash",
  ],
])("rejects %s", async (_, saved, problem) => {
  expect(await replayed(saved)).toBe(2)
  expect(errors).toHaveBeenLastCalledWith(expect.stringContaining(problem))
})

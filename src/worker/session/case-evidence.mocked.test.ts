import { expect, test, vi } from "vitest"
import { caseEvidence } from "./case-evidence.ts"

vi.mock("../../world/cluster/try-commands.ts", () => ({
  tryCommands: (_kernel: unknown, _topology: unknown, [command]: readonly { line: string }[]) => [
    { exit: command?.line.includes("down") ? 7 : 0 },
  ],
}))
vi.mock("./panels/tried-track.ts", () => ({
  triedTrack: ({ line }: { line: string }, succeeds: boolean) =>
    line.startsWith("curl") ? { label: "GET", succeeds } : undefined,
}))
vi.mock("./visible-cluster.ts", () => ({ visibleCluster: () => ({}) }))
vi.mock("../paths/paths.on-demand.ts", () => ({ objectPath: (key: string) => ({ key }) }))

const runner = {
  evidence: (transcript: readonly string[]) => ({ transcript }),
  proposal: (before: readonly string[]) => ({ before }),
}
const commands = ["curl up # From outside", "ls", "curl down"]
const evidenceOf = (shows?: string) =>
  caseEvidence(runner as never, {} as never, {
    commands,
    review: shows === undefined ? undefined : { step: "change", commandsBefore: ["pwd"], shows },
  })
const proposal = { before: ["pwd"] }

test("only a review has a proposal, and an object's path if it names one", () => {
  expect(evidenceOf()).toEqual({ transcript: commands })
  expect(evidenceOf("scene")).toEqual({ transcript: commands, proposal })
  expect(evidenceOf("nodes/a")).toEqual({ transcript: commands, proposal, path: { key: "nodes/a" } })
})

test("a command that sends a request becomes a track, with its comment as the label", () => {
  const tracks = [
    { id: commands[0], label: "From outside", succeeds: true },
    { id: commands[2], label: "GET", succeeds: false },
  ]
  expect(evidenceOf("requests")).toEqual({ transcript: ["ls"], proposal, path: { tracks } })
})

import { expect, it } from "vitest"
import type { CommandContext } from "./contract.ts"
import { commonCommands } from "./index.ts"

const run = (name: string, args: readonly string[], input = ""): unknown =>
  commonCommands[name]?.(args, { input, dialect: "sh" } as CommandContext)

it("printf pads to a width, and reuses its format", () => {
  expect(run("printf", ["%-3s|%03d\\n", "a", "7", "b", "8"])).toEqual({
    type: "done",
    code: 0,
    output: "a  |007\nb  |008\n",
    errors: "",
  })
})

it.each([
  [["+%s"], "1767268800"],
  [["-u"], "Thu Jan  1 12:00:00 UTC 2026"],
  [["-I"], "2026-01-01"],
  [["-u", "-Iseconds"], "2026-01-01T12:00:00+00:00"],
  [["-R"], "Thu, 01 Jan 2026 12:00:00 +0000"],
])("date %j prints the time", (args, expected) => {
  expect(
    commonCommands["date"]?.(args, { now: 1_767_268_800_000_000, time: "2026-01-01T12:00:00Z" } as CommandContext),
  ).toMatchObject({ code: 0, output: `${expected}\n` })
})

it("date rejects a form that is not simulated", () => {
  expect(run("date", ["-d", "next friday"])).toMatchObject({
    code: 1,
    output: "",
    errors: "date: invalid date 'next friday', or its form is not simulated\n",
  })
})

it.each([
  ["printf", ["%999999999d", "1"], ""],
  ["printf", ["%99999d", ...Array.from({ length: 10_000 }, String)], ""],
  ["sed", [`i ${"x".repeat(9_000)}`], "\n".repeat(100_000)],
])("%s fails rather than producing unbounded output", (name, args, input) => {
  expect(run(name, args, input)).toMatchObject({ code: 1 })
})

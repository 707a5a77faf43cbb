// @long
// Each folder of inputs/test holds an `orrery test` command, its files, and patterns for its output and exit code.
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { testCommand } from "../../src/cli/commands/test.ts"
import { run } from "../compat/cli-output.ts"

const inputs = join(import.meta.dirname, "../inputs/test")

test.each(readdirSync(inputs))("%s", async (name) => {
  const read = (file: string): string => readFileSync(join(inputs, name, file), "utf8")
  const [, , path = "", ...flags] = read("command").trim().split(" ")
  const { output, code } = await run(testCommand, join(inputs, name, path), ...flags)
  const patterns = [...read("expected.txt").matchAll(/^expect (.*)/gm)].map(([, pattern = ""]) => pattern)
  expect(patterns).not.toEqual([])
  for (const pattern of patterns) expect(`${output}\n[exit ${code}]`).toMatch(new RegExp(pattern, "m"))
})

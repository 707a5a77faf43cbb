// Each folder of inputs/test holds an `orrery test` command, its files, and patterns for its output and exit code.
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { testCommand } from "../../src/cli/commands/test.ts"
import { decodeLink } from "../../src/worker/history/link.ts"
import { run } from "../compat/cli-output.ts"

const inputs = join(import.meta.dirname, "../inputs/test")

/** The others run disruptions for minutes. */
const short = ["healthy-job", "port-in-secret", "repeated-password", "star-password", "wrong-port"]

for (const name of readdirSync(inputs))
  test(`${name} ${short.includes(name) ? "@slow" : "@long"}`, async () => {
    const read = (file: string): string => readFileSync(join(inputs, name, file), "utf8")
    const [, , path = "", ...flags] = read("command").trim().split(" ")
    const { output, code } = await run(testCommand, join(inputs, name, path), ...flags)
    const links = await Promise.all(output.match(/#orrery2\.[\w-]+/g)?.map(decodeLink) ?? [])
    expect(links.length > 0).toBe(flags.includes("--links"))
    const text = `${output}\n${JSON.stringify(links)}\n[exit ${code}]`
    const patterns = [...read("expected.txt").matchAll(/^(expect|reject) (.*)/gm)]
    expect(patterns).not.toEqual([])
    for (const [, verb, pattern = ""] of patterns)
      (verb === "expect" ? expect(text) : expect(text).not).toMatch(new RegExp(pattern, "m"))
  })

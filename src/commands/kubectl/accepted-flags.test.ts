import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { acceptedFlagsOf, flagsNotSimulatedOf } from "./accepted-flags.ts"
import { commands } from "./commands/index.ts"

/** The output of the reference's `kubectl-flags` (e2e/reference). */
const lines = readFileSync(new URL("real-flags.txt", import.meta.url), "utf8").split("\n")

const realFlagsOf = (command: string): readonly string[] =>
  lines
    .find((line) => line.startsWith(`${command}:`))
    ?.split(": ")[1]
    ?.split(" ") ?? []

/** kubectl adds the flags for logging when it starts. */
const common = [...realFlagsOf("kubectl"), "log-flush-frequency", "v/v", "vmodule"]

const differences: Readonly<Record<string, readonly string[]>> = {
  // The real flag exists only with KUBECTL_APPLYSET=true.
  apply: ["applyset"],
  // The real command declares --server again, without its short form.
  "config set-cluster": ["server"],
}

test.each(commands)("kubectl $name knows the flags of the real command, and no others", (command) => {
  const known = acceptedFlagsOf(command).map(({ name, short }) => (short ? `${name}/${short}` : name))
  const real = [...realFlagsOf(`kubectl ${command.name}`), ...common]
  const differing = [...known, ...real].filter((flag) => known.includes(flag) !== real.includes(flag))
  const advice = "Declare exactly the flags in real-flags.txt. List those that are not simulated in accepted-flags.ts"
  expect(differing, advice).toEqual(differences[command.name] ?? [])
})

test("no flag that a command declares is also listed as not simulated", () => {
  const both = commands.flatMap((command) =>
    flagsNotSimulatedOf(command)
      .filter(({ name }) => command.flags.some((flag) => flag.name === name))
      .map(({ name }) => `kubectl ${command.name} --${name}`),
  )
  expect(both, "Remove these from notSimulatedByCommand in accepted-flags.ts").toEqual([])
})

import { expect, it } from "vitest"
import { LaptopScript } from "../../dev/testing/laptop-script.ts"

const laptop = new LaptopScript()

function typeDuring(line: string, ...lines: readonly string[]): string {
  const run = laptop.enter(line, { shell: "1" })
  laptop.run(0.1)
  for (const each of lines) laptop.type(run, each)
  laptop.run(2)
  return run
}

it("returns the typed lines that a command did not read", () => {
  expect(laptop.unread(typeDuring("sleep 1", "ls\n", "pwd\n"))).toBe("ls\npwd\n")
  expect(laptop.unread(typeDuring("read name; sleep 1", "Ada\n", "pwd\n"))).toBe("pwd\n")
})

it("discards them on Ctrl-C", () => {
  const run = typeDuring("sleep 60", "ls\n")
  laptop.interrupt(run)
  laptop.run(1)
  expect(laptop.output(run)).toContain("exit 130")
  expect(laptop.unread(run)).toBeUndefined()
})

it("does not return input that was supplied with the command", () => {
  const run = laptop.enter("true", { shell: "1", stdin: "kind: Pod\n" })
  laptop.run(1)
  expect(laptop.output(run)).toContain("exit 0")
  expect(laptop.unread(run)).toBeUndefined()
})

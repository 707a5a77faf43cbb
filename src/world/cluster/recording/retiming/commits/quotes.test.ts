import { expect, test } from "vitest"
import { quotesOn } from "./quotes.ts"

function quotesIn(line: string, more: object = {}): readonly string[] {
  const inputs = [{ number: 1, body: { type: "terminal/line", line } }]
  const saved = { topology: { repositories: [] }, branch: 1, branches: [{ id: 1, inputs }], ...more }
  return quotesOn(saved as never, 1).map(({ prefix, isLikely }) => (isLikely ? prefix : `${prefix}?`))
}

test.each([
  ["git revert 1A2B", ["1a2b"]],
  ["git show 1234 1234567", ["1234567", "1234?"]],
  ["targetRevision: 1a2b3", ["1a2b3"]],
  ["echo 8080 face", []],
  ["echo 1a2b 1234567", ["1a2b?", "1234567?"]],
  ["docker pull web:1a2b3c4 web:1a2b3c4d web:1a2b3c4d5", ["1a2b3c4", "1a2b3c4d", "1a2b3c4d5?"]],
  [`git show ${"1a".repeat(20)} ${"1a".repeat(32)}`, ["1a".repeat(20)]],
])("%s quotes %j", (line, quotes) => expect(quotesIn(line)).toEqual(quotes))

test("an id that Git has refused is probably mistyped", () => {
  expect(quotesIn("git show 1a2b", { outcomes: { actions: { 1: "exit code 128" } } })).toEqual(["1a2b?"])
})

test("without repositories, only a recording that uses Git has quotes", () => {
  expect(quotesIn("echo 1a2b3c4", { topology: {} })).toEqual([])
  expect(quotesIn("git show 1a2b3c4", { topology: {} })).toEqual(["1a2b3c4"])
})

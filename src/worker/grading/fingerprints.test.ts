import { expect, test } from "vitest"
import { fingerprintsOf } from "./fingerprints.ts"
import { scenarioHash } from "./result.ts"

type Action = readonly [at: number, type?: string, line?: string]

/** The fingerprints of a run with a command at about one second, and then these actions. */
function fingerprintsWith(...actions: readonly Action[]): readonly string[] {
  const all: readonly Action[] = [[0, "play/start"], [1_000_500], ...actions]
  const inputs = all.map(([at, type = "terminal/line", line = "ls"]) => ({ at, body: { type, line } }))
  return fingerprintsOf("", { branches: [{ id: 1, shared: 0, inputs }] } as never)
}

test.each<[Action, number]>([
  [[1_250_500], 1],
  [[1_250_499], 0],
  [[2_000_100], 1],
  [[2_100_099], 0],
  [[2_000_100, "play/start"], 0],
  [[2_000_100, "play/update"], 0],
  [[2_000_100, "play/mark"], 0],
])("only two actions that a person timed make a fingerprint: %j gives %d", (action, count) => {
  expect(fingerprintsWith(action)).toHaveLength(count)
})

test("a continued copy shares the fingerprint, and other times or commands do not", () => {
  const original = fingerprintsWith([2_000_500])
  expect(fingerprintsWith([2_000_500], [3_000_500])).toEqual(original)
  expect(fingerprintsWith([2_000_501])).not.toEqual(original)
  expect(fingerprintsWith([2_000_500, "terminal/line", "pwd"])).not.toEqual(original)
})

test("a scenario's hash covers its cluster, but neither line endings nor the order of fields", () => {
  const hash = scenarioHash({ nodes: 1 }, { a: "x\ny\n", b: 1 })
  expect(scenarioHash({ nodes: 1 }, { b: 1, a: "x\r\ny\r\n" })).toBe(hash)
  expect(scenarioHash({ nodes: 2 }, { a: "x\ny\n", b: 1 })).not.toBe(hash)
})

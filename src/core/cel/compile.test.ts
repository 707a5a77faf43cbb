import type { Json } from "../base/json.ts"
import * as fc from "fast-check"
import { describe, expect, it, test } from "vitest"
import { compile, type Vocabulary } from "./compile.ts"
import { NoValue } from "./values.ts"
import { ExpressionError } from "./syntax.ts"
import { listOf, type RecordType } from "./types.ts"

const pod: RecordType = {
  name: "pod",
  fields: { name: "string", ready: "bool", node: "string", restarts: "int", object: "dyn" },
}
const pods: readonly Json[] = [
  {
    name: "a",
    ready: true,
    node: "node-1",
    restarts: 0,
    object: { status: { hostIP: "10.0.0.1" }, spec: { replicas: 6 } },
  },
  { name: "b", ready: false, node: "node-2", restarts: 3, object: {} },
]

const vocabulary: Vocabulary<readonly Json[]> = {
  variables: { victim: "string", elapsed: "duration", share: "double" },
  functions: {
    pods: { takes: ["string"], optional: 1, gives: listOf(pod), run: (all) => all },
    get: {
      takes: ["string"],
      gives: "dyn",
      run: (all, name) =>
        (all as readonly { readonly name: string; readonly object: Json }[]).find((each) => each.name === name)
          ?.object ?? new NoValue("there is none"),
    },
  },
}
const variables: Readonly<Record<string, Json>> = { victim: "node-2", elapsed: 95_000_000, share: 0.5 }

function run(text: string): Json | string {
  const expression = compile(text, vocabulary)
  if (expression instanceof ExpressionError) return `${expression.at}: ${expression.message}`
  const result = expression.run(pods, (name) => variables[name])
  return "value" in result ? result.value : `no value: ${result.error}`
}

test.each<[string, Json]>([
  ["pods('app=shop').filter(p, p.ready && p.node != victim).size() >= 1", true],
  ["pods().map(p, p.restarts).sum() * 2", 6],
  ["sets.contains(pods().map(p, p.name), ['a']) && !sets.intersects([1], [2]) && victim.contains('node')", true],
  ["pods().map(p, p.ready, p.name)", ["a"]],
  ["pods().exists(p, pods().all(q, p.restarts >= q.restarts))", true],
  ["pods().exists_one(p, p.ready)", true],
  ["get('a').spec.replicas == 6", true],
  ["has(get('b').status.hostIP) || has(get('a').status.hostIP)", true],
  ["get('b').status.hostIP == '' || true", true],
  ["elapsed > duration('1m30s') ? 'late' : 'early'", "late"],
  ["1 + 1.5", 2.5],
  ["(share > 0 ? 1 : share) / 2", 0.5],
  ["[1, share].max() / 2", 0.5],
  ["[elapsed].filter(d, false).sum().getSeconds()", 0],
  ["[1, 2.5].sum() % 2", 1.5],
  ["victim != null && startsWith(victim, 'node')", true],
  ["[elapsed].filter(d, false).sum() < elapsed && -elapsed < elapsed", true],
  ["victim.matches('^node-[0-9]$')", true],
  ["get('b').?spec.replicas.orValue(1)", 1],
  ["7 / 2 + 7 % 2", 4],
  ["7.0 / 2 - -1", 4.5],
  ["1 + 2 * 3 == 7 && !(2 >= 3)", true],
  ["victim in ['node-1', 'node-2'] && 'x' in {'x': 1}", true],
  ["[1, 2] + [3]", [1, 2, 3]],
  ["'it\\'s ' + r'\\n' + victim", "it's \\nnode-2"],
  ["string(elapsed) + ', ' + string(duration('2m')) + ', ' + string([1, 2])", "1m35s, 2m, 1, 2"],
  ["int('12') + size('ab')", 14],
])("evaluates %s", (text, value) => {
  expect(run(text)).toEqual(value)
})

test.each([
  ["pods().exists(p, p.redy)", "19: undefined field 'redy'; pod has name, ready, node, restarts, object"],
  ["podz('a')", "0: undeclared reference to 'podz'"],
  ["victm == 'a'", "0: undeclared reference to 'victm'"],
  ["pods(1)", "0: found no matching overload for 'pods' applied to '(int)'"],
  ["victim > 2", "7: found no matching overload for '_>_' applied to '(string, int)'"],
  ["victim && true", "0: expected type 'bool' but found 'string'"],
  ["1 +", "3: the end is not expected here"],
  ["(1", "2: ) is missing before the end"],
  ["1 # 2", "2: # is not expected here"],
  ["get('a').nope()", "9: undeclared reference to 'nope'"],
])("reports an error and its position for %s", (text, message) => {
  expect(run(text)).toBe(message)
})

describe("an expression", () => {
  it("reports why its evaluation failed", () => {
    expect(run("get('b').status.phase == 'Running'")).toBe("no value: no such key: status")
    expect(run("pods()[7].name")).toBe("no value: index out of bounds: 7")
    expect(run("1 / 0")).toBe("no value: division by zero")
  })

  it("fails when it exceeds the step budget @medium", () => {
    const grows = `['x']${".map(a, a + a + a + a)".repeat(30)}`
    const loops = `[1,2,3,4,5,6,7,8,9].all(a, ${"[1,2,3,4,5,6,7,8,9].all(a, ".repeat(12)}true${")".repeat(13)}`
    for (const text of [grows, loops]) expect(run(text)).toBe("no value: it takes too many steps")
  })

  it("is rejected if it is too long or too deeply nested", () => {
    expect(run("(".repeat(500))).toMatch(/nested at most/)
    expect(run("!".repeat(500))).toMatch(/nested at most/)
    expect(run("1+".repeat(5_000))).toMatch(/characters/)
    expect(run(`${"1+".repeat(900)}1`)).toMatch(/parts/)
  })

  it("never throws on arbitrary input", async () => {
    const words = fc.constantFrom(
      "pods()",
      "victim",
      "elapsed",
      ".",
      "(",
      ")",
      "[",
      "]",
      "all",
      "p",
      ",",
      "1",
      "'a'",
      "+",
      "-",
      "/",
      "in",
      "?",
      ":",
      "{",
      "}",
      "&&",
      "!",
      "size",
      "null",
      "__proto__",
      "constructor",
    )
    await fc.assert(
      fc.property(fc.array(words, { maxLength: 15 }), (parts) => void run(parts.join(" "))),
      { numRuns: 2_000 },
    )
  })
})

test.each([
  ["share > 0.6 && victim.contains('node')", "0.5 > 0.6"],
  ["share > 0.4 && victim.contains('node')", "0.5 > 0.4"],
  ["share > 0.4 && victim.contains('zone')", ""],
])("the evidence for %s is %j", (text, evidence) => {
  const expression = compile(text, vocabulary)
  if (expression instanceof ExpressionError) throw expression
  expect(expression.evidence(pods, (name) => variables[name])).toBe(evidence)
})

test("startsWith is not charged for the length of its receiver", () => {
  const onLongText = (text: string) => {
    const expression = compile(text, vocabulary)
    if (expression instanceof ExpressionError) throw expression
    return expression.run(pods, () => "a".repeat(2_000_000))
  }
  expect(onLongText("victim.startsWith('aa')")).toEqual({ value: true })
  expect(onLongText("victim.contains('b')")).toEqual({ error: "it takes too many steps" })
})

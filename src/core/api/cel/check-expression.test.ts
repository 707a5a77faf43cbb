import { expect, test } from "vitest"
import { checkExpression } from "./check-expression.ts"

const self = {
  schema: {
    type: "object",
    properties: {
      replicas: { type: "integer" },
      name: { type: "string" },
      ports: { type: "array", items: { type: "object", properties: { port: { type: "integer" } } } },
    },
  },
}
const typeOrError = (text: string): string => {
  const found = checkExpression(text, { self })
  return "error" in found ? found.error : found.type
}

test("valid expressions yield their type, and invalid ones a real server's error", () => {
  expect(typeOrError("self.replicas < 5 && self.name.startsWith('a')")).toBe("bool")
  expect(typeOrError("self.ports.all(each, each.port > 0)")).toBe("bool")
  expect(typeOrError("self.name == 1")).toBe(
    "ERROR: <input>:1:11: found no matching overload for '_==_' applied to '(string, int)'\n | self.name == 1\n | ..........^",
  )
  expect(typeOrError("self.replica > 1")).toBe(
    "ERROR: <input>:1:5: undefined field 'replica'\n | self.replica > 1\n | ....^",
  )
  expect(typeOrError("true &&\nother")).toBe(
    "ERROR: <input>:2:1: undeclared reference to 'other' (in container '')\n | other\n | ^",
  )
  expect(typeOrError("self.name && self.replicas")).toMatch(
    /^ERROR: <input>:1:5: expected type 'bool' but found 'string'\n[^]*\nERROR: <input>:1:18: expected type 'bool' but found 'int'\n/,
  )
  expect(typeOrError("self.ports.exists(each, each.port == 'a')")).toContain("'_==_' applied to '(int, string)'")
  expect(typeOrError("self.name.matches('(')")).toContain("1:19: invalid matches argument")
  expect(typeOrError("self.name = 'a'")).toContain("token recognition error at: '= '")
  expect(typeOrError("self.replicas in [1, 2")).toContain("Syntax error: missing ']' at '<EOF>'")
})

test("doubled dots and missing operands are syntax errors", () => {
  expect(typeOrError("... [] bad expression")).toContain("1:2: Syntax error: no viable alternative at input '..'")
  expect(typeOrError("true && && false")).toContain("1:9: Syntax error: extraneous input '&&' expecting")
  expect(typeOrError("(1 <= )")).toContain("1:7: Syntax error: mismatched input ')' expecting")
})

test("expressions with no detectable error pass", () => {
  for (const text of [
    "Object{spec: Object.spec{replicas: 1}}",
    "self.?name.orValue('a') == 'a'",
    "b'a' == b'b'",
    "self.`a-b` >= 1 && self.name != '.. && &&'",
    "self.ports[0].port > 1.5",
  ])
    expect(typeOrError(text)).not.toContain("ERROR")
})

test("the API, unlike lessons, does not mix ints and doubles", () => {
  expect(checkExpression("1 + 1.5", {})).toEqual({ error: expect.stringContaining("'_+_' applied to '(int, double)'") })
})

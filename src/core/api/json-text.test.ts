import * as fc from "fast-check"
import { expect, test } from "vitest"
import { readJson } from "./json-text.ts"

test("invalid JSON is reported with Go's messages", () => {
  const problems = [
    "",
    "k8s",
    "xx",
    "{",
    '{"a"',
    '{"a":1',
    '{"a":1,}',
    "{a:1}",
    '{"a" 1}',
    '{"a":1 "b"}',
    "[1,]",
    "[1 2]",
    "{} {}",
    "tru",
    "trux",
    "-",
    "1.",
    "1e",
    '"\\x"',
    '"\\u12g"',
    '"a\nb"',
    "'a'",
    "nul",
  ].map((text) => {
    const read = readJson(text)
    return "problem" in read ? read.problem : "is JSON"
  })
  const end = "unexpected end of JSON input"
  expect(problems).toEqual([
    end,
    "invalid character 'k' looking for beginning of value",
    "invalid character 'x' looking for beginning of value",
    end,
    end,
    end,
    "invalid character '}' looking for beginning of object key string",
    "invalid character 'a' looking for beginning of object key string",
    "invalid character '1' after object key",
    "invalid character '\"' after object key:value pair",
    "invalid character ']' looking for beginning of value",
    "invalid character '2' after array element",
    "invalid character '{' after top-level value",
    end,
    "invalid character 'x' in literal true (expecting 'e')",
    end,
    end,
    end,
    "invalid character 'x' in string escape code",
    "invalid character 'g' in \\u hexadecimal character escape",
    "invalid character '\\n' in string literal",
    "invalid character '\\'' looking for beginning of value",
    end,
  ])
})

test("a duplicate field is reported once by its path, and the last value wins", () => {
  expect(readJson('{"a":1,"a":2,"a":3,"b":[{"c":":","c":{"d":1,"d":2}}]}')).toEqual({
    value: { a: 3, b: [{ c: { d: 2 } }] },
    duplicates: ["a", "b[0].c", "b[0].c.d"],
  })
})

test("excessive nesting is rejected @medium", () => {
  expect(readJson("[".repeat(1_000_000) + "]".repeat(1_000_000))).toEqual({ problem: "exceeded max depth" })
})

test("any valid JSON parses to the same value, without duplicates", async () => {
  await fc.assert(
    fc.property(fc.json(), (text) => {
      expect(readJson(text)).toEqual({ value: JSON.parse(text) as unknown, duplicates: [] })
    }),
  )
})

test("any invalid JSON gets an error message", async () => {
  await fc.assert(
    fc.property(fc.json(), fc.nat(), (text, cut) => {
      const piece = text.slice(0, cut % Math.max(1, text.length))
      const read = readJson(piece)
      if ("problem" in read) expect(read.problem).toMatch(/^(unexpected end of JSON input|invalid character)/)
      else expect(JSON.stringify(read.value)).toBe(JSON.stringify(JSON.parse(piece)))
    }),
  )
})

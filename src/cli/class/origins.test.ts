import { hostname } from "node:os"
import { expect, test } from "vitest"
import { isOwnHost, isOwnOrigin, refusalExplainer } from "./origins.ts"

const known = { host: "Lab-PC", url: new URL("https://proxy.example/class/") }

test.each([
  ["localhost:8000", true],
  ["192.0.2.1", true],
  ["[::1]:8000", true],
  ["lab-pc:8000", true],
  ["LAB-PC", true],
  ["proxy.example", true],
  ["localhost.example", false],
  ["a b", false],
  [undefined, false],
])("the Host header %s names this server: %s", (host, expected) => {
  expect(isOwnHost({ host }, known)).toBe(expected)
})

test("the machine's name is known, with and without .local", () => {
  for (const host of [hostname(), `${hostname()}.local`]) expect(isOwnHost({ host }, known)).toBe(true)
})

test.each([
  ["http://lab-pc:8000", true],
  ["https://proxy.example", true],
  ["http://lab-pc:8001", false],
  ["http://proxy.example", false],
  [undefined, false],
])("the origin %s is this server's: %s", (origin, expected) => {
  expect(isOwnOrigin({ origin, host: "lab-pc:8000" }, known)).toBe(expected)
})

test("a refusal is explained once for each address, and for at most 20 addresses", () => {
  const lines: string[] = []
  const explain = refusalExplainer(known, (line) => void lines.push(line))
  explain({ host: "a.example" })
  for (const origin of ["https://a.example", "http://b.example", "null", undefined])
    explain({ host: "localhost", origin })
  expect(lines.map((line) => /--url (\S+)/.exec(line)?.[1])).toEqual(["https://a.example/", "http://b.example/"])
  for (let i = 0; i < 30; i++) explain({ host: `host-${i}.example` })
  expect(lines).toHaveLength(20)
})

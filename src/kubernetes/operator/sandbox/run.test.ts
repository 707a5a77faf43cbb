import { expect, it } from "vitest"
import { runScript, type RunInput } from "./run.ts"

const startedAt = Date.UTC(2026, 0, 1, 12) * 1_000

const run = (body: string, input: Partial<RunInput> = {}) =>
  runScript(
    { filename: "test.js", source: `export async function reconcile(request, client) {\n${body}\n}` },
    { request: { name: "a" }, seed: 1, startedAt, responses: [], ...input },
  )

const resultOf = (body: string, input?: Partial<RunInput>) => run(body, input).messages.at(-1)

it("continues after each response, at its time", () => {
  const body = "const a = await client.get(1); return [a, new Date().toString()]"
  expect(run(body).messages).toMatchObject([{ type: "call", method: "get", args: [1] }])
  const responses = [{ json: '{"value":"größe ☀"}', at: startedAt + 5_000_000 }]
  expect(resultOf(body, { responses })).toEqual({
    type: "returned",
    value: ["größe ☀", expect.stringContaining("Thu Jan 01 2026 12:00:05 GMT+0000")],
  })
})

it("takes random numbers from the seed, and keeps nothing between runs", () => {
  const body = "globalThis.runs = (globalThis.runs ?? 0) + 1; return [runs, Math.random(), performance.now()]"
  expect(resultOf(body)).toEqual(resultOf(body))
  expect(resultOf(body)).not.toEqual(resultOf(body, { seed: 2 }))
})

it("exposes no host APIs", () => {
  const names = ["process", "self", "document", "localStorage", "XMLHttpRequest", "WebAssembly", "std", "os"]
  expect(resultOf(`return ${JSON.stringify(names)}.filter((name) => name in globalThis)`)?.["value"]).toEqual([])
  expect(resultOf('await fetch("/")')?.["text"]).toContain("fetch is not simulated")
  expect(resultOf('await import("node:fs")')).toMatchObject({ type: "failed" })
})

it.each([
  ["for (;;) try { for (;;); } catch {}", "20 million steps"],
  ["for (;;) await null", /steps|memory/],
  ['/(a+)+$/.test("a".repeat(50) + "b")', "20 million steps"],
  ["for (;;) new Uint8Array(8e6).fill(1)", "20 million steps"],
  ["Array(2 ** 32 - 1).indexOf(1)", "20 million steps"],
  ["const all = []; for (;;) try { all.push(new ArrayBuffer(1e6)) } catch {}", "32 MiB of memory"],
  ['JSON.parse("[".repeat(1e5))', "recursion"],
  ['eval("(".repeat(1e5))', "recursion"],
  ["for (;;) console.log(1)", "1000 log lines and calls"],
])("stops %s, and runs the next script", (body, limit) => {
  expect(run(body).exceeded).toMatch(limit)
  expect(resultOf("return 1")).toEqual({ type: "returned", value: 1 })
})

it("stops at the same step in a new and in a reused interpreter @medium", () => {
  const body = "for (let i = 0; ; i++) if (i % 5000 === 0) console.log(i)"
  const first = run(body)
  run("return Array(1000).fill(1)")
  expect(first.messages.length).toBeGreaterThan(50)
  expect(run(body)).toEqual(first)
})

it("allows ordinary recursion, and reports endless recursion as an error of the script", () => {
  expect(resultOf("const f = (n) => n && f(n - 1) + 1; return f(200)")?.["value"]).toBe(200)
  expect(resultOf("const f = () => f() + 1; f()")?.["text"]).toContain("Maximum call stack size exceeded")
})

it("reports a syntax error with its line", () => {
  expect(resultOf("const = 1")).toMatchObject({
    text: expect.stringContaining("SyntaxError"),
    stack: expect.stringContaining("test.js:2"),
  })
})

import { fileURLToPath } from "node:url"
import { expect, test, vi } from "vitest"
import { buildCommand } from "./build.ts"

test("rejects an invalid base path, and an output directory that contains the sources", async () => {
  const output = vi.spyOn(console, "error").mockImplementation(() => undefined)
  for (const args of [
    ["--base", "docs"],
    ["--base", "https://example.com/"],
    ["--base", "/a b/"],
    ["--base", "//evil.example/"],
    ["--bas", "/"],
    ["--out", fileURLToPath(new URL("../../..", import.meta.url))],
    ["--out", "/"],
  ])
    expect(await buildCommand.run(args)).toBe(2)
  expect(output.mock.calls[0]?.[0]).toBe(
    'orrery build: --base: must be a path from the root of the server, such as /docs/orrery/, not "docs"',
  )
  output.mockRestore()
})

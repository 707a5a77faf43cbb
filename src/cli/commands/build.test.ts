import { fileURLToPath } from "node:url"
import { expect, test, vi } from "vitest"
import { buildCommand } from "./build.ts"

test("rejects an invalid base path, and an output directory that contains the sources", async () => {
  const said = vi.spyOn(console, "error").mockImplementation(() => undefined)
  for (const words of [
    ["--base", "docs"],
    ["--base", "https://example.com/"],
    ["--base", "/a b/"],
    ["--base", "//evil.example/"],
    ["--bas", "/"],
    ["--out", fileURLToPath(new URL("../../..", import.meta.url))],
    ["--out", "/"],
  ])
    expect(await buildCommand.run(words)).toBe(2)
  expect(said.mock.calls[0]?.[0]).toBe(
    'orrery build: --base: must be a path from the root of the server, such as /docs/orrery/, not "docs"',
  )
  said.mockRestore()
})

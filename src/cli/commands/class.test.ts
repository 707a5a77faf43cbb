import { afterEach, expect, it, vi } from "vitest"
import { classCommand } from "./class.ts"

afterEach(() => vi.restoreAllMocks())

it.each([
  [["one", "two"], "expected one directory"],
  [["--url", "class.example"], "--url: must be an address"],
  [["--port", "http"], "--port: must be a whole number"],
  [["course", "--out", "course/work"], "is inside the course"],
  [["course", "--out", "course"], "is inside the course"],
])("refuses %j", async (args, message) => {
  const output = vi.spyOn(console, "error").mockImplementation(() => undefined)
  expect(await classCommand.run(args)).toBe(2)
  expect(output.mock.calls[0]?.[0]).toContain(message)
})

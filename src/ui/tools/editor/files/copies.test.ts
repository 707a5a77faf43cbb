import { expect, test } from "vitest"
import { unsavedPaths, withCopy } from "./copies.ts"

test("the copy of a replaced file is not an unsaved change", () => {
  const tabs = [
    { path: "/app/server.js", text: "new", base: "new" },
    { path: "/app/Dockerfile", text: "edited", base: "" },
  ]
  expect(unsavedPaths(withCopy(tabs, "/app/server.js", "old"))).toEqual(["/app/Dockerfile"])
})

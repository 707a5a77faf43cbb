import { expect, test } from "vitest"
import { parseSettings } from "./settings.ts"
import { storage } from "../platform/storage.ts"

test("ignores old or damaged stored settings", () => {
  expect(parseSettings(null)).toEqual({})
  expect(parseSettings("{broken")).toEqual({})
  expect(parseSettings("null")).toEqual({})
  expect(parseSettings('{"theme":"pink","singleKeys":0,"lessonOpen":false,"selection":"node-1"}')).toEqual({
    lessonOpen: false,
  })
  expect(parseSettings('{"sizes":{"lesson":300,"panel":null,"dock":200}}')).toEqual({
    sizes: { dock: 200 },
  })
  expect(parseSettings('{"theme":"dark","dockOpen":true}')).toEqual({ theme: "dark" })
})

test("falls back to memory if browser storage throws", () => {
  storage.setItem("key", "value")
  expect(storage.getItem("key")).toBe("value")
  expect(storage.getItem("other")).toBeNull()
})

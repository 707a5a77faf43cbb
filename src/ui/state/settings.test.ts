import { expect, test } from "vitest"
import { parseSettings } from "./settings.ts"
import { storage } from "./storage.ts"

test("ignores old or damaged stored settings", () => {
  expect(parseSettings(null)).toEqual({})
  expect(parseSettings("{broken")).toEqual({})
  expect(parseSettings("null")).toEqual({})
  expect(parseSettings('{"theme":"pink","singleKeys":0,"panelOpen":false,"selection":"node-1"}')).toEqual({
    panelOpen: false,
  })
  expect(parseSettings('{"sizes":{"lesson":300,"panel":null,"dock":200}}')).toEqual({})
  expect(parseSettings('{"theme":"dark","dockOpen":true}')).toEqual({ theme: "dark", dockOpen: true })
})

test("falls back to memory if browser storage throws", () => {
  storage.setItem("key", "value")
  expect(storage.getItem("key")).toBe("value")
  expect(storage.getItem("other")).toBeNull()
})

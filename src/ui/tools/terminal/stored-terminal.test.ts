import { expect, onTestFinished, test, vi } from "vitest"
import { FakeStorage } from "../../cluster/fixtures/fake-storage.ts"
import { readTerminal, storeTerminal, type StoredShell } from "./stored-terminal.ts"

const shells = (line: string): StoredShell[] => [{ line, entries: [], number: 1, isShown: true }]

test("each cluster keeps its terminal, including the one that a released version stored", () => {
  vi.stubGlobal("sessionStorage", new FakeStorage())
  onTestFinished(() => void vi.unstubAllGlobals())
  sessionStorage.setItem("orrery.terminal", JSON.stringify({ cluster: "old", shells: shells("ls") }))
  storeTerminal("a", shells("first"))
  storeTerminal("b", shells("pwd"))
  storeTerminal("a", shells("second"))
  expect(["old", "a", "b", "new"].map(readTerminal)).toEqual([shells("ls"), shells("second"), shells("pwd"), []])
})

import { expect, onTestFinished, test, vi } from "vitest"
import { FakeStorage } from "../../cluster/fixtures/fake-storage.ts"
import { readTerminal, storeTerminal, type StoredShell } from "./stored-terminal.ts"

const shells = (line: string): StoredShell[] => [{ line, entries: [], number: 1, isShown: true }]

test("each cluster keeps its terminal", () => {
  vi.stubGlobal("sessionStorage", new FakeStorage())
  onTestFinished(() => void vi.unstubAllGlobals())
  storeTerminal("a", shells("first"))
  storeTerminal("b", shells("pwd"))
  storeTerminal("a", shells("second"))
  expect(["a", "b", "new"].map(readTerminal)).toEqual([shells("second"), shells("pwd"), []])
})

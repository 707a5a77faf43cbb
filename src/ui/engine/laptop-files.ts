import { createStore } from "zustand/vanilla"
import type { FileChange } from "../../worker/protocol/protocol.ts"

/** The simulated laptop's files at the time shown, by absolute path. */
export const laptopFiles = createStore<ReadonlyMap<string, string>>()(() => new Map())

/** Applies the file changes of a frame. */
export function updateFiles(changes: readonly FileChange[] = []): void {
  if (changes.length === 0) return
  const files = new Map(laptopFiles.getState())
  for (const { path, text } of changes) {
    if (text === undefined) files.delete(path)
    else files.set(path, text)
  }
  laptopFiles.setState(files, true)
}

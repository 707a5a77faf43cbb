import type { FileChange } from "../../../worker/protocol/protocol.ts"

/** Applies the file changes of a frame. */
export function mergeFiles(
  before: ReadonlyMap<string, string>,
  changes: readonly FileChange[] = [],
): ReadonlyMap<string, string> {
  if (changes.length === 0) return before
  const files = new Map(before)
  for (const { path, text } of changes) {
    if (text === undefined) files.delete(path)
    else files.set(path, text)
  }
  return files
}

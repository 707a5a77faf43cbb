import { columnWithin, indentOf, outlineOf, spansLines } from "./outline.ts"
import { builtinShape, isScalar } from "./shape.ts"

const separator = /^---.*\n?/m

/** The spaces with which a line starts, if Enter is pressed between these two parts of a manifest. */
export function indentOfNewLine(before: string, after: string): number {
  const [start = "", end = ""] = [before.split(separator).at(-1), after.split(separator)[0]]
  const linesAbove = start.split("\n")
  const row = linesAbove.length - 1
  const entries = outlineOf([...linesAbove, ...end.split("\n").slice(1)], builtinShape)
  const entry = entries.findLast((each) => each.row === row)
  if (!entry) return indentOf(linesAbove[row] ?? "")
  if (spansLines(entry.value)) return entry.end > row + 1 ? indentOf(/\n( *\S)/.exec(end)?.[1] ?? "") : entry.column + 2
  // In a map, a key without a value is more likely a field that belongs elsewhere.
  const needsValue = isScalar(entry.shape) && entry.parent?.shape?.is !== "map"
  return entry.value !== "" || needsValue ? entry.column : columnWithin(entry, entries)
}

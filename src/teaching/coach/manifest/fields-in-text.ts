// After `expr: |`, Enter stays inside the block of text. A field that is typed there is valid YAML, but is not a field.
import type { Misplaced } from "./misplaced.ts"
import { indentOf, outlineOf, type Entry } from "./outline.ts"
import type { ShapeFinder } from "./shape.ts"

const keyOf = (line = ""): string | undefined => /^[ -]*([\w./-]+):(?: |$)/.exec(line)?.[1]

/** The first such field of one document. The fix takes it, and the lines after it, out of the block. */
export function fieldInText(document: string, findShape: ShapeFinder): Misplaced | undefined {
  const lines = document.split("\n")
  for (const block of outlineOf(lines, findShape)) {
    const start = rowOfField(block, lines)
    if (start < 0) continue
    const shift = indentOf(lines[start] ?? "") - block.column
    const fixed = lines.map((line, row) => (row >= start && row < block.end ? line.slice(shift) : line))
    return {
      line: start + 1,
      text: `\`${keyOf(lines[start])}\` has become a part of the text of \`${block.key}\`. Line it up with \`${block.key}\`.`,
      fixed: fixed.join("\n"),
    }
  }
  return undefined
}

function rowOfField({ type, value, row, end, parent }: Entry, lines: readonly string[]): number {
  const shape = parent?.shape
  if (type !== "field" || !/^[|>]/.test(value) || shape?.is !== "struct") return -1
  const start = lines.findIndex((line, i) => i > row && i < end && keyOf(line) !== undefined)
  const key = keyOf(lines[start]) ?? ""
  // A text that begins with a key is YAML of its own.
  const followsText = lines.slice(row + 1, Math.max(0, start)).some((line) => /^\s*[^\s#-]/.test(line))
  const isAligned = indentOf(lines[start] ?? "") === indentOf(lines[row + 1] ?? "")
  return followsText && isAligned && shape.field(key) && !parent?.children.some((each) => each.key === key) ? start : -1
}

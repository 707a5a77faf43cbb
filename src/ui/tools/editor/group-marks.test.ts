import { expect, test } from "vitest"
import { groupMarks } from "./group-marks.ts"
import type { Mark } from "./marks.ts"

const error = (line: number): Mark => ({ line, column: 1, endColumn: 2, severity: "error", message: "Required value" })
const note = (line: number, text: string): Mark => ({ ...error(line), severity: "info", note: text })

test("repeated notes share a row, after the errors", () => {
  const groups = groupMarks([note(1, "image"), error(2), note(3, "volume"), note(4, "image"), error(5)])
  expect(groups.map((group) => group.map(({ line }) => line))).toEqual([[2], [5], [1, 4], [3]])
})

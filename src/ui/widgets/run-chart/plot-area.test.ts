import { expect, test } from "vitest"
import { span } from "../../../dev/testing/stored-history.ts"
import type { Box } from "./labels.ts"
import { outlineOf, plotAreaOf } from "./plot-area.ts"
import { placeRows, planRows } from "./row-plan.ts"
import type { ChartLanes } from "./rows.ts"
import { scaleBetween } from "./scale.ts"

const axis = { from: 0, until: 100 }
const scale = scaleBetween(axis, 100, 600)
const top = 16
const podsRow = (key: string, count: number, more: Partial<ChartLanes> = {}): ChartLanes => ({
  type: "lanes",
  key,
  of: "pods",
  lanes: Array.from({ length: count }, () => ({ spans: [span(0, 50, "Ready"), span(50, 100, "Error")] })),
  ...more,
})
const rows = [
  podsRow("few", 2),
  podsRow("delayed", 1, { delays: [{ type: "toleration", setting: "", from: 10, until: 90 }] }),
  podsRow("stacked", 10),
]
const plans = planRows(["few", "delayed", "stacked"], [{ actions: [], rows }], axis)

function areaAt(height: number | undefined) {
  const placed = placeRows(plans, false, height)
  const area = plotAreaOf(
    placed.map((place, i) => ({ row: rows[i], first: undefined, place, scale })),
    top,
  )
  const isIn = (boxes: readonly Box[], x: number, y: number): boolean =>
    boxes.some((box) => box.x <= x && x < box.x + box.width && box.y <= y && y < box.y + box.height)
  return { ...area, placed, allowsLine: (x: number, y: number) => isIn(area.drawings, x, y) && !isIn(area.holes, x, y) }
}

test.each([undefined, 120, 400])("at the height %s, lines cross the bars, but no heading or caption", (height) => {
  const { placed, allowsLine } = areaAt(height)
  for (const { top: rowTop, heading, body, delays, delay } of placed) {
    const allowed = (from: number, length: number) =>
      new Set(Array.from({ length }, (_, i) => allowsLine(300, top + rowTop + from + i)))
    expect(allowed(0, heading)).toEqual(new Set([false]))
    expect(allowed(heading, body)).toEqual(new Set([true]))
    expect(allowed(heading + body, delays.length * delay)).not.toContain(true)
  }
})

test("a line is broken at each label inside a bar or a stack", () => {
  const { placed, holes, allowsLine } = areaAt(undefined)
  expect(holes).toHaveLength(4 + 2 + 2)
  for (const { top: rowTop, heading, body, lanes } of placed) {
    const middle = top + rowTop + heading + body / (2 * Math.max(1, lanes))
    expect([102, 120, 300, 370].map((x) => allowsLine(x, middle))).toEqual([true, false, true, false])
  }
})

test("the outline winds its holes the other way round", () => {
  const box = { x: 1, y: 2, width: 3, height: 4 }
  expect(outlineOf({ drawings: [box], holes: [box] })).toBe("M0 0M1 2h3v4h-3zM1 2v4h3v-4z")
})

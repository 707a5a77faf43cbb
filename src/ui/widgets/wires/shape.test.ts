import { describe, expect, test } from "vitest"
import { arrowheadOf, pathOf, pointsAlong } from "./shape.ts"

const pointsOf = (text: string) =>
  text.split(" ").map((pair) => ({ x: Number(pair.split(",")[0]), y: Number(pair.split(",")[1]) }))

describe("a wire", () => {
  test.each([
    ["0,0 0,0 0,40", false, "M0 0C0 0 0 40 0 40"],
    ["0,0 20,40", false, "M0 0C10 0 10 40 20 40"],
    ["0,0 20,40", true, "M0 0C0 20 20 20 20 40"],
    ["0,0 0,24 8,24", false, "M0 0C0 0 0 18 0 18C0 24 0 24 4 24C4 24 8 24 8 24"],
  ])("through %s (vertical: %s) is %s", (points, isVertical, path) => {
    expect(pathOf({ points: pointsOf(points), isVertical })).toBe(path)
  })

  test("is followed by points on its curve", () => {
    expect(pointsAlong({ points: pointsOf("0,0 8,8"), isVertical: true })).toEqual(pointsOf("0,0 4,4 8,8"))
  })

  test.each([
    [{}, "M20 40l-6 -3.5l0 7z"],
    [{ isVertical: true }, "M20 40l-3.5 -6l7 0z"],
    [{ isBlocked: true }, "M20 48l-4 0l0 -16l4 0z"],
    [{ isBlocked: true, isBlockedAtStart: true }, "M0 -8l4 0l0 16l-4 0z"],
  ])("with %j ends in %s", (more, path) => {
    expect(arrowheadOf({ points: pointsOf("0,0 20,40"), ...more })).toBe(path)
  })
})

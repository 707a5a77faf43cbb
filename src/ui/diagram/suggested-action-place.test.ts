import { expect, test } from "vitest"
import { wishPlace } from "./suggested-action-place.ts"

test("a wish stands at the right of its part, and elsewhere where it would cover another or leave the picture", () => {
  const [size, pane] = [
    { width: 100, height: 28 },
    { width: 500, height: 300 },
  ]
  const part = { x: 200, y: 100, width: 20, height: 20 }
  const right = { x: 240, y: 100, width: 20, height: 20 }
  const below = { x: 200, y: 140, width: 20, height: 20 }
  expect(wishPlace(part, size, [], pane)).toEqual({ x: 234, y: 96 })
  expect(wishPlace(part, size, [right], pane)).toEqual({ x: 200, y: 134 })
  expect(wishPlace(part, size, [right, below], pane)).toEqual({ x: 200, y: 58 })
  expect(wishPlace({ ...part, x: 480 }, size, [], pane)).toEqual({ x: 400, y: 134 })
})

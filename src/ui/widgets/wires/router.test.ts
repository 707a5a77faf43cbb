import * as fc from "fast-check"
import { expect, test } from "vitest"
import { caseCount } from "../../../dev/testing/case-count.ts"
import { overlaps, widened, type Rect } from "../rect.ts"
import { routesOf } from "./router.ts"
import type { Shape } from "./shape.ts"
import { isClearOf, lengthShared, segmentsAlong, type Connection } from "./terrain.ts"

const card = (x: number, y: number, width = 100, height = 30): Rect => ({ x, y, width, height })

function picture(
  cards: Record<string, Rect>,
  links: readonly (Partial<Connection> & { way: string })[],
  frames: readonly Rect[] = [],
) {
  const connections = links.map(({ way, ...rest }) => {
    const [from = "", to = ""] = way.split(" ")
    return { from, to, start: cards[from]!, end: cards[to]!, ...rest }
  })
  return routesOf(connections, { width: 600, height: 400, obstacles: Object.values(cards), frames })
}

const cornersOf = (route: Shape | undefined) => route?.points.map(({ x, y }) => `${x},${y}`).join(" ")

test("cards that face each other get a straight wire", () => {
  const cards = { a: card(20, 20), b: card(200, 20), c: card(20, 100) }
  expect(picture(cards, [{ way: "a b" }, { way: "c a" }]).map(cornersOf)).toEqual(["120,35 200,35", "70,100 70,50"])
})

test("a wire curves to the top card of a frame, and enters the one below it from the left", () => {
  const cards = { service: card(250, 20), upper: card(60, 112), lower: card(60, 148) }
  const links = [{ way: "service upper", heading: "down" } as const, { way: "service lower", heading: "down" } as const]
  expect(picture(cards, links, [card(44, 100, 124, 150)]).map(cornersOf)).toEqual([
    "300,50 110,100 110,112",
    "300,50 51,100 51,163 60,163",
  ])
})

test("a wire stays out of a frame that holds neither of its ends", () => {
  const frame = card(200, 100, 200, 60)
  const [route] = picture({ a: card(250, 20), b: card(250, 220) }, [{ way: "a b", heading: "down" }], [frame])
  expect(isClearOf([frame], segmentsAlong(route!))).toBe(true)
})

test("wires in opposite directions do not run on top of each other", () => {
  const [there, back] = picture({ a: card(20, 20), b: card(200, 20) }, [{ way: "a b" }, { way: "b a" }])
  expect(lengthShared(segmentsAlong(there!), [{ from: "b", to: "a", segments: segmentsAlong(back!) }])).toBe(0)
})

test("a lane is taken only while it is free", () => {
  const lane = { points: [120, 400].map((x) => ({ x, y: 30 })) }
  const ends = { a: card(20, 20), b: card(400, 20) }
  expect(picture(ends, [{ way: "a b", lane }])).toEqual([lane])
  const [detour] = picture({ ...ends, between: card(200, 20) }, [{ way: "a b", lane }])
  expect(isClearOf([card(200, 20)], segmentsAlong(detour!))).toBe(true)
})

test("a label that has no free place is left out", () => {
  const labelled = (gap: number) =>
    picture({ a: card(20, 20, 100, 90), b: card(120 + gap, 20, 100, 90) }, [
      { way: "a b", labelSize: { width: 40, height: 12 } },
    ])[0]?.labelPlace
  expect([labelled(60), labelled(20)]).toEqual([{ x: 130, y: 48, width: 40, height: 12 }, undefined])
})

test("no wire crosses a card or a label", async () => {
  const anyLink = fc.record({
    from: fc.nat(11),
    to: fc.nat(11),
    heading: fc.constantFrom("down", "up", "across", undefined),
  })
  const anyWidths = fc.array(fc.integer({ min: 50, max: 125 }), { minLength: 12, maxLength: 12 })
  await fc.assert(
    fc.property(anyWidths, fc.array(anyLink, { maxLength: 8 }), (widths, random) => {
      const cards = widths.map((width, i) => card(20 + (i % 4) * 140, 20 + Math.floor(i / 4) * 60, width))
      const links = random
        .filter(({ from, to }) => from !== to)
        .map(({ from, to, heading }) => ({ way: `${from} ${to}`, heading, labelSize: { width: 30, height: 12 } }))
      const routes = picture(Object.fromEntries(cards.entries()), links)
      const labels = routes.flatMap(({ labelPlace }) => labelPlace ?? [])
      expect(isClearOf([...cards.map((each) => widened(each, -5)), ...labels], routes.flatMap(segmentsAlong))).toBe(
        true,
      )
      expect(labels.filter((label) => cards.some((each) => overlaps(each, label)))).toEqual([])
    }),
    { numRuns: caseCount(1_000, 50) },
  )
})

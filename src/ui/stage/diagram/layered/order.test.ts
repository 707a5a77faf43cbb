import { expect, test } from "vitest"
import { orderedRanks, type OrderOptions } from "./order.ts"
import { rankingOf } from "./ranks.ts"

/** A link is written "a>b". An upper-case node is in the area "upper". */
function orderOf(nodes: string, links: string, options: Partial<OrderOptions> = {}): readonly string[] {
  const graph = {
    nodes: nodes.split(" ").map((id) => ({ id, area: id === id.toUpperCase() ? "upper" : "" })),
    links: links.split(" ").map(([from = "", , to = ""]) => ({ from, to })),
  }
  const ranking = rankingOf(graph, { capacity: Infinity, isBundled: false })
  return orderedRanks(ranking, { areas: ["", "upper"], ...options }).map((rank) =>
    rank.map(({ node }) => node?.id ?? "|").join(""),
  )
}

test("removes the crossings of a tree", () => {
  expect(orderOf("r a b c w x y z", "r>a r>b r>c a>z b>w b>y c>x")).toEqual(["r", "abc", "zwyx"])
})

test("puts a shared callee between its callers' own", () => {
  expect(orderOf("a b s x y", "a>s b>s a>x b>y")).toEqual(["ab", "xsy"])
})

test("keeps each area together, and moves the cards of another to avoid a crossing", () => {
  expect(orderOf("a b X y", "a>X b>y")).toEqual(["ba", "yX"])
})

test("moves only lanes if the nodes keep their order", () => {
  expect(orderOf("a b c m n x", "a>m b>m b>x c>n n>x", { keepsOrder: true })).toEqual(["abc", "m|n", "x"])
  expect(orderOf("a b x y", "a>y b>x", { keepsOrder: true })).toEqual(["ab", "xy"])
})

const shownAs = (order: string): Partial<OrderOptions> => ({
  placeBefore: (id) => (order.includes(id) ? order.indexOf(id) : undefined),
})

test("keeps the order on the screen, unless another has fewer crossings", () => {
  expect(orderOf("r a b c x", "r>a r>b r>c c>x", shownAs("rcab"))).toEqual(["r", "cab", "x"])
  expect(orderOf("r a b x y", "r>a r>b a>x b>y", shownAs("rbaxy"))).toEqual(["r", "ab", "xy"])
})

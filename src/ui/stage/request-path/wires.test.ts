import * as fc from "fast-check"
import { expect, test } from "vitest"
import type { PathPlace } from "../../../worker/protocol/request-path.ts"
import { inside, widened } from "../../widgets/rect.ts"
import { crosses, lengthShared, segmentsAlong, tipDepth } from "../../widgets/wires/terrain.ts"
import { layOut } from "./layout.ts"
import { stepsOf } from "./wires.ts"

const placeOf = (host: string, kind: PathPlace["kind"], name = ""): PathPlace => ({
  id: `${host} ${kind} ${name}`,
  host,
  kind,
  name,
  address: "10.244.1.2",
})

/** A connection along these places, and its reply. */
function drawn(places: readonly PathPlace[]) {
  const hops = [
    ...places.map((place) => ({ place, through: [], isReply: false })),
    ...places.toReversed().map((place) => ({ place, through: [], isReply: true })),
  ]
  const layout = layOut(hops)
  return { layout, steps: stepsOf(layout, hops) }
}

const podOn = (host: string, name: string): readonly PathPlace[] => [
  placeOf(host, "pod", name),
  placeOf(host, "veth", `veth${name.length}`),
]
const stackOn = (host: string): fc.Arbitrary<readonly PathPlace[]> =>
  fc
    .shuffledSubarray(["bridge", "rules", "route", "policy", "tunnel"] as const)
    .map((kinds) => kinds.map((kind) => placeOf(host, kind)))
const uplink = (host: string): PathPlace => placeOf(host, "uplink", "eth0")

/** From a Pod to one on the same node or on another, perhaps by way of a third. */
const connections = fc
  .record({
    name: fc.constantFrom("a", "shop-web-wkz68rhd7l-qc7f8"),
    nodes: fc.integer({ min: 1, max: 3 }),
    first: stackOn("node-1"),
    between: stackOn("node-2"),
    last: stackOn("node-3"),
  })
  .map(({ name, nodes, first, between, last }) => [
    ...podOn("node-1", "client"),
    ...first,
    ...(nodes > 1 ? [uplink("node-1")] : []),
    ...(nodes > 2 ? [uplink("node-2"), ...between, uplink("node-2")] : []),
    ...(nodes > 1 ? [uplink("node-3"), ...last] : []),
    ...podOn(nodes > 1 ? "node-3" : "node-1", name).toReversed(),
  ])

test("a wire leads from its card to the next, and crosses no card and no machine's name @medium", async () => {
  await fc.assert(
    fc.property(connections, (places) => {
      const { layout, steps } = drawn(places)
      for (const { source, target, shape } of steps) {
        // A card's corners are round, and an arrow's tip may lie inside its own card.
        const cards = [...layout.cards].map(([id, card]) =>
          widened(card, [source, target].includes(id) ? -tipDepth - 1 : -1),
        )
        const crossed = [...cards, ...layout.titles].filter((area) =>
          segmentsAlong(shape).some((each) => crosses(each, area)),
        )
        expect(crossed, `${source} to ${target}`).toEqual([])
        expect(inside(widened(layout.cards.get(source)!, 1), shape.points[0]!)).toBe(true)
        expect(inside(widened(layout.cards.get(target)!, 1), shape.points.at(-1)!)).toBe(true)
      }
    }),
    { numRuns: 60 },
  )
})

test("the reply runs beside the request, and not on top of it", () => {
  const { steps } = drawn([
    ...podOn("node-1", "client"),
    uplink("node-1"),
    uplink("node-2"),
    ...podOn("node-2", "web").toReversed(),
  ])
  const wiresOf = (isReply: boolean) =>
    steps
      .filter(({ hop }) => hop.isReply === isReply)
      .map(({ source, target, shape }) => ({ from: source, to: target, segments: segmentsAlong(shape) }))
  expect(wiresOf(true).map(({ segments }) => lengthShared(segments, wiresOf(false)))).toEqual([0, 0, 0, 0, 0])
})

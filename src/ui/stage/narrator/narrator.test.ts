import { describe, expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import type { GraphObject } from "../../../worker/protocol/diagram.ts"
import { nextAvailability, resultsMax, type Availability } from "./availability.ts"

openCatalogue()
const { cardChanges } = await import("./cards.ts")

/** The states that a site goes through, for results such as "++--". */
function statesOf(results: string): string {
  let state: Availability | undefined
  const all = results.split("").map((result) => result === "+")
  const states = all.map((_, i) => (state = nextAvailability(state, all.slice(0, i + 1).slice(-resultsMax))))
  return states.filter((each, i) => each && each !== states[i - 1]).join(" ")
}

test.each([
  ["++++++----++++++++++", "up down up"],
  ["++++++-++++++++++", "up"],
  ["++++++--+++-++-+", "up failing"],
  ["++++++-++-++-++-++-++++++++", "up failing up"],
  ["+++-+--+-+--+---+---------", "up failing down"],
  ["++++++----+++++++----+++++++----++", "up down up down up down up"],
  ["++++++-+-----+----------+---+------------++---------+-", "up failing"],
  // Eight successes count as a recovery even here, because waiting longer would announce real recoveries late.
  ["++++++-+-+++++-++++++++++-+++-++++++++++++--+++++++++-", "up failing up failing up"],
  ["+++-++++++++++++++++++++-+", "up"],
  ["+++-+-+-++++++-++++++++-----++", "up failing up down up"],
  [`++++++-+-----+------------+${"-".repeat(90)}++`, "up failing down up"],
])("a site with the results %s is %s", (results, states) => expect(statesOf(results)).toBe(states))

const pod = (name: string, look: GraphObject["look"], node: string, rest: Partial<GraphObject> = {}): GraphObject => ({
  key: `pods/default/${name}`,
  kind: "Pod",
  namespace: "default",
  name,
  role: "pod",
  look,
  status: "Running",
  workload: "deployments/default/web",
  pod: { node, ip: "", restarts: 0, standIn: false },
  ...rest,
})
const picture = (objects: readonly GraphObject[]) =>
  new Map(objects.map((object) => [object.key, { description: "", object }]))
const changes = (before: GraphObject[], after: GraphObject[], { exists = false, isSameView = true } = {}) =>
  cardChanges({ before: picture(before), after: picture(after), exists: () => exists, isSameView })

describe("changes of cards", () => {
  const old = pod("web-a-1", "ready", "node-1")

  test("sum up the Pods of a workload", () => {
    expect(changes([old], [pod("web-a-x", "starting", "node-1"), pod("web-a-y", "starting", "node-2")])).toEqual([
      "A Pod of web on node-1 is gone.",
      "2 new Pods of web are starting.",
    ])
  })

  test("give the problem that the card shows", () => {
    const failing = pod("web-a-1", "failed", "node-1", { status: "ErrImagePull", problem: "No such image" })
    expect(changes([old], [failing])).toEqual(["A Pod of web on node-1 is failing: ErrImagePull. No such image."])
    expect(changes([failing], [{ ...failing, status: "ImagePullBackOff" }])).toEqual([])
  })

  test("name the Pod of a StatefulSet, whose name matters", () => {
    expect(changes([], [pod("web-0", "starting", "")])).toEqual(["Pod web-0 is Pending, without a node."])
  })

  test("do not call a Pod gone that is only no longer drawn, or new when the view has changed", () => {
    expect(changes([old], [], { exists: true })).toEqual([])
    expect(changes([], [old], { isSameView: false })).toEqual([])
  })

  test("tell of a Pod that was created while the view changed", () => {
    const after = picture([old, pod("web-a-x", "starting", "node-2")])
    expect(
      cardChanges({ before: picture([]), after, exists: () => true, isSameView: false, earlierPods: [old] }),
    ).toEqual(["A new Pod of web on node-2 is starting."])
  })

  test("say only what is new about a machine", () => {
    const machine = (description: string) => new Map([["node-1", { description }]])
    const before = machine("node-1, node. Node status: Ready. The machine is running.")
    const after = machine("node-1, node. Node status: Ready. The machine is off.")
    expect(cardChanges({ before, after, exists: () => true, isSameView: true })).toEqual([
      "node-1: The machine is off.",
    ])
  })
})

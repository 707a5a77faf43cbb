import { describe, expect, test } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import type { GraphObject } from "../../../worker/protocol/diagram.ts"
import { nextAvailability, resultsMax, type Availability } from "./availability.ts"
import type { DrawnCard } from "./cards.ts"

openCatalogue()
const { cardChanges, describeCards } = await import("./cards.ts")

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
  // Only the results since the latest healthy run count.
  ["++++++++-+-+-++++++++-++", "up failing up"],
  ["++++++++-+-+-++++++++---++", "up failing up down up"],
  ["++++++++-+-+------++++++++-+-+--------", "up failing up failing down"],
  ["+++----+-------+-------", "up down failing"],
  [`++++++-+-----+------------+${"-".repeat(90)}++`, "up failing down up"],
])("a site with the results %s is %s", (results, states) => expect(statesOf(results)).toBe(states))

test.each([
  ["down", "---", "+", 2, "up"],
  ["up", "+++", "-", 3, "down"],
  ["failing", "+-+-", "+", 8, "up"],
  ["failing", "-+-+", "-", 8, "down"],
  ["failing", "+----+", "-", 12, "down"],
  ["failing", "+-----------+", "-", 30, "down"],
] as const)(
  "a site that is %s after %s needs the result %s %d times to be %s",
  (before, earlier, result, count, after) => {
    const stateAfter = (times: number) =>
      nextAvailability(
        before,
        (earlier + result.repeat(times)).split("").map((each) => each === "+"),
      )
    expect([stateAfter(count - 1), stateAfter(count)]).toEqual([before, after])
  },
)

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

const web = (rest: Partial<GraphObject> = {}, name = "web-a-x") => pod(name, "ready", "node-1", rest)
const service = (rest: Partial<GraphObject> = {}) =>
  web({ key: "services/default/web", kind: "Service", role: "service", status: "2 endpoints", ...rest }, "web")
const restarted = { pod: { node: "node-1", ip: "", restarts: 1, standIn: false } }

test.each<[string, Partial<GraphObject>, Partial<GraphObject>, string | undefined]>([
  ["an earlier restart is no news", restarted, restarted, undefined],
  ["a restart is news", {}, restarted, "has restarted."],
  ["a new state replaces the restart", {}, { ...restarted, look: "notReady" }, "is running, but not ready."],
  [
    "a crash loop is announced only once",
    { look: "failed" },
    { ...restarted, look: "failed", problem: "Back-off" },
    undefined,
  ],
  ["a new problem is news", {}, { problem: "Throttled" }, "is ready. Throttled."],
  ["a counter in a problem is no news", { problem: "Slow for 9 s" }, { problem: "Slow for 10.5 s" }, undefined],
  ["a missing state is unknown", {}, { look: "none" }, "is in an unknown state."],
])("for a Pod, %s", (_, before, after, news) => {
  expect(changes([web(before)], [web(after)])).toEqual(news ? [`A Pod of web on node-1 ${news}`] : [])
})

describe("sentences about Pods", () => {
  const revision = (number: number, stage: string) => ({ revision: { number, stage } }) as Partial<GraphObject>
  const seen = { seen: {} } as Partial<GraphObject>

  test.each([
    [
      "count several Pods of a StatefulSet",
      [web({}, "web-0"), web({}, "web-1")],
      ["2 new Pods of web on node-1 are ready."],
    ],
    [
      "name a Pod without an owner",
      [web({ workload: "pods/default/debug" }, "debug")],
      ["Pod debug on node-1 is ready."],
    ],
    [
      "keep workloads apart",
      [web(), web({ workload: "deployments/default/db" }, "db-a-x")],
      ["A new Pod of web on node-1 is ready.", "A new Pod of db on node-1 is ready."],
    ],
    [
      "keep states apart",
      [web(), web({ look: "starting" }, "web-a-y")],
      ["A new Pod of web on node-1 is ready.", "A new Pod of web on node-1 is starting."],
    ],
    [
      "name the revisions of a rollout",
      [web(revision(1, "old")), web(revision(2, "new"), "web-b-x")],
      ["A new Pod of web revision 1 on node-1 is ready.", "A new Pod of web revision 2 on node-1 is ready."],
    ],
    [
      "call a Pod that a command listed neither new nor unscheduled",
      [pod("web-a-x", "starting", "", seen)],
      ["A Pod of web is starting."],
    ],
  ])("%s", (_, pods, sentences) => expect(changes([], pods)).toEqual(sentences))

  test("keep new Pods apart from changed ones", () => {
    expect(changes([web({ look: "starting" })], [web(), web({}, "web-a-y")])).toEqual([
      "A Pod of web on node-1 is ready.",
      "A new Pod of web on node-1 is ready.",
    ])
  })

  test("omit the Pods of a namespace that was just shown or hidden", () => {
    const [before, after] = [picture([web()]), picture([web({ namespace: "kube-system" }, "dns")])]
    expect(cardChanges({ before, after, exists: () => false, isSameView: false, earlierPods: [web()] })).toEqual([])
  })
})

test.each([
  [
    "a new object is announced with its problem",
    [],
    [service({ problem: "No Pods" })],
    ["The diagram now shows Service web. No Pods."],
  ],
  [
    "an object's new status is news",
    [service(), web()],
    [service({ status: "1 endpoint" }), web()],
    ["Service web: 1 endpoint."],
  ],
  ["an object's new problem is news", [service()], [service({ problem: "Wrong port" })], ["Service web: Wrong port."]],
  [
    "a counter in an object's problem is no news",
    [service({ problem: "2 errors" })],
    [service({ problem: "3 errors" })],
    [],
  ],
  [
    "deleted Pods come before other objects, without their problems",
    [service(), web({ problem: "Throttled" })],
    [],
    ["A Pod of web on node-1 is gone.", "Service web is gone."],
  ],
  ["a placeholder for a missing object leaves silently", [service({ missing: true })], [], []],
])("%s", (_, before, after, sentences) => expect(changes(before, after)).toEqual(sentences))

test.each([
  ["Deployment", "workload"],
  ["ReplicaSet", "revision"],
] as const)("the status of a %s is spoken only if no Pods are drawn", (kind, role) => {
  const owner = (status: string) => web({ key: kind, kind, role, status }, "web")
  expect(changes([owner("1 ready")], [owner("2 ready")])).toEqual([`${kind} web: 2 ready.`])
  expect(changes([owner("1 ready"), web()], [owner("2 ready"), web()])).toEqual([])
})

test("machines come before Pods, and their counters are no news", () => {
  const before = new Map([["a", { description: "Machine a. On. 3 Pods." }]])
  const after = new Map<string, DrawnCard>(picture([web()])).set("a", { description: "Machine a. Off. 4 Pods." })
  expect(cardChanges({ before, after, exists: () => true, isSameView: true })).toEqual([
    "a: Off.",
    "A new Pod of web on node-1 is ready.",
  ])
})

test("a description has the other objects first, and then the Pods by node", () => {
  const cards = picture([
    web(),
    pod("web-a-y", "ready", "node-2"),
    web({}, "web-a-z"),
    service({ problem: "Wrong port" }),
  ])
  expect(describeCards(cards)).toEqual([
    "Service web: 2 endpoints. Wrong port.",
    "2 Pods of web on node-1 are ready.",
    "A Pod of web on node-2 is ready.",
  ])
})

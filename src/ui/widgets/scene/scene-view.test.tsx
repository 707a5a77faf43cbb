// @vitest-environment jsdom
import { act, fireEvent, render, renderHook, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import type { ComponentProps, ReactNode } from "react"
import { describe, expect, test, vi } from "vitest"
import { piecesOf, setElementSize, setUpComponents, textsAt } from "../../../dev/page-testing/components.ts"
import { podSpan, runWith, sceneAxis, sceneNode, scenePod, sceneWith } from "../../../dev/testing/stored-scene.ts"
import type { FigureRow } from "../../../worker/protocol/figure.ts"
import type { Note, Scene, SceneMember, ScenePlan, ScenePod } from "../../../worker/protocol/scene.ts"
import type { Rect } from "../rect.ts"
import { gutter } from "../run-chart/run-chart.tsx"
import { versionColour } from "../version-colour.ts"
import { Bins } from "./bins.tsx"
import { filmOf } from "./film.ts"
import { GaugeCard } from "./gauges.tsx"
import { layoutScene, leastHeight, naturalSize, ownersIn, slotsOf, spanIn, staysOf } from "./layout.ts"
import { Members } from "./members.tsx"
import { NodeFrames } from "./node-frames.tsx"
import { paceOf, type Pace } from "./pace.ts"
import { Playback } from "./playback.ts"
import { PodCard } from "./pod-card.tsx"
import { noteText } from "./scene-text.ts"
import { SceneView } from "./scene-view.tsx"
import { Scrubber } from "./scrubber.tsx"
import { usePlayback } from "./use-playback.ts"
import { WorkloadCard } from "./workload-card.tsx"

setUpComponents()

const plan: ScenePlan = { subject: "pods", workloads: ["web"], hasRequests: true, countsServed: false, gauges: [] }
const onNodes: ScenePlan = { ...plan, subject: "nodes", hasRequests: false }
const size = { width: 700, height: 260 }
/** One second of the run is watched for one second. */
const pace: Pace = { watchedAt: (at) => at, timeAt: (watched) => watched }
const film = { axis: sceneAxis, pace, moment: 30 }
const box = (x: number, y: number, width: number, height: number): Rect => ({ x, y, width, height })
const podOn = (node: string, more: Partial<ScenePod> = {}) => scenePod([podSpan(0, 60, "Ready", { node })], more)

const drawn = (element: ReactNode) => piecesOf(render(element).container)
const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)]
const piecesAt = (testId: string) => screen.queryAllByTestId(testId).map(piecesOf)
const boxesAt = (selector: string) =>
  all(selector).map(({ style }) => [style.left, style.top, style.width, style.height].map(Number.parseFloat))

describe("the layout", () => {
  const two = sceneWith({ pods: [scenePod(), scenePod()] })

  test("centres the Pods under their Service, with the users on its left and the gauges on its right", () => {
    const { users, entrance, gauges, seats, columns } = layoutScene(two, plan, size)
    expect([users, entrance, gauges]).toEqual([box(0, 16, 140, 40), box(284, 16, 132, 40), box(440, 16, 260, 40)])
    expect(seats.map((seat) => seat.box)).toEqual([box(177, 166, 168, 42), box(355, 166, 168, 42)])
    expect(columns).toEqual([])
  })

  test("on a phone, has a gauge above the users only if the scene is high enough", () => {
    const inHeight = (height: number) => layoutScene(two, { ...plan, gauges: ["cpu"] }, { width: 360, height })
    expect(inHeight(200)).toMatchObject({
      gauges: box(0, 0, 360, 46),
      users: box(0, 52, 140, 40),
      entrance: box(240, 52, 112, 40),
    })
    expect(inHeight(199).gauges).toBeUndefined()
  })

  test("has the users in the Service's place if that is not drawn", () => {
    const traffic = { perDot: 1, ticksPerSecond: 1, gaps: [], waits: [], outcomeIndexes: [], outcomes: [] }
    const { users, entrance } = layoutScene({ ...two, traffic }, plan, { width: 360, height: 260 })
    expect(users).toBe(entrance)
    expect(users).toMatchObject({ x: 110, width: 140 })
  })

  test("puts the nodes of a zone together, and the Pods that wait for a node last", () => {
    const nodes = [sceneNode("a", { zone: "x" }), sceneNode("b", { zone: "y" }), sceneNode("c", { zone: "x" })]
    const scene = sceneWith({ nodes, pods: [podOn("c"), scenePod([podSpan(0, 60, "Pending")])] })
    const { columns, seats } = layoutScene(scene, onNodes, { width: 750, height: 144 })
    expect(columns.map(({ node }) => node?.name)).toEqual(["a", "c", "b", undefined])
    expect(columns.map((column) => column.box)).toEqual([4, 192, 380, 568].map((x) => box(x, 5, 178, 121)))
    expect(seats.map((seat) => seat.box)).toEqual([box(197, 10, 168, 42), box(573, 10, 168, 42)])
  })

  test("makes room for a tank", () => {
    const level = { resource: "memory", high: 100 } as const
    const cardOf = (pods: ScenePod[]) => layoutScene(sceneWith({ pods }), { ...plan, level }, { ...size, height: 400 })
    expect(cardOf([scenePod(), scenePod()]).seats[0]?.box).toMatchObject({ width: 300, height: 150 })
    expect(cardOf([scenePod(), scenePod(), scenePod()]).seats[0]?.box.width).toBe(168)
  })

  test.each([
    [0.9, ["a"]],
    [1, [undefined, "a"]],
  ])("a Pod that is bound after %d s stays at %j", (bound, places) => {
    const spans = [podSpan(0, bound, "Pending"), podSpan(bound, 60, "Ready", { node: "a" })]
    expect(staysOf(sceneWith({ pods: [scenePod(spans)] }), onNodes).map(({ node }) => node)).toEqual(places)
  })

  test("a new Pod takes the place of one that has exited only if no other is free", () => {
    const exited = scenePod([podSpan(0, 10), podSpan(10, 30, "Exited")])
    const slotsWith = (...pods: ScenePod[]) =>
      slotsOf(staysOf(sceneWith({ pods }), plan)).map((slot) => slot.map(({ pod, until }) => `${pod} to ${until}`))
    const late = scenePod([podSpan(10, 60)])
    expect(slotsWith(exited, late)).toEqual([["0 to 10", "1 to 60"]])
    expect(slotsWith(exited, scenePod([podSpan(0, 5)]), late)).toEqual([["0 to 30"], ["1 to 5", "2 to 60"]])
  })

  test.each([
    [4, undefined],
    [5, "Ready"],
    [10, "Deleted"],
    [21.9, "Deleted"],
    [22, undefined],
  ])("at %d s, the seat of a Pod that ran from 5 to 10 s shows %s", (at, state) => {
    const pod = scenePod([podSpan(5, 10)])
    const [seat] = layoutScene(sceneWith({ pods: [pod] }), plan, size).seats
    expect(spanIn(seat!, pod, at, sceneAxis)?.state).toBe(state)
  })

  test("draws the only workload, or of several those with a problem, and none beside requests", () => {
    const failing = [{ ...sceneAxis, wanted: 1, problem: "Quota" }]
    const workloads = ["web", "db", "api"].map((name) => ({
      kind: "Job",
      name,
      ...(name !== "web" && { spans: failing }),
    }))
    const owners = (more: Partial<ScenePlan>) =>
      ownersIn(sceneWith({ workloads }), { ...onNodes, ...more }).map(({ name }) => name)
    const every = { workloads: ["web", "db", "api"] }
    expect([owners({}), owners(every), owners({ ...every, gauges: ["a"] }), owners({ hasRequests: true })]).toEqual([
      ["web"],
      ["db", "api"],
      ["db"],
      [],
    ])
  })

  const zoned = sceneWith({ nodes: [sceneNode("a", { zone: "x" }), sceneNode("b")], pods: [podOn("a"), podOn("a")] })
  test.each<[Partial<ScenePlan>, number, number, number]>([
    [{}, 560, 182, 148],
    [{ gauges: ["cpu"] }, 670, 182, 148],
    [{ hasRequests: false }, 256, 148, 78],
    [onNodes, 495, 214, 144],
    [{ level: { resource: "cpu", high: 1 } }, Infinity, Infinity, 186],
    [{ bins: "cpu" }, Infinity, Infinity, 1],
  ])("with %j, is comfortable at %d × %d, and needs a height of %d", (more, width, height, least) => {
    expect(naturalSize([zoned], { ...plan, ...more })).toEqual({ width, height })
    expect(leastHeight(zoned, { ...plan, ...more })).toBe(least)
  })
})

describe("a Pod's card", () => {
  type Props = ComponentProps<typeof PodCard>
  const card = (props: Partial<Props>, pod: Partial<ScenePod> = {}) =>
    drawn(
      <PodCard
        {...{ pod: scenePod(undefined, pod), span: podSpan(0, 60), box: box(0, 0, 200, 100), colour: "red", at: 30 }}
        {...{ level: undefined, loss: undefined, served: undefined, hasOpenRequests: false, isCutOff: false }}
        {...props}
      />,
    )
  const killed: Note = { from: 19, until: 20, mark: "outOfMemory" }

  test.each<[string, Partial<Props>, Partial<ScenePod>]>([
    ["Pod | web-0 | Ready", {}, { name: "web-0" }],
    ["web | Ready", { box: box(0, 0, 115, 42) }, {}],
    ["Pod | web | v2 | Ready", { span: podSpan(0, 60, "Ready", { version: "2" }) }, {}],
    ["1.2 | Ready", { span: podSpan(0, 60, "Ready", { version: "1.2" }), box: box(0, 0, 91, 42) }, {}],
    ["Pod | web | Pending | 5 s | No room", { span: podSpan(25, 35, "Pending", { reason: "No room" }) }, {}],
    ["Pod | web | Pending", { span: podSpan(25, 34, "Pending") }, {}],
    ["Pod | web | Pending", { span: podSpan(0, 60, "Pending"), isCutOff: true }, {}],
    ["Pod | web | Ready", { span: podSpan(5, 60) }, {}],
    ["Pod | web | Ready | Status is stale | 0 served", { isCutOff: true, served: 0, hasOpenRequests: true }, {}],
    ["Pod | web | Ready | No answer | Status is stale", { isCutOff: true, served: 0, loss: "No answer" }, {}],
    ["Pod | web | Ready | No answer", { hasOpenRequests: true, loss: "No answer" }, {}],
    ["Pod | web | Ready | Open connection | Requests in progress", { hasOpenRequests: true }, { connected: sceneAxis }],
    ["Pod | web | Ready | 1 restart (OOMKilled)", {}, { restartsAt: [20, 40], notes: [killed] }],
    ["Pod | web | Ready | 2 restarts", {}, { restartsAt: [20, 30], notes: [killed] }],
    ["Pod | web | OOMKilled", { span: podSpan(19, 20, "OOMKilled"), at: 19 }, { notes: [killed] }],
  ])("reads %s", (text, props, pod) => expect(card(props, pod)).toBe(text))

  test.each<[Partial<Props>, boolean, boolean]>([
    [{}, false, false],
    [{ loss: "No answer" }, true, false],
    [{ span: podSpan(0, 60, "Error") }, true, false],
    [{ span: podSpan(0, 60, "Exited") }, false, true],
    [{ isCutOff: true }, false, true],
  ])("with %j has a problem (%s), and is faint (%s)", (props, hasProblem, isFaint) => {
    card(props)
    expect([all(".diagram-problem").length > 0, all("[data-faint]").length > 0]).toEqual([hasProblem, isFaint])
  })

  test.each([
    [89, 0],
    [90, 1],
  ])("shows %i Mi against its limit, with %i warnings", (used, warnings) => {
    const level = { resource: "memory", limit: 100, points: [[0, used]] } as const
    expect(card({ level: { resource: "memory", high: 200 } }, { level })).toBe(
      `Pod | web | Ready | Memory | ${used}Mi | Limit: 100Mi`,
    )
    expect(all("[data-testid=scene-level] [style]")[0]?.style.height).toBe("50%")
    expect(all("[data-testid=scene-level] .bg-not-ready")).toHaveLength(warnings)
  })
})

test.each<[object, string | undefined]>([
  [{ obstacle: "networkPolicy" }, "Blocked by a NetworkPolicy"],
  [{ wait: "gracePeriod" }, "8 s until SIGKILL"],
  [{ mark: "liveness", failures: [3, 3] }, "Liveness probe failed (3\u00a0of\u00a03)"],
  [{ mark: "liveness", failures: [4, 3] }, "Liveness probe failed"],
  [{ mark: "liveness", failures: [1, 1] }, "Liveness probe failed"],
  [{ mark: "liveness", from: 3 }, undefined],
])("the note %j reads %s", (note, text) => expect(noteText([{ from: 0, until: 10, ...note } as Note], 2.5)).toBe(text))

describe("a workload's card", () => {
  const ended = (look: "completed" | "failed") => scenePod([podSpan(5, 9, "", { look }), podSpan(9, 10, "Exited")])
  const pods = [scenePod([podSpan(5, 60)]), ended("completed"), ended("completed"), ended("failed")]
  const wants = { ...sceneAxis, wanted: 3 }

  test.each([
    ["Deployment", [wants], 30, "Deployment | web | 3 wanted, 1 ready"],
    ["Deployment", [{ ...wants, problem: "Quota" }], 30, "Deployment | web | · 3 wanted, 1 ready | Quota"],
    ["Deployment", [{ ...wants, from: 40 }], 30, ""],
    ["DaemonSet", undefined, 0, "DaemonSet | web | 0 ready"],
    ["Job", undefined, 4, ""],
    ["Job", undefined, 30, "Job | web | 1 running, 2 completed, 1 failed"],
    ["CronJob", undefined, 4, "CronJob | web | 0 running"],
    ["CronJob", undefined, 30, "CronJob | web | 1 running, 2 completed so far, 1 failed"],
  ])("of a %s with %j at %i s reads '%s'", (kind, spans, at, text) => {
    expect(drawn(<WorkloadCard workload={{ kind, name: "web", ...(spans && { spans }) }} {...{ pods, at }} />)).toBe(
      text,
    )
  })
})

describe("a gauge", () => {
  const spans = [podSpan(0, 10, "old"), podSpan(20, 40, "new")] as const
  test.each([
    ["value", 5, "Image | old"],
    ["value", 15, "Image | None"],
    ["value", 25, "Image | new | for 5 s"],
    ["interval", 15, "Image | 10 s"],
    ["interval", 25, "Image | 15 s"],
  ])("of a %s at %i s reads '%s'", (of, at, text) => {
    const row = { type: "lanes", key: "a", label: "Image", of, lanes: [{ spans }] } as FigureRow
    expect(drawn(<GaugeCard row={row} high={1} at={at} />)).toBe(text)
  })

  test("of a plot has the value and the threshold on one scale", () => {
    const line = (label: string, value: number) => ({ label, points: [[0, value]] as const })
    const row: FigureRow = {
      type: "plot",
      key: "a",
      unit: "%",
      lines: [line("CPU", 300)],
      threshold: line("Target", 50),
    }
    expect(drawn(<GaugeCard row={row} high={200} at={5} />)).toBe("CPU | 300% | Target: 50%")
    expect(all("[style]").map((each) => each.getAttribute("style"))).toEqual(["scale: 1;", "left: 25%;"])
  })
})

describe("etcd's members", () => {
  const show = (roles: string) => {
    const members = roles
      .split(" ")
      .map((role, i) => ({ name: `m${i}`, spans: role === "-" ? [] : [{ ...sceneAxis, role }] }))
    render(<Members members={members as SceneMember[]} size={{ width: 536, height: 182 }} at={5} />)
  }

  test.each([
    ["leader follower down", "etcd has a leader | 2 running, 2 needed", 3],
    ["electing electing down -", "Electing a leader | 2 running, 2 needed", 3],
    ["electing electing down down", "No quorum | 2 running, 3 needed", 4],
  ])("as '%s' read '%s'", (roles, text, count) => {
    show(roles)
    expect(piecesAt("scene-quorum")).toEqual([`${text} | A quorum is more than half of all ${count} members`])
    expect([all(".h-3\\.5.bg-ready").length, all(".diagram-problem").length]).toEqual([2, count - 3])
  })

  test("stand in a row, with a line from the leader to each follower", () => {
    show("leader follower down")
    expect(piecesAt("scene-member")).toEqual(["m0 | Leader", "m1 | Follower", "m2 | Down"])
    expect(boxesAt("[data-role]")).toEqual([50, 200, 350].map((x) => [x, 136, 136, 46]))
    expect(all("path")[0]?.getAttribute("d")).toMatch(/^M118 136C.* 108.* 268 136$/)
  })
})

describe("a node's frame", () => {
  const failures = [{ ...sceneAxis, failure: "off" }] as const
  const spans = [{ ...sceneAxis, state: "Ready, SchedulingDisabled", look: "ready" }] as const
  const notes = [{ ...sceneAxis, wait: "heartbeat" }] as const

  test.each([
    [{ failures }, 200, "a | Powered off | Ready"],
    [{ failures }, 80, "a | Powered off"],
    [{ notes }, 200, "a | Ready · 30 s until detected"],
    [{ notes }, 140, "a | 30 s until detected"],
    [{ notes }, 80, "a | Ready"],
    [{ spans }, 200, "a | SchedulingDisabled"],
    [{ spans }, 80, "a | Cordoned"],
    [{ spans: [] }, 200, ""],
  ])("with %j in %i pixels reads '%s'", (more, width, text) => {
    expect(drawn(<NodeFrames columns={[{ node: sceneNode("a", more), box: box(0, 0, width, 90) }]} at={30} />)).toBe(
      text,
    )
  })

  test("is inside that of its zone", () => {
    const nodes = [sceneNode("a", { zone: "x" }), sceneNode("b", { zone: "x" }), undefined]
    const columns = nodes.map((node, i) => ({ node, box: box(10 + 100 * i, 20, 90, 80) }))
    expect(drawn(<NodeFrames columns={columns} at={0} />)).toBe("x | a | Ready | b | Ready | No node")
    expect(boxesAt("[data-testid=scene-zone]")).toEqual([[9, 15, 192, 103]])
  })
})

test("bins stack the Pods by their requests, beside those that wait and those that were preempted", () => {
  const preemption: Note = { from: 10, until: 11, mark: "preemption" }
  const scene = sceneWith({
    nodes: [sceneNode("a", { capacity: { cpu: 2 }, reserved: { cpu: 0.25 } })],
    pods: [
      scenePod([podSpan(10, 60, "Ready", { node: "a" })], { name: "late", requests: { cpu: 1 }, priority: 9 }),
      podOn("a", { requests: { cpu: 0.5 } }),
      scenePod([podSpan(0, 60, "Pending", { reason: "Insufficient cpu" })], { requests: { cpu: 1.5 } }),
      scenePod([podSpan(0, 11, "Ready", { node: "a" })], { name: "batch", requests: { cpu: 1 }, notes: [preemption] }),
      scenePod([podSpan(0, 60, "Completed", { node: "a", requests: {} })], { requests: { cpu: 1 } }),
    ],
  })
  // A CPU is 100 pixels high.
  const props = { scene, plan: onNodes, size: { width: 688, height: 243 }, colourOf: () => "red" }
  const { rerender } = render(<Bins {...props} resource="cpu" at={30} />)
  expect(piecesAt("scene-node")).toEqual(["a | 250m free | System Pods"])
  expect(piecesAt("scene-pod")).toEqual([
    "late | 1000m | priority 9 | Ready",
    "web | 500m | priority 0",
    "web | 1500m | priority 0 | Pending",
  ])
  expect(boxesAt("[data-testid=scene-pod]")).toEqual([
    [105, 32, 178, 99],
    [105, 132, 178, 49],
    [305, 57, 276, 149],
  ])
  expect(piecesOf(screen.getByTestId("scene-preempted").parentElement!)).toBe(
    "1 preempted | batch | priority 0 | 1 Pending | Insufficient cpu",
  )
  rerender(<Bins {...props} resource="cpu" at={9} />)
  expect(piecesAt("scene-preempted")).toEqual([])
})

describe("a whole scene", () => {
  const traffic: Scene["traffic"] = {
    entrance: { kind: "Service", name: "web", hasRules: true },
    perDot: 5,
    ticksPerSecond: 1,
    gaps: [5, 5, 19, 11],
    waits: [0, 0, 0, 0],
    outcomeIndexes: [0, 0, 1, 2],
    outcomes: [
      { outcome: "served", pod: 0, count: 5 },
      { outcome: "reset", pod: 1, count: 5 },
      { outcome: "refused", count: 5 },
    ],
  }
  const routed = [{ from: 0, until: 35 }]
  const scene = sceneWith({
    traffic,
    nodes: [sceneNode("a"), sceneNode("b", { failures: [{ from: 20, until: 60, failure: "off" }] })],
    pods: [
      scenePod([podSpan(0, 60, "Ready", { node: "a", version: "1" })], { routed }),
      scenePod([podSpan(0, 60, "Ready", { node: "b", version: "2" })], { routed }),
      podOn("a", { workload: "other" }),
    ],
  })
  function show(more: Partial<ComponentProps<typeof SceneView>> = {}, width = 700) {
    setElementSize(width, 260)
    const playback = new Playback()
    render(
      <SceneView
        {...{ scene, film, playback, plan: { ...plan, countsServed: true }, gauges: [], natural: size }}
        {...more}
      />,
    )
    return playback
  }

  test("rests on its moment, with what has become of the requests", () => {
    show()
    expect(piecesOf(screen.getByTestId("scene"))).toBe(
      "Users | after 30 s | 10 served · | 5 failed | A dot is 5 requests | Service | web | 2 endpoints | " +
        "Pod | web | v1 | Ready | 10 served | Pod | web | v2 | Ready | Connection reset | Status is stale",
    )
    expect(all("[data-testid=scene-pod]").map(({ style }) => style.getPropertyValue("--identity"))).toEqual([
      "var(--identity-0)",
      "var(--identity-1)",
    ])
    expect(all("[data-request]").map(({ dataset }) => dataset["request"])).toEqual(["cross"])
    expect(all("path")[0]?.getAttribute("d")).toMatch(
      /^M140 36C[^M]* 284 36M350 56C[^M]* 261 166M350 56C[^M]* 439 166$/,
    )
  })

  test("follows the playhead to a Service without endpoints", () => {
    const playback = show()
    act(() => playback.seek(40))
    expect([...piecesAt("scene-entrance"), ...piecesAt("scene-loss"), ...textsAt("[data-testid=scene-tally]")]).toEqual(
      ["Service | web | No endpoints", "Connection refused", "10 served · 10 failed"],
    )
    expect(all(".diagram-problem")).toEqual([screen.getByTestId("scene-entrance")])
    expect(screen.getByTestId("scene-loss").style).toMatchObject({ left: "140px", width: "144px" })
  })

  test("finds no fault with an entrance that has no endpoints of its own", () => {
    const playback = show({ scene: { ...scene, traffic: { ...traffic, entrance: { kind: "Ingress", name: "web" } } } })
    act(() => playback.seek(40))
    expect([piecesAt("scene-entrance"), all(".diagram-problem")]).toEqual([["Ingress | web"], []])
  })

  test("on a phone has the reason for a loss under the users, where no line is", () => {
    const playback = show({}, 340)
    act(() => playback.seek(40))
    expect([boxesAt(".scene-caption"), textsAt(".scene-caption")]).toEqual([[[0, 57, 140, 14]], ["Connection refused"]])
  })

  test("colours the first version of every workload blue, and its next green", () => {
    const podOf = (workload: string, version: string, from: number) =>
      scenePod([podSpan(from, 60, "Ready", { version })], { workload })
    const pods = [podOf("web", "2", 10), podOf("web", "1", 0), podOf("api", "7", 0), podOf("api", "8", 20)]
    show({ scene: sceneWith({ pods }), plan: { ...plan, workloads: ["web", "api"] } })
    const colours = all("[data-testid=scene-pod]").map((pod) => [
      pod.querySelector(".scene-version")?.textContent,
      pod.style.getPropertyValue("--identity"),
    ])
    expect(Object.fromEntries(colours)).toEqual({
      v1: versionColour(0),
      v2: versionColour(1),
      v7: versionColour(0),
      v8: versionColour(1),
    })
  })

  test("without requests has its workload, and only shapes for many Pods", () => {
    const pods = Array.from({ length: 30 }, () => scenePod())
    show({
      plan: { ...plan, hasRequests: false },
      scene: sceneWith({ pods, workloads: [{ kind: "DaemonSet", name: "web" }] }),
    })
    expect([piecesOf(screen.getByTestId("scene")), piecesAt("scene-pod").length]).toEqual([
      "DaemonSet | web | 30 ready",
      30,
    ])
  })

  test.each([
    [{ width: 560, height: 100 }, 560],
    [{ width: 100, height: 208 }, 560],
    [{ width: 100, height: 100 }, 700 / 1.45],
    [{ width: 900, height: 900 }, 700],
  ])("that is comfortable at %j is laid out in a width of %d", (natural, width) => {
    show({ natural })
    expect(boxesAt("[data-testid=scene] > div > div")[0]?.[2]).toBeCloseTo(width)
  })
})

describe("the playhead", () => {
  function show() {
    // A second is 10 pixels wide.
    setElementSize(gutter + 602, 100)
    const playback = new Playback()
    playback.show(film)
    render(
      <Scrubber {...{ playback, film }} below={0}>
        <svg data-testid="rows" />
      </Scrubber>,
    )
    return () => playback.store.getState()
  }

  test("plays and pauses with one button @medium", async () => {
    const state = show()
    expect(screen.getByTestId("playhead").textContent).toBe("30 s")
    await userEvent.click(screen.getByRole("button", { name: "Play" }))
    expect(state()).toEqual({ at: 0, mode: "playing" })
    await userEvent.click(screen.getByRole("button", { name: "Pause" }))
    expect(state().mode).toBe("paused")
  })

  test.each([
    ["{ArrowRight}", 31.2],
    ["{ArrowLeft}", 28.8],
    ["{Home}{ArrowLeft}", 0],
    ["{End}{ArrowRight}", 60],
    ["a", undefined],
  ])("moves with %s to %s s", async (keys, at) => {
    const state = show()
    await userEvent.keyboard(`{Tab}${keys}`)
    expect(state().at).toBe(at)
  })

  test.each([
    ["mouse", [10, 10.5, 10.6]],
    ["touch", [undefined, undefined, 10.6]],
  ])("follows a %s at %j", (pointerType, times) => {
    Element.prototype.hasPointerCapture = () => true
    const state = show()
    const after = (fire: typeof fireEvent.pointerDown, x: number) => {
      fire(screen.getByTestId("rows"), { pointerType, clientX: gutter + x })
      return state().at
    }
    const { pointerDown, pointerMove } = fireEvent
    expect([after(pointerDown, 100), after(pointerMove, 105), after(pointerMove, 106)]).toEqual(times)
  })

  test("replays for another run, and rests before printing", () => {
    const replay = vi.spyOn(Playback.prototype, "replay")
    const { result, rerender } = renderHook((key: string | undefined) => usePlayback(film, key))
    rerender("first")
    expect(replay).not.toHaveBeenCalled()
    rerender("second")
    expect(replay).toHaveBeenCalledOnce()
    fireEvent(window, new Event("beforeprint"))
    expect(result.current[0].store.getState().mode).toBe("resting")
  })

  test("slows down for actions, changes and notes, but not for what was there at the start", () => {
    const pod = scenePod([podSpan(0, 20), podSpan(20, 60)], { notes: [{ from: 50, until: 51, mark: "sigterm" }] })
    const run = { ...runWith({ pods: [pod] }), actions: [{ at: 10 } as never] }
    const times = [1, 11, 21, 51]
    expect(times.map(filmOf(run, sceneAxis, 30).pace.watchedAt)).toEqual(
      times.map(paceOf(sceneAxis, [10, 20, 50], 30).watchedAt),
    )
  })
})

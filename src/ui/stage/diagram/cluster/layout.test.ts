import { describe, expect, test } from "vitest"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import { translateMessage as t } from "../../../../messages/format.ts"
import { externalIpPendingCard } from "../../../../teaching/diagnosis/rules/network/load-balancer.ts"
import type { GraphObject, ObjectGraph, Slot } from "../../../../worker/protocol/diagram.ts"
import type { Entrance } from "../../../../worker/protocol/visits.ts"
import type { Direction } from "../../../../world/scenarios/direction.ts"
import { callLinks } from "../call-links.ts"
import { displayOf } from "../direction.ts"
import {
  boxText,
  deploymentOf,
  edgeOf,
  factsOf,
  graphOf,
  hostOf,
  objectOf,
  podOf,
  rowsText,
  serviceOf,
  sheetOf,
  usersOf,
  type LevelName,
} from "../fixtures/facts.ts"
import { layOut } from "../layout/layout.ts"
import { wiringOf } from "../layout/wiring.ts"
import { centre, overlaps, segmentsOf, type Rect } from "../../../widgets/rect.ts"
import { allLinks } from "../visits/flow-links.ts"
import { attachmentLinks } from "./attachment-cards.ts"
import { summarise, withRole, type ClusterFacts } from "./facts.ts"
import { flowOf, type Flow } from "./flow.ts"
import { clusterSubject } from "./layout.ts"
import { meterCard, metersOf } from "./meters.ts"
import { placeRequestRows } from "./request-rows.ts"
import { floorId } from "./request-links.ts"
import { serviceCards } from "./service-cards.ts"

openCatalogue()

const service = serviceOf("web", { status: "2 endpoints", count: "2", detail: "80 → 80" })
const [first, second] = [podOf("web-1"), podOf("web-2", "node-2")]
const web = deploymentOf("web")
const selects = [edgeOf(service, "selects", first), edgeOf(service, "selects", second)]
const webGraph = graphOf([web, service, first, second], { edges: selects })
const ports = ["node-1", "node-2"].map((node): Entrance => ({
  type: "node-port",
  id: `port:${node}:30080`,
  service: service.key,
  node,
  port: 30080,
}))
const balancer: Entrance = { type: "balancer", id: "balancer:web", service: service.key, address: "203.0.113.1" }
const tunnel: Entrance = { type: "tunnel", id: "tunnel:80", port: 80, pod: first.key, isOpen: true }
const visited = (graph: ObjectGraph, way = [[service.key]], entrances: readonly Entrance[] = []) =>
  factsOf(graph, { visits: { sources: [usersOf(way)], entrances } })
const balanced = (graph: ObjectGraph) =>
  visited(graph, [[balancer.id], ports.map(({ id }) => id), [service.key]], [balancer, ...ports])
const noFlow: Flow = { links: [], reached: new Set(), entrances: [], band: undefined, hasServiceRow: true }

const rect = (x: number, y: number, width: number, height: number): Rect => ({ x, y, width, height })
const bottomOf = ({ y, height }: Rect) => y + height
const short = (id: string) => id.replace("/default", "")
const ends = (wires: readonly { from: string; to: string }[]) =>
  wires.map(({ from, to }) => `${short(from)} → ${short(to)}`)

function draw(facts: ClusterFacts, direction: Direction = {}, detail?: LevelName, width = 900) {
  const sheet = sheetOf(direction, detail, width)
  const drawing = clusterSubject(facts).draw(sheet)
  const box = (id: string) => sheet.boxes.find((each) => each.id === id)
  const { wires } = wiringOf({ ...drawing, boxes: sheet.boxes, rects: sheet.rects }, undefined)
  return {
    ...drawing,
    wires,
    sheet,
    box,
    at: (id: string) => sheet.rects.get(id)!,
    text: (id: string) => boxText(box(id)),
  }
}

describe("the Cluster view", () => {
  test("has the users above their Service, the nodes below it, and the workload at the bottom", () => {
    const { at, box, wires, height } = draw(visited(webGraph), { show: ["users", "services", "nodes", "workloads"] })
    const [users, card, node, workload] = [at("users"), at(service.key), at("node-1"), at(web.key)]
    const extraGap = card.y - bottomOf(users) - 30
    expect([users.y, extraGap]).toEqual([16, 22])
    expect([node.y - bottomOf(card), workload.y - bottomOf(node), height - bottomOf(workload)]).toEqual([
      40 + 2 * extraGap,
      16 + 14 + extraGap,
      16,
    ])
    for (const each of [users, card, workload]) expect(centre(each).x).toBeCloseTo(450, -0.5)
    expect([node, at("node-2")]).toMatchObject([16, 458].map((x) => ({ x, y: node.y, width: 426 })))
    expect([at(first.key), box(second.key)?.parent]).toMatchObject([{ x: 30, y: node.y + 12 }, "group:node-2"])
    expect(at(floorId).y).toBe(bottomOf(node))
    expect(ends(wires)).toEqual(["users → services/web", "services/web → pods/web-1", "services/web → pods/web-2"])
    expect(wires[2]?.points).toEqual([
      { x: Math.round(centre(card).x), y: bottomOf(card) },
      { x: centre(at(second.key)).x, y: node.y },
      { x: centre(at(second.key)).x, y: at(second.key).y },
    ])
  })

  test.each([
    [420, 0],
    [419, 1],
    [359, 2],
    [319, 3],
  ])("with two nodes in %i pixels starts at the level %i", (width, level) => {
    expect(clusterSubject(factsOf(webGraph)).firstLevel?.({ width, height: 600 })).toBe(level)
  })

  test.each([
    { width: 928, height: 590 },
    { width: 586, height: 367 },
    { width: 390, height: 330 },
  ])("fits %j, and no card covers another or a request's wire", (pane) => {
    const pods = ["web-3", "db-1"].map((name) => podOf(name))
    const edges = [...selects, edgeOf(service, "selects", pods[0]!)]
    const facts = visited(graphOf([...webGraph.objects, ...pods, serviceOf("db")], { edges }))
    const { boxes, wires, fits } = layOut(clusterSubject(facts), undefined, { t, display: displayOf(), pane })
    const cards = boxes.filter(({ object }) => object).map((box) => box.rect)
    const segments = wires.flatMap(({ points }) => segmentsOf(points))
    expect([fits, cards.length, wires.length]).toEqual([true, 7, 4])
    expect(
      cards.filter((card) => [...cards, ...segments].some((each) => each !== card && overlaps(each, card))),
    ).toEqual([])
  })

  test("has the Pods without a node in a tray, by priority, with their common problem said once", () => {
    const pending = [1, 2, 3, 4, 5].map((n) =>
      podOf(`web-${n}`, "", { problem: "No room", facts: { priority: `${n}` } as never }),
    )
    const { sheet, text, wires } = draw(factsOf(graphOf([service, ...pending], { edges: selects })))
    const inTray = sheet.boxes.filter(({ parent, object }) => parent === "group:tray" && object)
    expect(inTray.map(({ object }) => object?.name)).toEqual(["web-5", "web-4", "web-3", "web-2"])
    expect([text("tray-title"), text("tray-problem"), wires]).toEqual(["No node | (1 more)", "<warning> No room", []])
    expect([text("empty:node-1"), inTray.map(boxText).join().includes("No room")]).toEqual([
      "No application Pods",
      false,
    ])
  })

  test("draws a rollout's ReplicaSets inside their Deployment", () => {
    const sets = (["retired", "old", "new"] as const).map((stage, number) =>
      objectOf("ReplicaSet", "revision", `web-${stage}`, {
        revision: { number, stage },
        version: `${number}`,
        count: "1/1",
      }),
    )
    const { at, box, text } = draw(factsOf(graphOf([web, ...sets])), {}, "spacious", 1_200)
    expect(sets.map(({ key }) => text(key))).toEqual([
      "",
      "ReplicaSet web-old [old · rev 1] [1] <ready> 1/1 <down>",
      "ReplicaSet web-new [new · rev 2] [2] <ready> 1/1 <up>",
    ])
    expect(box(sets[2]!.key)?.parent).toBe(`group:${web.key}`)
    const [frame, owns, old] = [at(web.key), at(`owns:${web.key}`), at(sets[1]!.key)]
    expect([owns.x - frame.x, old.x - owns.x - owns.width, old.y - owns.y, bottomOf(frame) - bottomOf(old)]).toEqual([
      14, 6, 0, 8,
    ])
  })

  test("marks a failed node, and says that nobody has noticed", () => {
    const { sheet, box } = draw(
      factsOf(webGraph, { hosts: [hostOf("node-1"), hostOf("node-2", { condition: "down" })] }),
    )
    const noted = sheet.boxes.filter((each) => boxText(each).includes("Not detected yet"))
    expect(noted.map(({ parent }) => parent)).toEqual(["group:node-2"])
    expect(box("group:node-2")?.marks).not.toEqual(box("group:node-1")?.marks)
  })

  test("of a large cluster keeps twelve Services, the broken ones among them", () => {
    const many = Array.from({ length: 14 }, (_, i) => serviceOf(`s${i}`, i === 13 ? { problem: "Broken" } : {}))
    const facts = factsOf(graphOf(many), { overview: { perNode: 1, unscheduled: 0 } })
    const { shown, omitted } = summarise(facts, withRole(facts, "service"))
    expect([shown.slice(-2).map(({ object }) => object.name), omitted]).toEqual([["s10", "s13"], 2])
  })
})

describe("the way of requests", () => {
  const flow = (facts: ClusterFacts, direction: Direction = {}, hasOneRowOfNodes = true) =>
    flowOf(sheetOf(direction), facts, { hasOneRowOfNodes, hasAreas: false })
  const plus = (object: GraphObject) => balanced({ ...webGraph, objects: [...webGraph.objects, object] })

  test.each<[string, boolean, () => Flow]>([
    ["node ports in use", true, () => flow(balanced(webGraph))],
    ["node agents as the subject", true, () => flow(factsOf(webGraph), { show: ["nodes", "services", "agents"] })],
    ["unused node ports", false, () => flow(visited(webGraph, undefined, ports))],
    ["two rows of nodes", false, () => flow(balanced(webGraph), {}, false)],
    ["a second Service", false, () => flow(plus(serviceOf("db")))],
    ["a route", false, () => flow(plus(objectOf("Ingress", "route", "web")))],
    ["hidden entrances", false, () => flow(balanced(webGraph), { show: ["nodes", "services", "users"] })],
  ])("with %s has the Service as a band: %s", (_, hasBand, decide) => {
    expect(decide().band).toBe(hasBand ? service.key : undefined)
  })

  test("has a tunnel always, and an unused load balancer only if entrances are the subject", () => {
    const facts = visited(webGraph, undefined, [tunnel, balancer, ...ports])
    expect(flow(facts).entrances).toEqual([tunnel])
    expect(flow(facts, { show: ["entrances"] }).entrances).toEqual([tunnel, balancer])
    expect(flow(facts, { show: ["users"] }).entrances).toEqual([])
    expect([...flow(facts).reached]).toEqual(["users", service.key, first.key, second.key])
  })

  test("leads from an unused entrance to its target, and is inactive while a load balancer is pending", () => {
    const links = allLinks({ sources: [], entrances: [tunnel, { ...balancer, address: "" }, ...ports] }, { edges: [] })
    expect(links).toEqual([
      { from: tunnel.id, to: first.key, state: "active" },
      { from: balancer.id, to: service.key, state: "inactive" },
    ])
  })

  test("has no second link from a load balancer that is in use", () => {
    const { visits } = balanced(webGraph)
    expect(allLinks(visits, { edges: [] }).flatMap(({ from, to }) => (from === balancer.id ? to : []))).toEqual(
      ports.map(({ id }) => id),
    )
  })

  test("has one card for a port on all nodes, if there is no band", () => {
    const facts = visited(plus(serviceOf("db")).graph, [ports.map(({ id }) => id), [service.key]], ports)
    expect(ends(draw(facts).wires).slice(0, 2)).toEqual(["users → ports:30080", "ports:30080 → services/web"])
  })

  test("passes a port on each node's edge, and a band across the nodes", () => {
    const { at, text, wires, sheet } = draw(balanced(webGraph))
    const [node, band] = [at("node-1"), at(service.key)]
    expect(band).toMatchObject({ x: 22, y: node.y + 26, width: 856 })
    expect(sheet.boxes.filter(({ id }) => id === service.key)).toHaveLength(1)
    expect(text(service.key)).toBe("Service web the same rules on every node | 80 → 80")
    expect(centre(at(ports[0]!.id))).toEqual({ x: expect.closeTo(centre(node).x, -0.5), y: node.y })
    expect(at(first.key).y).toBe(bottomOf(band) + 14 + 12)
    const toBand = wires.filter(({ from, to }) => from === service.key || to === service.key)
    expect(toBand.map(({ points }) => new Set(points.map(({ x }) => x)).size)).toEqual([1, 1, 1, 1])
  })

  test("joins at a junction where several sources use a hidden Service, and ends there without Pods", () => {
    const sources = [usersOf([[service.key]]), usersOf([[service.key]], { id: "users:b" })]
    const wiresIn = (graph: ObjectGraph, count: number) =>
      ends(
        draw(factsOf(graph, { visits: { sources: sources.slice(0, count), entrances: [] } }), {
          show: ["users", "nodes"],
        }).wires,
      )
    expect(wiresIn(webGraph, 1)).toEqual(["users → pods/web-1", "users → pods/web-2"])
    expect(wiresIn(webGraph, 2)).toEqual([
      "users → junction:users",
      "users:b → junction:users",
      "junction:users → pods/web-1",
      "junction:users → pods/web-2",
    ])
    expect(wiresIn(graphOf([service]), 1)).toEqual(["users → junction:users"])
  })

  test("among many Services with many Pods keeps the wires of those that are visited or named", () => {
    const onDemand = (replicas: number) => {
      const others = ["db", "api"].map((name) => ({
        own: serviceOf(name),
        pods: Array.from({ length: replicas }, (_, i) => podOf(`${name}-${i}`)),
      }))
      const edges = [selects[0]!, ...others.flatMap(({ own, pods }) => pods.map((pod) => edgeOf(own, "selects", pod)))]
      const graph = graphOf([service, first, ...others.flatMap(({ own, pods }) => [own, ...pods])], { edges })
      const { wires } = draw({ ...visited(graph), named: ["services/default/api"] })
      return [...new Set(wires.flatMap(({ from, isOnDemand }) => (isOnDemand ? from : [])))]
    }
    expect([onDemand(3), onDemand(4)]).toEqual([[], ["services/default/db"]])
  })
})

describe("the row of Services", () => {
  const builtIn = serviceOf("kubernetes")
  const rowOf = (objects: GraphObject[], detail?: LevelName, flow = noFlow) =>
    serviceCards(sheetOf({}, detail), factsOf(graphOf(objects)), flow, 900).map(({ rows }) => rowsText(rows))

  test("has the API server's Service only while there is no other, and exposed ones first", () => {
    expect([rowOf([builtIn]), rowOf([builtIn], "dense")]).toEqual([["Service kubernetes <ready>"], []])
    expect(rowOf([builtIn, serviceOf("db"), serviceOf("web", { isExposed: true })])).toEqual([
      "Service web <ready>",
      "Service db <ready>",
    ])
  })

  test("has one that a route leads to first", () => {
    const links = [{ from: "ingresses/default/web", to: service.key, state: "active" as const }]
    expect(rowOf([serviceOf("db"), serviceOf("web")], "spacious", { ...noFlow, links })[0]).toBe("Service web <ready>")
  })

  test("names the kind once and drops details from the fourth Service on", () => {
    const others = ["a", "b", "c"].map((name) => serviceOf(name))
    expect(rowOf([service, ...others.slice(1)], "snug")[0]).toBe("Service web <ready> 2 endpoints | 80 → 80")
    expect(rowOf([service, ...others], "snug").slice(0, 2)).toEqual(["Services", "web <ready> 2"])
  })

  test("leaves a pending address to the load balancer's card", () => {
    const pending = [serviceOf("web", { problem: externalIpPendingCard({}) })]
    expect([...rowOf(pending), ...rowOf(pending, "spacious", { ...noFlow, entrances: [balancer] })]).toEqual([
      "Service web <ready> | <warning> External IP pending",
      "Service web <ready>",
    ])
  })

  /** Each Service leads to a Pod with its centre at that place, if there is one. */
  function place(targets: readonly (number | undefined)[], width = 900) {
    const sheet = sheetOf()
    const services = targets.map((_, i) => serviceOf(`service-${i}`))
    const links = services.map(({ key }, i) => ({ from: key, to: `${i}`, state: "active" as const }))
    const below = new Map(targets.flatMap((x, i) => (x === undefined ? [] : [[`${i}`, x] as const])))
    const area = { x: 0, y: 0, width }
    const height = placeRequestRows(sheet, factsOf(graphOf(services)), { ...noFlow, links }, area, {
      extraGap: 0,
      below,
    })
    return { height, cards: services.map(({ key }) => sheet.rects.get(key)!) }
  }
  const near = (...xs: number[]) => xs.map((x) => expect.closeTo(x, -0.5))

  test("stands over what it leads to, or else is spread evenly", () => {
    expect(place([700, 200]).cards.map((card) => centre(card).x)).toEqual(near(700, 200))
    expect(place([undefined, undefined]).cards.map((card) => centre(card).x)).toEqual(near(225, 675))
  })

  test("shares a place that two cards want, and stays inside its area", () => {
    const [left, right] = place([400, 400]).cards
    expect([left!.x + left!.width, right!.x]).toEqual(near(395, 405))
    const [start, end] = place([0, 900]).cards
    expect([start!.x, end!.x + end!.width]).toEqual([0, 900])
  })

  test("wraps into centred lines", () => {
    const { cards, height } = place([0, 0], 250)
    expect(cards.map((card) => centre(card).x)).toEqual(near(125, 125))
    expect([cards[1]!.y, height]).toEqual([bottomOf(cards[0]!) + 8, bottomOf(cards[1]!)])
  })
})

describe("a workload's arrows", () => {
  function arrowsTo(count: number, look: Slot["look"] = "starting") {
    const pods = Array.from({ length: count }, (_, i) => podOf(`web-${i}`))
    const slots: Slot[] = [
      { pod: "pods/default/web-old", look },
      ...pods.map(({ key }) => ({ pod: key, look, isLatest: true as const })),
    ]
    return draw(factsOf(graphOf([{ ...web, slots }, podOf("web-old"), ...pods])), { show: ["nodes", "workloads"] })
      .wires
  }

  test.each([
    [1, "starting", "starts a new Pod"],
    [1, "ready", "started this Pod"],
    [2, "starting", "starts 2 new Pods"],
  ] as const)("to %i Pods that are %s say '%s' once", (count, look, text) => {
    const arrows = arrowsTo(count, look)
    expect(arrows).toHaveLength(count)
    expect(arrows.flatMap(({ label, labelPlace }) => (labelPlace ? label : []))).toEqual([text])
  })

  test("are drawn only on demand from the fifth on", () => {
    expect([arrowsTo(4)[0]?.isOnDemand, arrowsTo(5)[0]?.isOnDemand]).toEqual([false, true])
  })
})

describe("areas in place of nodes", () => {
  const [db, api] = [podOf("db-1"), podOf("api-1")]
  const areasOf = ({ sheet }: ReturnType<typeof draw>) =>
    sheet.boxes.flatMap(({ subject }) => subject?.replace(/.*[/:]/, "") ?? [])

  test("have the Service above its Pods and the workload below them", () => {
    const { at, box, wires } = draw(visited(webGraph), { show: ["pods", "services", "workloads", "users"] })
    const [area, card, pod, workload] = [at(`area:${web.key}`), at(service.key), at(first.key), at(web.key)]
    expect([area.x, area.width, box(service.key)?.parent]).toEqual([16, 868, `group:area:${web.key}`])
    expect([
      card.y - area.y,
      pod.y - bottomOf(card),
      workload.y - bottomOf(pod),
      bottomOf(area) - bottomOf(workload),
    ]).toEqual([11, 28, 28, 11])
    expect([pod, at(second.key)]).toMatchObject([44, 460].map((x) => ({ x, y: pod.y, width: 400 })))
    expect(wires).toHaveLength(3)
  })

  test("keep room for one more Pod if that is asked for", () => {
    const heightWith = (reserve: number) => {
      const sheet = Object.assign(sheetOf({ show: ["pods"] }), { reserve })
      return { area: clusterSubject(factsOf(webGraph)).draw(sheet).height, pod: sheet.rects.get(first.key)!.height }
    }
    expect(heightWith(1).area - heightWith(0).area).toBe(heightWith(0).pod + 8)
  })

  test("stand in the order in which they are called", () => {
    const calls = [edgeOf(first, "uses", api), edgeOf(api, "uses", db)].map((edge) => ({ ...edge, isFailing: false }))
    const graph = graphOf([podOf("idle-1"), db, api, ...webGraph.objects], { edges: selects, calls })
    const drawn = draw(visited(graph), { show: ["pods", "users"] }, "spacious", 450)
    expect(areasOf(drawn)).toEqual(["web", "api", "db", "idle"])
    const [ofWeb, ofApi, ofDb] = [first, api, db].map(({ workload }) => drawn.at(`area:${workload}`))
    expect([ofApi, ofDb]).toMatchObject([
      { x: 233, y: ofWeb!.y, width: 201 },
      { x: 16, y: bottomOf(ofWeb!) + 16 },
    ])
  })

  test("leave out a workload without visitors where several have some", () => {
    const facts = visited(graphOf([db, api, first]), [[api.key, first.key]])
    expect(areasOf(draw(facts, { show: ["pods", "users"] }))).toEqual(["api", "web"])
  })

  test("are namespaces if those are shown, also an empty one that is being deleted", () => {
    const graph = graphOf([first, db], { namespaces: ["default", "old"], terminating: ["namespaces/old"] })
    const drawn = draw(factsOf(graph), { show: ["namespaces"] })
    expect(areasOf(drawn).map((name) => drawn.text(`title:namespace:${name}`))).toEqual([
      "Namespace default",
      "Namespace old <terminating> Terminating",
    ])
  })

  test("have a Pod tell of its machine's failure, and say a shared problem once", () => {
    const pods = [first, second, podOf("web-3")].map((pod, i) => (i === 1 ? pod : { ...pod, problem: "Slow" }))
    const { text } = draw(factsOf(graphOf(pods), { hosts: [hostOf("node-1"), hostOf("node-2", { cut: true })] }), {
      show: ["pods"],
    })
    expect(pods.map(({ key }) => text(key).split(" | ").slice(2))).toEqual([
      ["<warning> Slow"],
      ["<warning> node-2 is cut off", "Still counts as ready"],
      [],
    ])
  })
})

describe("the lines between objects", () => {
  const [config, volume] = [objectOf("ConfigMap", "attachment", "a"), objectOf("PersistentVolume", "volume", "b")]
  const drawnAt = (...keys: string[]) => new Map(keys.map((key, i) => [key, rect(100 * i, 0, 10, 10)]))
  const facts = factsOf(
    graphOf(
      [web, first, { ...second, look: "starting" }, config, { ...volume, disk: { node: "node-1", isThere: false } }],
      {
        edges: [edgeOf(first, "uses", config), edgeOf(second, "uses", config, "broken"), edgeOf(web, "owns", first)],
      },
    ),
  )

  test("lead to configuration from its workload, or from a Pod that has started", () => {
    const others = [first.key, second.key, config.key]
    expect(attachmentLinks(t, facts, drawnAt(web.key, ...others, volume.key, "node-1"))).toEqual([
      { from: web.key, to: config.key, state: "active", label: "uses" },
      { from: volume.key, to: "node-1", state: "inactive", label: "disk" },
    ])
    expect(ends(attachmentLinks(t, facts, drawnAt(...others)))).toEqual(["pods/web-1 → configmaps/a"])
  })

  test("have a card for configuration only where it is the subject", () => {
    const cardsWith = (direction: Direction) => [config, volume].map(({ key }) => draw(facts, direction).text(key))
    expect([cardsWith({}), cardsWith({ show: ["pods", "config"] }), cardsWith({ show: ["nodes", "storage"] })]).toEqual(
      [
        ["", ""],
        ["ConfigMap a <ready>", ""],
        ["", "PV b <ready>"],
      ],
    )
  })

  test.each([
    [false, "pods/web-1", "active"],
    [true, "pods/web-2", "broken"],
  ])("draw one call for a workload: the shortest, unless another fails (%s)", (isFailing, from, state) => {
    const [db, pod] = [serviceOf("db"), podOf("db-1")]
    const calls = [second, first].map(({ key }, i) => ({ from: key, to: db.key, isFailing: isFailing && i === 0 }))
    const graph = graphOf([first, second, db, pod], { calls, edges: [edgeOf(db, "selects", pod)] })
    const links = callLinks(t, factsOf(graph), drawnAt(pod.key, first.key, second.key))
    expect([ends(links), links[0]?.state, links[0]?.isOnDemand]).toEqual([[`${from} → pods/db-1`], state, false])
  })
})

describe("a node's meters", () => {
  const running = { ...first, requested: { cpu: 0.5, memory: 0 } }
  const waiting = (cpu: number) =>
    podOf("big", "", { requested: { cpu, memory: 0 }, problem: { say: "noNodeFits", about: {} } })
  function cardOf(pods: GraphObject[], requested: number, detail?: LevelName, width = 400) {
    const allocation = { "node-1": { cpu: { requested, allocatable: 2 }, memory: { requested: 1, allocatable: 8 } } }
    const [sheet, facts] = [sheetOf({}, detail), factsOf(graphOf(pods, { allocation }))]
    return meterCard(sheet, facts, "node-1", metersOf(sheet, facts, ["node-1"]), width)?.rows ?? []
  }

  test("show what a drawn Pod requests or what is scarce, in the longest form that fits", () => {
    const texts = [
      cardOf([running], 1),
      cardOf([running], 1, "spacious", 20),
      cardOf([first], 1.2),
      cardOf([first], 1.25, "dense"),
      cardOf([running], 1, "dense"),
    ]
    expect(texts.map(rowsText)).toEqual(["CPU requests <bar> 1/2", "CPU <bar>", "", "CPU requests <bar> 1.25/2", ""])
  })

  test.each([
    [1.25, 2, []],
    [1.3, 3.3, [{ amount: 1.3, isRefused: true }]],
    [9, 3.4, [{ amount: 9, isRefused: true }]],
  ])("have the outline of a Pod that requests %d CPUs only if it does not fit", (cpu, scale, refused) => {
    expect(cardOf([running, waiting(cpu)], 0.75)[0]?.[0]?.spans[1]).toMatchObject({
      scale,
      capacity: 2,
      parts: [{ amount: 0.25 }, { amount: 0.5 }, ...refused],
    })
  })
})

// The layout of every view, without a browser: over the states of the lessons, and over random clusters.
import * as fc from "fast-check"
import { describe, expect, test } from "vitest"
import { builtinLessons, filesIn, lessonFoldersIn } from "../../../../cli/lesson-folders.ts"
import { caseCount } from "../../../../dev/testing/case-count.ts"
import { en } from "../../../../messages/en.ts"
import { initMessages, translateMessage as t } from "../../../../messages/format.ts"
import { cardSnapshot } from "../../../../teaching/diagnosis/facts/snapshot.ts"
import { attemptsIn, runAttempts } from "../../../../teaching/lessons/check/attempts.ts"
import { directionAt } from "../../../../teaching/lessons/direction.ts"
import { readLesson } from "../../../../teaching/lessons/read/lesson.ts"
import { viewHosts } from "../../../../worker/observers/host-view.ts"
import type { GraphEdge, GraphObject, ObjectGraph } from "../../../../worker/protocol/diagram.ts"
import type { HostView, NodeView } from "../../../../worker/protocol/protocol.ts"
import { viewControlPlane, viewEtcd } from "../../../../worker/views/control-plane-view.ts"
import { viewGraph } from "../../../../worker/views/graph/graph.ts"
import { viewMachines } from "../../../../worker/views/machine/machine-view.ts"
import { MapFeed } from "../../../../worker/views/map/map-feed.ts"
import { viewNetwork } from "../../../../worker/views/network-view.ts"
import { ObjectTracker } from "../../../../worker/views/object-changes.ts"
import { viewPodDetail } from "../../../../worker/views/pod-detail.ts"
import { VisitFeed } from "../../../../worker/views/visits/visit-feed.ts"
import type { HeadlessCluster } from "../../../../world/cluster/headless-cluster.ts"
import { etcdSnapshot } from "../../../../world/cluster/observe.ts"
import { geometryOf } from "../canvas/geometry.ts"
import { placeNotes } from "../canvas/notes.ts"
import { outOfView, revealingAll } from "../canvas/viewport.ts"
import { appearancesOf } from "../cards/appearance.ts"
import type { ClusterFacts } from "../cluster/facts.ts"
import { clusterSubject } from "../cluster/layout.ts"
import { controlPlaneSubject } from "../control-plane/layout.ts"
import { displayOf, type Display } from "../direction.ts"
import { faultsOf, spansOf, textsOf } from "../fixtures/layout-faults.ts"
import { machineSubject } from "../machine/layout.ts"
import { systemOfGraph, type MapFacts } from "../map/facts.ts"
import { networkSubject } from "../network/layout.ts"
import { capacityOf } from "../overview/grid.ts"
import { gridOf } from "../overview/layout.ts"
import { podSubject } from "../pod/layout.ts"
import { contains, overlaps, segmentsOf, type Size } from "../../../widgets/rect.ts"
import { noVisits } from "../visits/flow-links.ts"
import { level } from "./density.ts"
import { layOut, type Layout, type Subject } from "./layout.ts"

initMessages(en)
// The map adds its own messages as it loads.
const [{ mapSubject }, { modelOf }] = await Promise.all([import("../map/layout.ts"), import("../map/model.ts")])

const laptop = { width: 928, height: 590 }
const aboveTerminal = { width: 928, height: 355 }
const besideSite = { width: 586, height: 590 }
const besideEditor = { width: 440, height: 590 }
const desktop = { width: 1380, height: 680 }
/** What the page leaves to the diagram. */
const panes: Readonly<Record<string, Size>> = {
  "1366×700 above the terminal": aboveTerminal,
  "1366×700 beside the site": besideSite,
  "1366×700 with both": { width: 586, height: 367 },
  "1366×700 beside the editor": besideEditor,
  "1366×700 with the editor and the terminal": { ...besideEditor, height: 340 },
  "1920×1080": desktop,
  "a small embed": { width: 700, height: 190 },
  phone: { width: 390, height: 330 },
}

const mapOf = (facts: Pick<MapFacts, "graph" | "appearances" | "visits" | "system" | "display">): Subject =>
  mapSubject(modelOf({ ...facts, named: [], toggled: new Map(), offersVisitors: false }))

function subjectsOf({ kernel }: HeadlessCluster, display: Display): Readonly<Record<string, Subject>> {
  const objects = new ObjectTracker(kernel.setup.epochMicros)
  objects.replaceAll(etcdSnapshot(kernel)?.changes ?? [])
  const hidden = ["kube-system"]
  const [hosts, etcd, graph] = [
    viewHosts(kernel),
    viewEtcd(kernel),
    viewGraph(objects, hidden, {}, { ...display, cluster: cardSnapshot(kernel) }),
  ]
  const nodes = new Map(objects.nodeViews().map((node) => [node.name, node]))
  const appearances = appearancesOf(t, graph)
  const detail = viewPodDetail(objects, cardSnapshot(kernel), undefined, hidden, {})
  const { visits, traffic } = new VisitFeed().take(kernel, objects, { shows: "ways", withCauses: false, speed: 0 })
  const { map } = new MapFeed().take({
    objects,
    cluster: cardSnapshot(kernel),
    graph,
    traffic,
    speed: 0,
    wallMillis: 0,
  })
  const common = { appearances, visits, named: [] }
  return {
    cluster: clusterSubject({ ...common, hosts, nodes, graph, etcd }),
    ...(map && { application: mapOf({ ...common, graph, system: map, display }) }),
    ...(detail && { pod: podSubject({ detail, appearance: appearances.get(detail.object.key), services: ["web"] }) }),
    machine: machineSubject(
      viewMachines(kernel, display).flatMap((machine) =>
        hosts.filter(({ name }) => name === machine.name).map((host) => ({ ...machine, host })),
      ),
      display.machines.length === 0,
    ),
    "control-plane": controlPlaneSubject({
      ...viewControlPlane(kernel, undefined),
      hosts,
      etcd,
      registered: new Map([...nodes].map(([name, { status }]) => [name, status])),
    }),
    network: networkSubject(viewNetwork(kernel, objects.all, hidden), appearances, {}),
  }
}

describe("the states of a lesson", () => {
  const folders = lessonFoldersIn(builtinLessons).filter((folder) => /\/\d\d-[^/]+$/.test(folder))
  const first = Number(process.env["ORRERY_TEST_SEED"] ?? 1) * 8
  const sample = Array.from(
    { length: caseCount(folders.length, 1) },
    (_, i) => folders[(first + i) % folders.length] ?? "",
  )
  test.each(sample.map((folder) => [folder.slice(folder.lastIndexOf("/") + 1), folder]))(
    "%s is laid out without faults @slow",
    (_, folder) => {
      const files = filesIn(folder)
      const lesson = readLesson(files)
      if ("problems" in lesson) throw new Error(JSON.stringify(lesson.problems))
      const previous = new Map<string, Layout>()
      const faults = new Set<string>()
      const onProgress = (cluster: HeadlessCluster, state: Parameters<typeof directionAt>[1]): void => {
        const displays = { directed: displayOf(directionAt(lesson, state)), whole: displayOf() }
        for (const [mode, display] of Object.entries(displays))
          for (const [view, subject] of Object.entries(subjectsOf(cluster, display)))
            for (const [size, pane] of Object.entries(panes)) {
              const name = `${view}, ${mode}, ${size}`
              const layout = layOut(subject, previous.get(name), { t, display, pane })
              previous.set(name, layout)
              for (const fault of faultsOf(layout, { isMap: view === "application" })) faults.add(`${name}: ${fault}`)
            }
      }
      const solution = attemptsIn(files).attempts.filter(({ file }) => file === "solve.txt")
      expect([...runAttempts(lesson, solution, [1], { onProgress })]).toEqual([[""]])
      expect(previous.size).toBeGreaterThan(0)
      expect([...faults]).toEqual([])
    },
    120_000,
  )
})

interface Workload {
  readonly name: string
  /** The index of each Pod's node; any beyond the last is unscheduled. */
  readonly pods: readonly number[]
  readonly isBroken: boolean
  readonly hasService: boolean
}

function factsOf(nodeCount: number, workloads: readonly Workload[]): ClusterFacts {
  const host = (name: string, role: HostView["role"], ...processes: readonly string[]): HostView => ({
    name,
    role,
    zone: "zone-a",
    address: "10.0.0.10",
    condition: "up",
    cut: false,
    processes: processes.map((process) => ({ name: process, condition: "running" })),
  })
  const names = Array.from({ length: nodeCount }, (_, i) => `node-${i + 1}`)
  const hosts = [
    host("control-plane", "control-plane", "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"),
    ...(["laptop", "registry", "users"] as const).map((role) => host(role, role)),
    ...names.map((name) => host(name, "worker", "kubelet", "containerd", "kube-proxy")),
  ]
  const objects: GraphObject[] = []
  const edges: GraphEdge[] = []
  for (const { name, pods, isBroken, hasService } of workloads) {
    const workload = `deployments/default/${name}`
    const add = (kind: string, role: GraphObject["role"], own: string, more: Partial<GraphObject> = {}): string => {
      const key = `${kind.toLowerCase()}s/default/${own}`
      objects.push({
        key,
        kind,
        role,
        name: own,
        namespace: "default",
        workload,
        look: "ready",
        status: "3/3 ready",
        count: "3/3",
        ...more,
      })
      return key
    }
    add("Deployment", "workload", name)
    const replicaSet = add("ReplicaSet", "revision", `${name}-5d7f8c9b4f`, {
      revision: { number: 1, stage: "current" },
    })
    edges.push({ from: workload, to: replicaSet, type: "owns", state: "active" })
    const noEndpoints =
      pods.length === 0 &&
      ({ look: "failed", problem: { say: "noMatch", about: { selector: `app=${name}` } } } as const)
    const service =
      hasService &&
      add("Service", "service", name, { detail: `ClusterIP :80 → 80 · selects app=${name}`, ...noEndpoints })
    for (const [i, node] of pods.entries()) {
      const key = add("Pod", "pod", `${name}-5d7f8c9b4f-x2k${10 + i}`, {
        status: "Running 1/1",
        pod: { node: names[node] ?? "", ip: "10.244.1.2", restarts: 0, standIn: false },
        ...(isBroken && {
          look: "failed",
          status: "CrashLoopBackOff 0/1",
          problem: "Container app exited with code 1 (Error)",
        }),
      })
      edges.push({ from: replicaSet, to: key, type: "owns", state: "active" })
      if (service) edges.push({ from: service, to: key, type: "selects", state: "active" })
    }
  }
  const meters = { cpu: { requested: 0.5, allocatable: 4 }, memory: { requested: 0.5, allocatable: 8 } }
  const graph: ObjectGraph = {
    objects,
    edges,
    allocation: Object.fromEntries(names.map((name) => [name, meters])),
    omitted: 0,
    unscheduled: 0,
  }
  const node = (name: string) => ({ name, host: name, status: "ready", taints: [] }) as unknown as NodeView
  const nodes = new Map(names.map((name) => [name, node(name)]))
  return { hosts, nodes, graph, appearances: appearancesOf(t, graph), etcd: undefined, visits: noVisits, named: [] }
}

const anyWorkloads = fc.uniqueArray(
  fc.record({
    name: fc.constantFrom(
      "web",
      "db",
      "cart",
      "frontend",
      "redis-cart",
      "recommendationservice",
      "a-very-long-name-for-a-small-service",
    ),
    pods: fc.array(fc.nat(6), { maxLength: 6 }),
    isBroken: fc.nat(4).map((n) => n === 4),
    hasService: fc.boolean(),
  }),
  { selector: ({ name }) => name, minLength: 1, maxLength: 7 },
)
const anyPane = fc.constantFrom(...Object.values(panes), laptop)
const anyDisplay = fc.constantFrom(displayOf(), displayOf({ show: ["nodes", "services"], facts: ["ips", "owners"] }))
const withPod = ([first, ...rest]: readonly Workload[], node: number): readonly Workload[] =>
  first ? [{ ...first, pods: [...first.pods, node] }, ...rest] : []

const movedCards = (before: Layout, after: Layout): readonly string[] =>
  before.boxes
    .filter(({ id, rect, description }) => {
      const now = after.boxes.find((box) => box.id === id)?.rect
      return description !== undefined && now !== undefined && (now.x !== rect.x || now.y !== rect.y)
    })
    .map(({ id }) => id)

describe("a random cluster @slow", () => {
  const numRuns = caseCount(1_000, 60)

  test("has no cards that overlap or are too narrow, also after it changes", async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 6 }),
        anyWorkloads,
        anyWorkloads,
        anyPane,
        anyDisplay,
        (nodes, first, second, pane, display) => {
          for (const subjectOf of [
            clusterSubject,
            (facts: ClusterFacts) => mapOf({ ...facts, system: systemOfGraph(facts.graph), display }),
          ]) {
            const before = layOut(subjectOf(factsOf(nodes, first)), undefined, { t, display, pane })
            const after = layOut(subjectOf(factsOf(nodes, second)), before, { t, display, pane })
            const options = { isMap: subjectOf !== clusterSubject }
            expect([...faultsOf(before, options), ...faultsOf(after, options)]).toEqual([])
          }
        },
      ),
      { numRuns },
    )
  })

  test("moves no card for a new Pod whose node has room for it", async () => {
    let withRoom = 0
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 6 }), anyWorkloads, anyPane, anyDisplay, (nodes, random, pane, display) => {
        // The new Pod is a healthy sibling of one on the first node, so its size is known.
        const workloads = withPod(
          random.map((each, i) => (i === 0 ? { ...each, isBroken: false } : each)),
          0,
        )
        const before = layOut(clusterSubject(factsOf(nodes, workloads)), undefined, { t, display, pane })
        const inNode = before.boxes.filter(({ parent }) => parent === "group:node-1")
        const pods = inNode.filter(({ id }) => id.startsWith("pods/"))
        const sibling = pods.find(({ object }) => object?.workload.endsWith(`/${workloads[0]?.name}`))
        const floor = Math.min(...inNode.filter((box) => !pods.includes(box)).map(({ rect }) => rect.y))
        const room = floor - Math.max(...pods.map(({ rect }) => rect.y + rect.height))
        if (room < (sibling?.rect.height ?? Infinity) + 18) return
        withRoom++
        const after = layOut(clusterSubject(factsOf(nodes, withPod(workloads, 0))), before, { t, display, pane })
        expect(movedCards(before, after)).toEqual([])
      }),
      { numRuns },
    )
    expect(withRoom).toBeGreaterThan(numRuns / 10)
  })
})

const web: Workload = { name: "web", pods: [0, 1, 2], isBroken: false, hasService: true }

test.each([laptop, aboveTerminal])("a Pod that is created and then scheduled moves nothing at %j", (pane) => {
  const viewport = { t, display: displayOf(), pane }
  const start = layOut(clusterSubject(factsOf(3, [web])), undefined, viewport)
  const pending = layOut(clusterSubject(factsOf(3, withPod([web], 9))), start, viewport)
  const scheduled = layOut(clusterSubject(factsOf(3, withPod([web], 1))), pending, viewport)
  expect(start.fits).toBe(true)
  expect([...movedCards(start, pending), ...movedCards(start, scheduled)]).toEqual([])
})

const nodesOnly = displayOf({ show: ["nodes"] })

test("a small cluster grows with its pane", () => {
  const zoomIn = (pane: Size): number =>
    layOut(clusterSubject(factsOf(3, [web])), undefined, { t, display: nodesOnly, pane }).zoom
  const desktopBesideSite = { width: 880, height: 970 }
  expect([besideSite, laptop, desktop, desktopBesideSite].map(zoomIn)).toEqual([1, 1.3, 1.5, 1.3])
})

test.each(Object.entries(panes))("three nodes stand in one row or one column at %s", (_, pane) => {
  const { rects, fits } = layOut(clusterSubject(factsOf(3, [web])), undefined, { t, display: nodesOnly, pane })
  expect([1, 3]).toContain(new Set(["node-1", "node-2", "node-3"].map((name) => rects.get(name)?.x)).size)
  expect(fits).toBe(true)
})

function withObjects(facts: ClusterFacts, change: (object: GraphObject) => GraphObject): ClusterFacts {
  const graph = { ...facts.graph, objects: facts.graph.objects.map(change) }
  return { ...facts, graph, appearances: appearancesOf(t, graph) }
}

test.each([2, 3])("%i nodes stand in one row beside every tool of a lesson", (count) => {
  for (const pane of [laptop, aboveTerminal, besideSite, besideEditor]) {
    const { rects } = layOut(clusterSubject(factsOf(count, [web])), undefined, { t, display: displayOf(), pane })
    expect(rects.get(`node-${count}`)?.y).toBe(rects.get("node-1")?.y)
  }
})

test("siblings have cards of one size, however wide the letters of their names are @medium", () => {
  const suffixes: Readonly<Record<string, string>> = { x2k10: "ljlft", x2k11: "mw4q8" }
  const facts = withObjects(factsOf(3, [{ ...web, name: "report", pods: [0, 1, 1, 1, 2] }]), (object) => ({
    ...object,
    name: object.name.replace(/x2k1\d/, (suffix) => suffixes[suffix] ?? suffix),
  }))
  for (let width = 440; width < 1200; width += 20) {
    const { boxes } = layOut(clusterSubject(facts), undefined, { t, display: nodesOnly, pane: { width, height: 300 } })
    const sizes = boxes.filter(({ id }) => id.startsWith("pods/")).map(({ rect }) => `${rect.width}×${rect.height}`)
    expect(new Set(sizes).size, `at ${width}`).toBe(1)
  }
})

test.each(Object.entries(panes))("a workload's calls are one line that crosses no card at %s", (_, pane) => {
  const plain = factsOf(
    3,
    ["web", "db", "api"].map((name) => ({ ...web, name })),
  )
  const calls = [10, 11].map((n) => ({
    from: `pods/default/web-5d7f8c9b4f-x2k${n}`,
    to: "services/default/api",
    isFailing: n === 10,
  }))
  const subject = clusterSubject({ ...plain, graph: { ...plain.graph, calls } })
  const { wires, boxes, width } = layOut(subject, undefined, { t, display: displayOf(), pane })
  const lines = wires.filter(({ purpose }) => purpose === "call")
  const segments = lines.flatMap(({ points }) => segmentsOf(points))
  expect(lines).toMatchObject([{ state: "broken" }])
  expect(boxes.filter(({ object, rect }) => object && segments.some((each) => overlaps(each, rect)))).toEqual([])
  expect(width).toBeLessThanOrEqual(pane.width)
})

test("a node's meter has a block for each Pod, and the outline of one that does not fit", () => {
  const facts = withObjects(factsOf(1, [{ ...web, pods: [0, 9] }]), (object) =>
    object.pod?.node === ""
      ? { ...object, requested: { cpu: 3.75, memory: 0 }, problem: { say: "noNodeFits", about: { reasons: "" } } }
      : { ...object, requested: { cpu: 0.375, memory: 0 } },
  )
  const { boxes } = layOut(clusterSubject(facts), undefined, { t, display: displayOf(), pane: laptop })
  expect(boxes.flatMap(spansOf).filter(({ type }) => type === "bar")).toMatchObject([
    { capacity: 4, parts: [{ amount: 0.125 }, { amount: 0.375 }, { amount: 3.75, isRefused: true }] },
  ])
})

test("a node that offers a GPU has a meter for it, with the outline of a Pod that waits for one", () => {
  const gpu = "nvidia.com/gpu"
  const facts = withObjects(factsOf(2, [{ ...web, pods: [0, 9] }]), (object) => ({
    ...object,
    requestedExtended: { [gpu]: 1 },
    ...(object.pod?.node === "" && { problem: { say: "noNodeFits", about: { reasons: "" } } }),
  }))
  const extended = { [gpu]: { requested: 1, allocatable: 1 } }
  const allocation = { ...facts.graph.allocation, "node-1": { ...facts.graph.allocation["node-1"]!, extended } }
  const subject = clusterSubject({ ...facts, graph: { ...facts.graph, allocation } })
  const { boxes } = layOut(subject, undefined, { t, display: displayOf(), pane: laptop })
  expect(boxes.flatMap(spansOf).filter(({ type }) => type === "bar")).toMatchObject([
    { capacity: 1, parts: [{ amount: 0 }, { amount: 1 }, { amount: 1, isRefused: true }] },
  ])
})

describe("five Deployments, five Services and a dead node above the terminal", () => {
  const names = ["frontend", "catalog", "checkout", "cache", "postgres"]
  const problem = { say: "evictionDue", about: { time: "12:07:40" } } as const
  const facts = withObjects(
    factsOf(
      3,
      names.map((name) => ({ ...web, name })),
    ),
    (object) => (object.pod?.node === "node-2" ? { ...object, look: "unknown", problem } : object),
  )
  const hosts = facts.hosts.map((host): HostView => (host.name === "node-2" ? { ...host, condition: "down" } : host))
  const subject = clusterSubject({ ...facts, hosts, named: ["services/default/cache"] })
  const layout = layOut(subject, undefined, { t, display: displayOf(), pane: aboveTerminal })

  test("fit with detail to spare, and the fault is stated once", () => {
    expect([layout.fits, faultsOf(layout)]).toEqual([true, []])
    expect(layout.level).toBeLessThan(level.packed)
    expect(layout.boxes.flatMap(textsOf).filter((text) => text.includes("12:07:40"))).toHaveLength(1)
  })

  test("only a named Service keeps its wires", () => {
    const wired = layout.wires.filter(({ isOnDemand }) => !isOnDemand).map(({ from }) => from)
    expect(new Set(wired)).toEqual(new Set(["services/default/cache"]))
  })
})

test("a removed machine keeps its place while it has Pods or a step names it", () => {
  const viewport = { t, display: nodesOnly, pane: laptop }
  const before = layOut(clusterSubject(factsOf(3, [web])), undefined, viewport)
  const afterRemoval = (pods: readonly number[], named: readonly string[]): Layout => {
    const facts = factsOf(3, [{ ...web, pods }])
    const hosts = facts.hosts.filter(({ name }) => name !== "node-2")
    return layOut(
      clusterSubject({ ...facts, hosts, named, graph: { ...facts.graph, removedMachines: ["node-2"] } }),
      before,
      viewport,
    )
  }
  expect(movedCards(before, afterRemoval([0, 1, 2], []))).toEqual([])
  expect(afterRemoval([0, 0, 2], ["node-2"]).rects.get("node-2")).toEqual(before.rects.get("node-2"))
  expect(afterRemoval([0, 0, 2], []).rects.has("node-2")).toBe(false)
})

test("the camera shows all that a step names, or else the first of them", () => {
  const offsetFor = (...tops: readonly number[]): number =>
    revealingAll(
      { x: 0, y: 0, zoom: 1 },
      tops.map((y) => ({ x: 0, y, width: 100, height: 40 })),
      { width: 500, height: 300 },
    ).y
  expect([offsetFor(400, 600), offsetFor(400, 900)]).toEqual([-348, -392])
})

test("a long name among many Services stays on one line", () => {
  const workloads = ["web", "api", "cache", "db", "ingress-nginx-controller"].map((name) => ({ ...web, name }))
  const pane = { width: 586, height: 367 }
  const { rects } = layOut(clusterSubject(factsOf(3, workloads)), undefined, { t, display: displayOf(), pane })
  expect(rects.get("services/default/ingress-nginx-controller")?.height).toBeLessThan(30)
})

test("two Services without endpoints keep readable cards beside the site", () => {
  const workloads = [web, { ...web, name: "cart", pods: [] }, { ...web, name: "db", pods: [] }]
  const pane = { width: 586, height: 367 }
  const layout = layOut(clusterSubject(factsOf(3, workloads)), undefined, { t, display: displayOf(), pane })
  const services = layout.boxes.filter(({ id }) => id.startsWith("services/"))
  expect(services).toHaveLength(3)
  for (const { rect } of services) expect(rect.width).toBeGreaterThan(2 * rect.height)
})

test.each([
  [3, 110],
  [30, 30],
  [100, 100],
  [1_000, 10],
])("the overview has a square for each Pod of %i nodes with %i each", (nodes, perNode) => {
  const facts = { ...factsOf(nodes, [{ ...web, pods: [] }]), overview: { perNode, unscheduled: 5 } }
  const layout = layOut(clusterSubject(facts), undefined, { t, display: displayOf(), pane: laptop })
  const grid = gridOf(layout, `node-${nodes}`)
  expect(grid && capacityOf(grid)).toBeGreaterThanOrEqual(perNode)
  expect(faultsOf(layout)).toEqual([])
  expect(layout.fits).toBe(true)
})

test("the overview keeps its nodes readable when broken Services overflow the pane", () => {
  const broken = Array.from({ length: 9 }, (_, i) => ({ ...web, name: `broken-${i}`, pods: [], isBroken: true }))
  const facts = { ...factsOf(3, broken), overview: { perNode: 100, unscheduled: 0 } }
  const pane = { width: 586, height: 367 }
  const layout = layOut(clusterSubject(facts), undefined, { t, display: displayOf(), pane })
  expect(gridOf(layout, "node-1")?.cell).toBeGreaterThanOrEqual(7)
  expect(layout.boxes.flatMap(textsOf)).toContain("node-1")
})

test("cards out of view are listed from below the pane, and then from the top", () => {
  const [above, inside, cut, below] = [0, 200, 395, 600].map((y) => ({ x: 0, y, width: 100, height: 40 }))
  const rects = [above, inside, below, cut].filter((each) => each !== undefined)
  expect(outOfView({ x: 0, y: -100, zoom: 1 }, rects, { width: 500, height: 300 })).toEqual([cut, below, above])
})

test("a button and a callout cover no card and stay in the pane", () => {
  const layout = layOut(clusterSubject(factsOf(3, [web])), undefined, { t, display: displayOf(), pane: laptop })
  const geometry = geometryOf(layout)
  const bounds = { x: 0, y: 0, ...laptop }
  const target = layout.rects.get("pods/default/web-5d7f8c9b4f-x2k12") ?? bounds
  const notes = placeNotes(
    [
      { type: "action", text: "Delete Pod", target },
      { type: "callout", text: "One of three replicas", target },
    ],
    geometry,
    bounds,
  )
  expect(notes).toHaveLength(2)
  for (const { rect } of notes)
    expect([contains(bounds, rect), geometry.obstacles.some((card) => overlaps(card, rect))]).toEqual([true, false])
})

// The map's layout, over generated systems and published ones.
import * as fc from "fast-check"
import { describe, expect, test } from "vitest"
import { MapWatcher, runningManifests, type MapFrame } from "../../../../dev/page-testing/map-watcher.ts"
import { caseCount } from "../../../../dev/testing/case-count.ts"
import { sharedFolder } from "../../../../dev/testing/tables.ts"
import { en } from "../../../../messages/en.ts"
import { initMessages, translateMessage as t } from "../../../../messages/format.ts"
import { systemMap } from "../../../../messages/map.ts"
import type { FaultName } from "../../../../worker/protocol/map.ts"
import { appearancesOf } from "../cards/appearance.ts"
import { displayOf } from "../direction.ts"
import { faultsOf } from "../fixtures/layout-faults.ts"
import { mapFactsOf, type HealthShape, type SystemShape } from "../fixtures/systems.ts"
import { layOut, type Layout } from "../layout/layout.ts"
import type { Size } from "../../../widgets/rect.ts"
import type { MapFacts } from "./facts.ts"

initMessages(en)
// The map adds its own messages as it loads.
const [{ mapSubject }, { modelOf }] = await Promise.all([import("./layout.ts"), import("./model.ts")])

const layoutOf = (facts: MapFacts, pane: Size, previous?: Layout): Layout =>
  layOut(mapSubject(modelOf(facts)), previous, { t, display: facts.display, pane })

const allFaultsOf = (layout: Layout): readonly string[] => faultsOf(layout, { isMap: true })

const placesOf = ({ boxes, zoom }: Layout): readonly string[] =>
  boxes.flatMap(({ id, description, rect }) => (description ? `${id} at ${rect.x * zoom}, ${rect.y * zoom}` : []))

const names = [
  ..."web db api cart ads queue search frontend payments redis-cart ledger-writer recommendationservice".split(" "),
  "a-very-long-name-for-a-small-service",
  "opentelemetry-demo-frauddetectionservice",
]
const anyPane = fc.constantFrom<Size>(
  { width: 930, height: 407 },
  { width: 390, height: 330 },
  { width: 390, height: 640 },
  { width: 586, height: 367 },
  { width: 700, height: 190 },
  { width: 1380, height: 680 },
  { width: 1920, height: 960 },
)
const sometimes = <T>(value: fc.Arbitrary<T>, oneIn: number): fc.Arbitrary<T | undefined> =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: oneIn - 1 }, { arbitrary: value, weight: 1 })

function anySystem(isOpen: fc.Arbitrary<boolean | undefined>): fc.Arbitrary<SystemShape> {
  const workload = fc.record({
    name: fc.constantFrom(...names),
    namespace: fc.nat(2),
    replicas: fc.integer({ min: 1, max: 4 }),
    isStore: fc.nat(3).map((n) => n === 3),
    entrance: sometimes(fc.constantFrom("offered", "visited"), 5),
    isOpen,
  })
  const kind = fc.constantFrom("needed", "needed", "needed", "optional", "start", "unused")
  return fc
    .record({
      namespaces: fc.constantFrom(["default"], ["default"], ["shop", "data"], ["a", "b", "a-long-namespace-name"]),
      workloads: fc.uniqueArray(workload, { selector: ({ name }) => name, minLength: 1, maxLength: 12, size: "max" }),
      calls: fc.array(fc.record({ from: fc.nat(11), to: fc.nat(11), kind }), { maxLength: 20, size: "max" }),
    })
    .map(({ namespaces, workloads, calls }) => ({
      workloads: workloads.map((each) => ({ ...each, namespace: namespaces[each.namespace] ?? namespaces[0] })),
      calls: calls.map((call) => ({ ...call, from: call.from % workloads.length, to: call.to % workloads.length })),
    }))
}

const anyHealth: fc.Arbitrary<HealthShape> = fc.record({
  faults: fc.array(sometimes(fc.constantFrom(...(Object.keys(systemMap.fault) as FaultName[])), 2), {
    maxLength: 12,
    size: "max",
  }),
  failures: fc.array(sometimes(fc.constantFrom("stops", "blocked", "passes"), 2), { maxLength: 20, size: "max" }),
})

describe("a generated system @medium", () => {
  const numRuns = caseCount(2_000, 40)

  test("has no overlap, and no line through a card or a text", async () => {
    const system = anySystem(sometimes(fc.boolean(), 3))
    await fc.assert(
      fc.property(
        system,
        anyHealth,
        fc.boolean(),
        anyPane,
        (shape: SystemShape, health: HealthShape, isDnsDown: boolean, pane: Size) => {
          expect(allFaultsOf(layoutOf(mapFactsOf(shape, { ...health, isDnsDown }), pane))).toEqual([])
        },
      ),
      { numRuns },
    )
  })

  // An open card grows with the words of its faults.
  test("moves no closed card when only its health changes", async () => {
    const system = anySystem(fc.constant(false))
    await fc.assert(
      fc.property(system, anyHealth, anyPane, (shape: SystemShape, health: HealthShape, pane: Size) => {
        const before = layoutOf(mapFactsOf(shape), pane)
        const during = layoutOf(mapFactsOf(shape, health), pane, before)
        expect(placesOf(during)).toEqual(placesOf(before))
        expect(placesOf(layoutOf(mapFactsOf(shape), pane, during))).toEqual(placesOf(before))
      }),
      { numRuns },
    )
  })
})

test.each([
  { replicas: 8, pane: { width: 930, height: 340 }, drawn: 8 },
  { replicas: 30, pane: { width: 930, height: 240 }, drawn: 6 },
  { replicas: 8, pane: { width: 390, height: 230 }, drawn: 1 },
])("a card with $replicas Pods that is opened by hand is no higher than its pane", ({ replicas, pane, drawn }) => {
  const workloads = ["web", "api", "db"].map((name, i) => ({ name, namespace: "default", replicas, isOpen: i === 1 }))
  const { boxes, rects } = layoutOf(mapFactsOf({ workloads, calls: [] }), pane)
  expect(rects.get("deployments/default/api")?.height).toBeLessThan(pane.height)
  expect(boxes.filter(({ id }) => id.startsWith("pods/"))).toHaveLength(drawn)
})

test("a map of open cards that did not fit folds again when they change", () => {
  const pane = { width: 660, height: 215 }
  const shapeWith = (replicas: number): SystemShape => ({
    workloads: ["web", "api"].map((name) => ({ name, namespace: "default", replicas })),
    calls: [{ from: 0, to: 1, kind: "needed" }],
  })
  const cut = { ...layoutOf(mapFactsOf(shapeWith(1)), pane), fits: false }
  const facts = mapFactsOf(shapeWith(12))
  expect(layoutOf(facts, pane, cut).height).toBe(layoutOf(facts, pane).height)
})

const systems = sharedFolder("manifests/systems")
/** 930×440, less the map's bar. */
const laptop = { width: 930, height: 407 }

const factsIn = ({ graph, visits, system }: MapFrame): MapFacts => ({
  graph,
  visits,
  system,
  appearances: appearancesOf(t, graph),
  display: displayOf(),
  named: [],
  toggled: new Map(),
  offersVisitors: true,
})

describe.skipIf(!systems)("a published system (needs the shared manifests) @slow", () => {
  test.each([
    { file: "boutique.yaml", pane: laptop, stopped: "deployment/redis-cart" },
    { file: "bank-of-anthos", pane: laptop, stopped: "statefulset/ledger-db" },
    { file: "aks-store.yaml", pane: laptop, stopped: "statefulset/rabbitmq" },
    {
      file: "opentelemetry-demo.yaml",
      pane: { width: 1920, height: 960 },
      stopped: "deployment/opentelemetry-demo-cartservice",
      namespace: "otel-demo",
    },
  ])("$file fits whole, and stays in place without $stopped", ({ file, pane, stopped, namespace = "default" }) => {
    const watcher = new MapWatcher(runningManifests(`${systems}/${file}`, { nodes: 6, namespace, span: 120 }))
    const healthy = watcher.look()
    const before = layoutOf(factsIn(healthy), pane)
    expect.soft(healthy.system.faults).toEqual([])
    expect.soft([before.fits, allFaultsOf(before)]).toEqual([true, []])

    expect(watcher.cluster.enter(`kubectl scale ${stopped} -n ${namespace} --replicas=0`)).toBe("")
    const broken = watcher.after(6)
    const after = layoutOf(factsIn(broken), pane, before)
    expect
      .soft(broken.system.faults.filter(({ role }) => role !== "affected"))
      .toMatchObject([{ key: stopped.replace("/", `s/${namespace}/`), say: "scaledToZero" }])
    expect([placesOf(after), allFaultsOf(after)]).toEqual([placesOf(before), []])

    expect(watcher.cluster.enter("kubectl scale deployment coredns -n kube-system --replicas=0")).toBe("")
    const withoutDns = layoutOf(factsIn(watcher.after(8)), pane, after)
    const [dns, others] = [true, false].map((is) =>
      placesOf(withoutDns).filter((each) => each.includes("kube-dns") === is),
    )
    expect([dns?.length, others, allFaultsOf(withoutDns)]).toEqual([1, placesOf(before), []])
  })
})

import { describe, expect, test } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { seconds } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { objectWith } from "../../dev/testing/stored-cluster.ts"
import type { Lane } from "../history/contract.ts"
import type { Target } from "../traffic/flows.ts"
import type { ScenePlan, SceneRun } from "./choose-scene.ts"
import { entranceOf } from "./entrance.ts"
import { momentOf } from "./moment.ts"
import { notesOf } from "./notes.ts"
import { obstaclesIn } from "./obstacles.ts"

/** `looks` are by the second at which each begins. The last one ends at 120 s. */
function spansOf(looks: Record<number, string>) {
  const starts = Object.keys(looks).map(Number)
  return starts.map((from, i) => ({ from, until: starts[i + 1] ?? 120, look: looks[from], state: looks[from] }))
}

describe("a note", () => {
  const mark = (type: string, at: number, count?: number) => ({ type, at, ...(count && { failures: [count, 3] }) })
  const pod = {
    spec: { containers: [{ name: "c", livenessProbe: { periodSeconds: 5, timeoutSeconds: 2 } }] },
  } as unknown as Pod

  test.each([
    [
      "about a kill lasts until the restart",
      { 0: "failed" },
      [mark("outOfMemory", 10), mark("restart", 30)],
      ["outOfMemory 10-30"],
    ],
    [
      "about a signal needs a terminating Pod",
      { 0: "ready", 50: "terminating" },
      [mark("sigterm", 10), mark("sigkill", 60)],
      ["sigkill 60-120"],
    ],
    [
      "about one failure lasts until the next probe has ended",
      { 0: "ready" },
      [mark("liveness", 10, 1), mark("readiness", 20, 2)],
      ["liveness 10-17 1,3", "readiness 20-31 2,3"],
    ],
    [
      "about the last failure lasts until the Pod is ready",
      { 0: "ready", 10: "notReady", 40: "ready" },
      [mark("readiness", 10, 3)],
      ["readiness 10-40 3,3"],
    ],
    [
      "counts nothing, and is not repeated, while the Pod is not ready",
      { 0: "notReady", 70: "terminating" },
      [mark("readiness", 10, 1), mark("readiness", 20, 2)],
      ["readiness 10-70"],
    ],
    [
      "about a liveness kill ends with a quick restart",
      { 0: "ready" },
      [mark("liveness", 10, 3), mark("restart", 12)],
      ["liveness 10-12 3,3"],
    ],
    [
      "about a liveness kill outlasts a slow one",
      { 0: "ready", 11: "notReady", 50: "ready" },
      [mark("liveness", 10, 3), mark("restart", 12), mark("readiness", 20, 1)],
      ["liveness 10-50 3,3"],
    ],
  ])("%s", (_, looks, marks, expected) => {
    const notes = notesOf({ spans: spansOf(looks), marks, delays: [] } as unknown as Lane, pod)
    const texts = notes.map(
      (note) => "mark" in note && `${note.mark} ${note.from}-${note.until} ${note.failures?.join() ?? ""}`.trim(),
    )
    expect(texts).toEqual(expected)
  })

  test("names a wait, unless that is for a probe", () => {
    const delays = ["probe", "probeFailures", "backOff"].map((type) => ({ from: 1, until: 2, type }))
    expect(notesOf({ spans: [], marks: [], delays } as unknown as Lane)).toEqual([
      { from: 1, until: 2, wait: "backOff" },
    ])
  })
})

const services = [
  objectWith("Service", {}, { spec: { clusterIP: "10.96.0.5", selector: {}, ports: [{ nodePort: 30_080 }] } }),
  objectWith("Service", { name: "db" }, { spec: { clusterIP: "None", selector: {} } }),
  objectWith("Service", { name: "manual" }, { spec: { clusterIP: "10.96.0.6" } }),
] as ApiObject[]
const byName = (name: string) => ({ type: "name", name: `${name}.svc.cluster.local` })
const web = { kind: "Service", name: "web", hasRules: true }

test.each([
  [[byName("web.shop"), { type: "address", address: "10.96.0.5" }], web, ["shop/web"]],
  [
    [
      { type: "node", port: 30_080 },
      { type: "entrance", name: "svc/web" },
    ],
    web,
    ["shop/web"],
  ],
  [[byName("db.shop")], { kind: "Service", name: "db" }, ["shop/db"]],
  [[byName("manual.shop")], { kind: "Service", name: "manual" }, ["shop/manual"]],
  [[byName("web.blog")], { kind: "", name: "web" }, []],
  [[{ type: "node", port: 80 }], { kind: "", name: "node:80" }, []],
  [[{ type: "entrance", name: "ingress/web" }], { kind: "Ingress", name: "web" }, []],
  [[byName("web.shop"), { type: "entrance", name: "gateway/edge" }], { kind: "", name: "web, edge" }, ["shop/web"]],
])("the entrance names where the users' requests go: %j", (targets, label, keys) => {
  expect(entranceOf(targets as Target[], services)).toEqual({ label, services: keys })
})

test("a refused eviction is an obstacle until a drain would have tried again", () => {
  const entries = [
    ["old", 4, 429, "eviction"],
    ["a", 4.5, 429, "eviction"],
    ["b", 9, 201, "eviction"],
    ["c", 9, 429, ""],
  ] as const
  const audit = {
    total: entries.length,
    entries: new Map(
      entries.map(([name, at, code, subresource], i) => [
        i + 1,
        { name, namespace: "shop", answeredAt: seconds(at), code, subresource },
      ]),
    ),
  }
  const kernel = { now: seconds(10), hosts: [], inspect: () => [{ audit }] } as unknown as Kernel
  expect([...obstaclesIn(kernel)]).toEqual([["pods/shop/a", "disruptionBudget"]])
})

describe("a figure rests", () => {
  const plan = { subject: "pods", gauges: [], workloads: ["web"] } as unknown as ScenePlan
  const runWith = (looks: Record<number, string>, more = {}) =>
    ({
      scene: { pods: [{ workload: "web", spans: spansOf(looks) }], workloads: [], nodes: [], ...more },
    }) as unknown as SceneRun
  const momentIn = (...runs: SceneRun[]) => momentOf(runs, plan, { from: 0, until: 120 })

  /** Requests that are refused at once, sent every ten seconds. */
  function losing(count: number) {
    const each = (value: number) => Array.from({ length: count }, () => value)
    const outcomes = [{ outcome: "refused", count: 1 }]
    return runWith(
      { 0: "ready" },
      { traffic: { perDot: 1, ticksPerSecond: 1, gaps: each(10), waits: each(0), outcomeIndexes: each(0), outcomes } },
    )
  }

  test("in the middle of the first lasting stretch in which the runs differ", () => {
    const other = runWith({ 0: "ready", 10: "failed", 12: "ready", 40: "failed", 50: "ready", 80: "failed" })
    expect(momentIn(runWith({ 0: "ready" }), other)).toBe(45)
  })

  test("where its only run is not well", () => {
    expect([momentIn(runWith({ 0: "ready", 100: "failed" })), momentIn(runWith({ 0: "ready" }))]).toEqual([110, 60])
    const members = [{ spans: [{ from: 0, until: 20, role: "leader" }] }]
    expect(momentIn(runWith({ 0: "failed", 10: "ready" }, { members }))).toBe(70)
  })

  test("a third of the way through the losses, if the setting decides them", () => {
    expect(momentIn(losing(0), losing(6))).toBeCloseTo(32.4)
    expect(momentIn(losing(6), losing(6))).toBe(60)
  })
})

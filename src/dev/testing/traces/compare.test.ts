import { describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { exclusionOf, compare } from "./compare.ts"
import { fieldsChanged } from "./fields.ts"
import { alignSiblings, netEffects } from "./load.ts"
import type { Row, Trace } from "./row.ts"
import type { TraceScenario } from "./scenario.ts"

const scenario: TraceScenario = {
  name: "made up",
  startsAt: seconds(0),
  actions: [{ mark: "pulled", host: "node-1", input: { type: "host/crash" } }],
  omitted: {},
  until: { mark: "end", nth: 1 },
  rows: () => true,
  periodicRows: [{ rows: ({ resource }) => resource === "leases", millisMin: 10_000, millisMax: 10_400 }],
  ranges: [{ rows: ({ object }) => object === "open", since: "pulled", secondsMin: 40, secondsMax: 55 }],
  absent: [
    { name: "status.colour", why: "not simulated" },
    { rows: ({ object }) => object === "ghost", why: "not compared" },
  ],
  stalls: [],
  deviations: [],
}

const row = (t: number, object: string, more: Partial<Row> = {}): Row => ({
  t,
  who: "kubelet:node-1",
  verb: "patch",
  resource: "nodes",
  subresource: "",
  object,
  fields: ["spec.size"],
  text: "",
  gap: undefined,
  ...more,
})
const heartbeat = (t: number): Row =>
  row(t, "node-1", { resource: "leases", verb: "update", fields: ["spec.renewTime"], gap: 10_200 })

const marks = [
  { t: 20_000, text: "pulled" },
  { t: 90_000, text: "end" },
]
const recorded: Trace = {
  marks,
  rows: [
    heartbeat(3_000),
    heartbeat(13_200),
    row(20_100, "a"),
    row(20_150, "b"),
    row(20_300, "a", { fields: ["spec.colour"] }),
    row(65_000, "open"),
    row(66_000, "paint", { fields: ["status.colour"] }),
  ],
}

const problems = (rows: readonly Row[]): readonly string[] =>
  compare(scenario, recorded, { marks, rows }).disagreements.map(
    ({ row: { object }, problem }) => `${object}: ${problem.replaceAll(/\s+/g, " ")}`,
  )
const ours = recorded.rows.slice(0, -1)
const withChange = (index: number, change: Partial<Row>): readonly Row[] =>
  ours.map((each, i) => (i === index ? { ...each, ...change } : each))

describe("comparing two traces", () => {
  test("identical traces agree, and fields that are not simulated do not count", () => {
    const { rows, disagreements, uncounted } = compare(scenario, recorded, { marks, rows: ours })
    expect([rows, disagreements, uncounted.map(({ object }) => object)]).toEqual([6, [], ["paint"]])
  })

  test("rows that are not simulated are listed if recorded, and ignored otherwise", () => {
    const { rows, disagreements, uncounted } = compare(
      scenario,
      { marks, rows: [...recorded.rows, row(67_000, "ghost")] },
      { marks, rows: [...ours, row(21_000, "ghost", { fields: ["spec.sheet"] })] },
    )
    expect([
      rows,
      disagreements,
      uncounted.map((each) => `${each.object}: ${exclusionOf(each, scenario)?.why}`),
    ]).toEqual([6, [], ["paint: not simulated", "ghost: not compared"]])
  })

  test("reports a row that is late, early, missing, extra or from another client", () => {
    expect(problems(withChange(4, { t: 20_400 }))).toEqual([])
    expect(problems(withChange(4, { t: 20_600 }))).toEqual([`a: 600 ms after "pulled", not 50 to 550`])
    expect(problems(ours.toSpliced(4, 1))).toEqual(["a: missing here"])
    expect(problems([...ours, row(70_000, "c")])).toEqual(["c: only here"])
    expect(problems(withChange(4, { who: "kubectl" }))).toEqual([
      "a: here it is: 20300.0 kubectl patch nodes a spec.colour",
    ])
    expect(problems(withChange(4, { fields: ["spec.size"] }))).toEqual([
      "a: here it is: 20300.0 kubelet:node-1 patch nodes a spec.size (also spec.size, not spec.colour)",
    ])
  })

  test("checks the order of rows that were recorded at least 100 ms apart", () => {
    expect(problems(withChange(3, { t: 20_090 }))).toEqual([])
    expect(problems(withChange(4, { t: 20_140 }))).toEqual([
      "a: comes before: 20150.0 kubelet:node-1 patch nodes b spec.size",
    ])
  })

  test("accepts a nondeterministic time within its range", () => {
    expect(problems(withChange(5, { t: 74_900 }))).toEqual([])
    expect(problems(withChange(5, { t: 59_900 }))).toEqual([`open: 39900 ms after "pulled", not 40000 to 55000`])
  })

  test("allows periodic rows any phase, but checks their interval and when they stop", () => {
    expect(problems([heartbeat(8_000), ...ours.slice(2)])).toEqual([])
    expect(problems(ours.slice(2))).toEqual(
      Array.from({ length: 2 }, () => `node-1: 0 times here, 2 times there, before "pulled"`),
    )
    expect(problems([...ours, heartbeat(30_000)])).toEqual([`node-1: 1 times here, 0 times there, before "end"`])
    expect(problems(withChange(0, { gap: 12_000 }))).toEqual(["node-1: only here"])
  })
})

describe("on a busy machine", () => {
  const statusWrite = (t: number, ...fields: readonly string[]): Row =>
    row(t, "shop/web", {
      who: "kcm:replicaset-controller",
      verb: "update",
      resource: "replicasets",
      subresource: "status",
      fields,
    })

  test("merges a controller's consecutive status writes into their net effect, and keeps later ones separate", () => {
    const merged = netEffects(
      [
        statusWrite(0, "+status.ready"),
        statusWrite(900, "status.ready", "+status.failed"),
        statusWrite(1_800, "-status.failed"),
        statusWrite(9_000, "-status.ready"),
      ],
      1_000,
    )
    expect(merged.map(({ t, fields }) => [t, fields])).toEqual([
      [1_800, ["+status.ready"]],
      [9_000, ["-status.ready"]],
    ])
  })

  test("counts a Pod as removed when the scheduler marks it, not only when it is deleted", () => {
    const pod = (t: number, name: string, more: Partial<Row>): Row =>
      row(t, `shop/${name}`, { resource: "pods", fields: [], ...more })
    const created = ["web-#1", "web-#2"].map((name, i) =>
      pod(i, name, { who: "kcm:replicaset-controller", verb: "create" }),
    )
    const preempted = (name: string): Row[] => [
      pod(500, name, { who: "scheduler", subresource: "status", fields: ["+status.conditions[DisruptionTarget]"] }),
      pod(600, name, { who: "scheduler", verb: "delete" }),
    ]
    const aligned = alignSiblings(
      { marks: [], rows: [...created, ...preempted("web-#2")] },
      { marks: [], rows: [...created, ...preempted("web-#1")] },
    )
    expect(aligned.rows.slice(2).map(({ object, verb }) => `${verb} ${object}`)).toEqual([
      "patch shop/web-#2",
      "delete shop/web-#2",
    ])
  })

  test("matches Pods of one owner by their creation and deletion times, not by their numbers", () => {
    const pod = (t: number, name: string, verb: string): Row =>
      row(t, `shop/${name}`, { who: "kcm:replicaset-controller", verb, resource: "pods", fields: [] })
    const trace = (...rows: readonly Row[]): Trace => ({
      marks: [
        { t: 0, text: "begun" },
        { t: 5_000, text: "$ kubectl get pods" },
      ],
      rows,
    })
    const recorded = trace(pod(10, "web-#1", "create"), pod(20, "web-#2", "create"), pod(6_000, "web-#2", "delete"))
    const aligned = alignSiblings(
      recorded,
      trace(pod(10, "web-#1", "create"), pod(20, "web-#2", "create"), pod(4_000, "web-#1", "delete")),
    )
    expect(aligned.rows.map(({ object, verb }) => `${verb} ${object}`)).toEqual([
      "create shop/web-#1",
      "create shop/web-#2",
      "delete shop/web-#2",
    ])
  })
})

test("reports changed fields by path and conditions by value, and ignores whole-second timestamps", () => {
  const node = (ready: string, at: string, taints?: readonly string[]) => ({
    metadata: { name: "node-1", resourceVersion: at },
    ...(taints ? { spec: { taints: taints.map((key) => ({ key, effect: "NoSchedule", timeAdded: at })) } } : {}),
    status: { conditions: [{ type: "Ready", status: ready, reason: "Because", lastHeartbeatTime: at }] },
  })
  expect(fieldsChanged(node("True", "T+1"), node("True", "T+2"))).toEqual([])
  expect(fieldsChanged(node("True", "T+1"), node("False", "T+2"))).toEqual(["status.conditions[Ready]=False(Because)"])
  expect(fieldsChanged(node("True", "T+1", []), node("True", "T+1", ["a"]))).toEqual(["+spec.taints[a:NoSchedule]"])
  expect(fieldsChanged(node("True", "T+1", ["a", "b"]), node("True", "T+1", ["b"]))).toEqual([
    "-spec.taints[a:NoSchedule]",
  ])
  expect(fieldsChanged(undefined, { spec: { size: 1, parts: [{ name: "x", of: "y" }] } })).toEqual([
    "spec.parts[x].name",
    "spec.parts[x].of",
    "spec.size",
  ])
  expect(fieldsChanged(node("True", "T+1"), undefined)).toEqual(["(deleted)"])
})

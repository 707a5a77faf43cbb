import { expect, test } from "vitest"
import type { GraphEdge, GraphObject, Role } from "../../../../worker/protocol/diagram.ts"
import { tabulate, withSampledPods } from "./table.ts"

const object = (key: string, role: Role, workload = key): GraphObject => ({
  key,
  role,
  workload,
  kind: "",
  name: key,
  namespace: "default",
  look: "none",
  status: "",
})
const edge = (from: string, type: GraphEdge["type"], to: string): GraphEdge => ({ from, type, to, state: "active" })
const tableOf = (objects: readonly GraphObject[], edges: readonly GraphEdge[] = []) =>
  tabulate({ objects, edges, allocation: {}, omitted: 0, unscheduled: 0 })

test("objects share the row of the workload that they are connected to", () => {
  const { rows, columns, edges } = tableOf(
    [
      object("db", "workload"),
      object("db-0", "pod", "db"),
      object("db-1", "pod", "db"),
      object("claim", "attachment"),
      object("disk", "volume"),
      object("unused", "attachment"),
    ],
    [edge("db-0", "uses", "claim"), edge("db-1", "uses", "claim"), edge("claim", "binds", "disk")],
  )
  expect(rows.map(({ objects }) => objects.map(({ key }) => key))).toEqual([
    ["db", "db-0", "db-1", "claim", "disk"],
    ["unused"],
  ])
  expect(columns).toEqual(["pod", "workload", "attachment", "volume"])
  expect(edges).toEqual([edge("db", "uses", "claim"), edge("claim", "binds", "disk")])
})

test("Pods whose workload is left out keep their namespace and their own edges", () => {
  const uses = edge("db-0", "uses", "claim")
  const { rows, edges } = tableOf([object("db-0", "pod", "db"), object("claim", "attachment")], [uses])
  expect(rows.map(({ namespace }) => namespace)).toEqual(["default"])
  expect(edges).toEqual([uses])
})

test("a bound claim that no Pod uses stays in its namespace", () => {
  const disk = { ...object("disk", "volume"), namespace: "" }
  const { rows } = tableOf([disk, object("claim", "attachment")], [edge("claim", "binds", "disk")])
  expect(rows.map(({ namespace }) => namespace)).toEqual(["default"])
})

test("only the newest of a Deployment's empty ReplicaSets is shown", () => {
  const retired = [1, 3, 2].map((number): GraphObject => ({
    ...object(`rev-${number}`, "revision", "web"),
    revision: { number, stage: "retired" },
  }))
  expect(tableOf([object("web", "workload"), ...retired]).rows[0]?.objects.map(({ key }) => key)).toEqual([
    "web",
    "rev-3",
  ])
})

test("a route stays in its own namespace, and an add-on's namespace comes last", () => {
  const placed = (key: string, role: Role, namespace: string) => ({ ...object(key, role), namespace })
  const { rows, edges } = tableOf(
    [
      placed("controller", "workload", "gateway-system"),
      placed("public", "gateway", "infra"),
      placed("proxy", "workload", "infra"),
      placed("route", "route", "shop"),
      placed("web", "service", "shop"),
    ],
    [edge("public", "owns", "proxy"), edge("public", "routes", "route"), edge("route", "routes", "web")],
  )
  expect(rows.map(({ objects }) => objects.map(({ key }) => key).sort())).toEqual([
    ["proxy", "public"],
    ["route", "web"],
    ["controller"],
  ])
  expect(edges.map(({ type }) => type)).toEqual(["routes", "routes"])
})

test("a large cluster shows five Pods of each owner, with and without problems, and counts the rest", () => {
  const pods = Array.from({ length: 9 }, (_, i) => ({
    ...object(`web-${i}`, "pod", "web"),
    ...(i >= 3 && { problem: "OOMKilled" }),
  }))
  const { objects, omitted } = withSampledPods({
    objects: [object("web", "workload"), ...pods, object("bare", "pod")],
    edges: pods.map(({ key }) => edge("web", "owns", key)),
    allocation: {},
    omitted: 100,
    unscheduled: 0,
  })
  expect(objects.map(({ key }) => key)).toEqual(["web", "web-0", "web-1", "web-3", "web-4", "web-5", "bare"])
  expect(omitted).toBe(104)
})

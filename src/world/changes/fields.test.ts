import { expect, test } from "vitest"
import type { Json } from "../../core/base/json.ts"
import { differingFields } from "./fields.ts"

const pathsOf = (before: Json, after: Json) => [...differingFields(before, after)].map(({ path }) => path)

test("gives both values of added, removed and changed fields, in the order of their names", () => {
  expect([...differingFields({ d: [1], c: 1, b: null }, { d: [1], c: "1", a: { x: 0 } })]).toEqual([
    { path: "a", before: undefined, after: { x: 0 } },
    { path: "b", before: null, after: undefined },
    { path: "c", before: 1, after: "1" },
  ])
})

test.each([
  ["log-level_2", "data.log-level_2"],
  ["nginx.conf", "data[nginx.conf]"],
])("the key %s has the path %s", (key, path) => {
  expect(pathsOf({ data: {} }, { data: { [key]: "a" } })).toEqual([path])
})

test.each<[string, Json, Json, string[]]>([
  ["name", [{ name: "b" }], [{ name: "a" }, { name: "b", x: 1 }], ["[b].x", "[a]"]],
  ["type", [{ type: "a" }, { type: "b" }], [{ type: "b" }], ["[a]"]],
  ["key", [], [{ key: "a" }], ["[a]"]],
  ["name before type", [{ name: "a", type: "x" }], [{ name: "a", type: "y" }], ["[a].type"]],
  ["index if a name is repeated", [{ name: "a" }], [{ name: "a" }, { name: "a" }], ["[1]"]],
  ["index if a name is missing", [{ name: "a" }, {}], [{ name: "b" }], ["[0].name", "[1]"]],
  ["index if they are strings", ["a", "b"], ["a", "c", "d"], ["[1]", "[2]"]],
])("list items are paired by %s", (_, before, after, paths) => expect(pathsOf(before, after)).toEqual(paths))

test.each([
  ["metadata", ["uid", "resourceVersion", "managedFields", "generation", "creationTimestamp"]],
  ["spec", ["renewTime", "acquireTime"]],
  ["status", ["observedGeneration", "lastHeartbeatTime", "lastProbeTime", "lastTransitionTime", "lastUpdateTime"]],
  ["annotations", ["kubectl.kubernetes.io/last-applied-configuration"]],
])("in %s, the fields %j are ignored", (parent, keys) => {
  expect(keys.flatMap((key) => pathsOf({ [parent]: { [key]: 1 } }, { [parent]: { [key]: 2 } }))).toEqual([])
})

test.each(["data", "binaryData", "labels", "matchLabels", "selector", "nodeSelector"])(
  "in %s, the user's keys uid and generation are compared",
  (parent) => {
    const [before, after] = [{ [parent]: { uid: "1" } }, { [parent]: { uid: "2", generation: "2" } }]
    expect(pathsOf(before, after)).toEqual([`${parent}.generation`, `${parent}.uid`])
    expect(pathsOf({ spec: before }, { spec: after })).toHaveLength(2)
  },
)

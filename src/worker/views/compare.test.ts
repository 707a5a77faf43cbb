import { describe, expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { actorId, type HostId } from "../../core/sim/types.ts"
import { EventLog } from "../history/event-log.ts"
import { compareAt, differencesOf } from "./compare.ts"
import { openHistory, runTo } from "../fixtures/history.ts"

const web = (metadata: JsonObject, rest: JsonObject = {}): JsonObject => ({
  kind: "Deployment",
  metadata: { name: "web", ...metadata },
  ...rest,
})
const between = (a: JsonObject, b: JsonObject) =>
  differencesOf(new Map([["deployments/default/web", a]]), new Map([["deployments/default/web", b]])).differences

describe("comparing two objects", () => {
  const table: readonly (readonly [string, JsonObject, JsonObject, readonly string[]])[] = [
    [
      "ignores UIDs, resource versions and heartbeats",
      web({ uid: "1", resourceVersion: "5" }, { status: { conditions: [{ type: "Ready", lastHeartbeatTime: "a" }] } }),
      web({ uid: "2" }, { status: { conditions: [{ type: "Ready", lastHeartbeatTime: "b" }] } }),
      [],
    ],
    [
      "reports a changed field",
      web({}, { spec: { replicas: 3 } }),
      web({}, { spec: { replicas: 4 } }),
      ["spec.replicas: 3 | 4"],
    ],
    [
      "reports a field that only one has",
      web({ labels: { "app.kubernetes.io/name": "x" } }),
      web({}),
      ['metadata.labels: {"app.kubernetes.io/name":"x"} | -'],
    ],
    [
      "matches list items by name",
      web(
        {},
        {
          c: [
            { name: "a", image: "x" },
            { name: "b", image: "y" },
          ],
        },
      ),
      web(
        {},
        {
          c: [
            { name: "b", image: "z" },
            { name: "a", image: "x" },
          ],
        },
      ),
      ["c[b].image: y | z"],
    ],
    [
      "matches tolerations by key",
      web({}, { t: [{ key: "unreachable", tolerationSeconds: 300 }] }),
      web({}, { t: [{ key: "unreachable", tolerationSeconds: 30 }] }),
      ["t[unreachable].tolerationSeconds: 300 | 30"],
    ],
    [
      "matches unnamed items by index",
      web({}, { args: ["a", "b"] }),
      web({}, { args: ["a", "c", "d"] }),
      ["args[1]: b | c", "args[2]: - | d"],
    ],
    ["truncates long values", web({}, { x: "a".repeat(500) }), web({}, { x: "" }), [`x: ${"a".repeat(120)}… | `]],
  ]
  it.each(table)("%s", (_, a, b, expected) => {
    expect(
      between(a, b).flatMap(({ fields }) =>
        fields.map(({ path, first = "-", second = "-" }) => `${path}: ${first} | ${second}`),
      ),
    ).toEqual(expected)
  })
})

it("lists objects in both branches first, spec changes before status changes, and counts those over the limit", () => {
  const pod = (name: string): [string, JsonObject] => [`pods/default/${name}`, { kind: "Pod", metadata: { name } }]
  const first = new Map([
    pod("a"),
    ...Array.from({ length: 300 }, (_, i) => pod(`x${i}`)),
    ["b", web({}, { status: { n: 1 } })] as const,
    ["c", web({}, { spec: { n: 1 } })] as const,
  ])
  const second = new Map([
    pod("z"),
    pod("a"),
    ["b", web({}, { status: { n: 2 } })] as const,
    ["c", web({}, { spec: { n: 2 } })] as const,
  ])
  const { differences, more } = differencesOf(first, second)
  expect(differences.slice(0, 3).map(({ key, only }) => [key, only])).toEqual([
    ["c", undefined],
    ["b", undefined],
    ["pods/default/x0", "first"],
  ])
  expect([differences.length, more]).toEqual([200, 103])
})

it("yields to other tasks while it replays a branch, both from a checkpoint and beyond the branch's end @slow", async () => {
  const history = await openHistory(defaultTopology, 1)
  await runTo(history, seconds(20))
  const left = history.branch.id
  history.fork()
  history.input(actorId(2 as HostId, 0), { type: "host/crash" })
  await runTo(history, seconds(200))
  const yieldsWith = async (known: EventLog): Promise<number> => {
    let yields = 0
    await compareAt(history, left, [new EventLog(), known], async () => {
      yields++
    })
    return yields
  }
  const whole = new EventLog()
  whole.markInstantCovered(seconds(200))
  expect(await yieldsWith(new EventLog())).toBeGreaterThan(10)
  expect(await yieldsWith(whole)).toBeGreaterThan(1)
})

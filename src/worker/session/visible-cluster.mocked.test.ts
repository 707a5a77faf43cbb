import { expect, test, vi } from "vitest"
import { visibleCluster } from "./visible-cluster.ts"

vi.mock("../observers/host-view.ts", () => ({ viewHosts: () => ["a stopped machine"] }))
vi.mock("../../teaching/diagnosis/facts/snapshot.ts", () => ({
  apiSnapshot: () => "only objects",
  clusterSnapshot: (_: unknown, machines: unknown) => ({ machines }),
}))

test.each([
  [false, false, "only objects"],
  [false, true, "only objects"],
  [true, false, { machines: [] }],
  [true, true, { machines: ["a stopped machine"] }],
])("with seeInternals %s and seeFaults %s, a diagnosis gets %j", (seeInternals, seeFaults, shown) => {
  expect(visibleCluster({} as never, { seeInternals, seeFaults })).toEqual(shown)
})

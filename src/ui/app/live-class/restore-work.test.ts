import { expect, test, vi } from "vitest"
import { restoreWork } from "./restore-work.ts"

const page = vi.hoisted(() => ({ own: undefined as object | undefined, id: "", say: "", outcome: "" }))

vi.mock("../../cluster/saving/cluster-list.ts", () => ({
  clusterStore: { find: async () => page.own, put: async (cluster: object) => (page.own = cluster) },
}))
vi.mock("../../cluster/saving/current-cluster.ts", () => ({ currentCluster: { getState: () => page } }))
vi.mock("../../cluster/saving/notices.ts", () => ({
  shownNotice: { getState: () => page },
  dismissNotice: () => (page.say = ""),
}))
vi.mock("../saved-work/backup/format.ts", () => ({
  readBackup: (text: string) => ({ ok: true, value: { contents: { clusters: JSON.parse(text) } } }),
}))
vi.mock("../saved-work/backup/restore.ts", () => ({ restoreBackup: async () => (page.say = page.outcome) }))

const cluster = (lines: string): object => ({
  id: "c1",
  saved: { branches: [{ id: 1, inputs: lines.split(" ").map((line) => ({ line })) }] },
})

test.each([
  ["replaces one that it continues", "a", "c2", "a b"],
  ["leaves the open cluster", "a", "c1", "a"],
  ["leaves a later one", "a b c", "c2", "a b c"],
  ["leaves one with other inputs", "a c", "c2", "a c"],
])("the server's save %s", async (_, own, id, kept) => {
  Object.assign(page, { own: cluster(own), id })
  await restoreWork(JSON.stringify([cluster("a b")]))
  expect(page.own).toEqual(cluster(kept))
})

test.each([
  ["restored", ""],
  ["failed", "failed"],
])("after the outcome %j, the notice is %j", async (outcome, say) => {
  Object.assign(page, { own: undefined, outcome })
  await restoreWork(JSON.stringify([cluster("a")]))
  expect(page.say).toBe(say)
})

import { expect, test, vi } from "vitest"
import type { SavedCluster } from "./cluster-store.ts"

const session = new Map<string, string>()
vi.stubGlobal("sessionStorage", {
  getItem: (key: string) => session.get(key) ?? null,
  setItem: (key: string, value: string) => session.set(key, value),
})
vi.mock(import("zustand"), () => ({ useStore: (store: { getState: () => unknown }) => store.getState() }) as never)

/** Without IndexedDB, each page has a store of its own, in memory. */
async function loadPage() {
  vi.resetModules()
  return { ...(await import("./cluster-list.ts")), ...(await import("./deleted-clusters.ts")) }
}

const clusterOf = (id: string, line: string) =>
  ({
    id,
    keptAt: 1,
    activity: "sandbox",
    saved: {
      version: 2,
      seed: 1,
      topology: {},
      branch: 1,
      now: 1,
      branches: [{ id: 1, inputs: [{ body: { line } }] }],
    },
  }) as unknown as SavedCluster

test("the tab's next page can bring back a deleted cluster, unless it is very large @medium", async () => {
  const first = await loadPage()
  for (const cluster of [clusterOf("large", "x".repeat(3e6)), clusterOf("small", "ls")]) {
    await first.clusterStore.put(cluster)
    await first.deleteRestorably(cluster.id)
  }
  expect(first.useDeletedClusters()).toHaveLength(2)

  const next = await loadPage()
  for (const deleted of next.useDeletedClusters()) await next.restoreCluster(deleted)
  expect((await next.clusterStore.all()).map(({ id }) => id)).toEqual(["small"])
  expect((await loadPage()).useDeletedClusters()).toEqual([])
})

import { expect, test, vi } from "vitest"
import { sendKnowledge } from "../../cluster/engine/connection.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { chooseKnowledge, restoreKnowledge } from "./level.ts"

vi.mock("../../cluster/engine/connection.ts", () => ({ sendKnowledge: vi.fn(), onResponse: vi.fn() }))
vi.mock("../../platform/storage.ts", async (original) => {
  const items = new Map<string, string>()
  const tabStorage = {
    setItem: (key: string, value: string) => items.set(key, value),
    getItem: (key: string) => items.get(key) ?? null,
    getJson: (key: string): unknown => JSON.parse(items.get(key) ?? "null"),
    removeItem: (key: string) => items.delete(key),
  }
  return { ...(await original<object>()), tabStorage }
})

test.each([
  ["is restored in its own cluster", "drill", [["API", null]]],
  ["is not restored in another cluster with the same seed", "lesson", []],
])("a chosen level %s", (_, id, calls) => {
  world.setState({ booted: { seed: 1, until: 60 } as World["booted"] })
  currentCluster.setState({ id: "drill" })
  chooseKnowledge("API")
  vi.mocked(sendKnowledge).mockClear()
  currentCluster.setState({ id })
  restoreKnowledge()
  expect(vi.mocked(sendKnowledge).mock.calls).toEqual(calls)
})

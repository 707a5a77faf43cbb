import { expect, test } from "vitest"
import type { Source } from "../../src/worker/protocol/time.ts"
import { evaluate, expectValues, openBranch, openUnchanged } from "./headless.ts"
import { browserStorage, fixture } from "./release-03a42e12.ts"

const failedRequests = "traffic('web', duration('3m')).failed"

test.each<[string, Source, string[]]>([
  ["link", { type: "link", link: fixture("link-what-if.txt") }, ["main"]],
  ["file", { type: "file", text: fixture("recording-what-if.json") }, ["main", "periodSeconds: 2"]],
])('the %s of a "What if?" has its branches, Pod names and commit ids @slow', async (_, source, branches) => {
  const page = await openUnchanged(source)
  const { now, timeline } = await page.frame()
  expect(now).toBe(213_491_309)
  expect(timeline?.branches.map(({ name }) => name)).toEqual(branches)
  await expectValues(page, {
    "pods('app=web').map(p, p.name)": ["web-btkw6xdr9s-48gm7", "web-btkw6xdr9s-7tl66", "web-btkw6xdr9s-wrnhq"],
    "get('Deployment', 'web').spec.template.spec.containers[0].readinessProbe.periodSeconds": 2,
    "exists('ConfigMap', 'same-commit')": true,
    "exists('ConfigMap', 'beta-served')": true,
  })
})

test("fewer requests fail on the second branch of the recording @slow", async () => {
  const failedOn = async (branch: number) =>
    Number(await evaluate(await openBranch(fixture("recording-what-if.json"), branch), failedRequests))
  const second = await failedOn(2)
  expect(second).toBeGreaterThan(0)
  expect(await failedOn(1)).toBeGreaterThan(2 * second)
})

test("browser-storage: each of the six clusters opens with its outcomes @long", async () => {
  const clusters = browserStorage.indexedDB.find(({ name }) => name === "orrery/k8s-winter")?.entries ?? []
  expect(clusters).toHaveLength(6)
  for (const [, { saved }] of clusters) await openUnchanged({ type: "saved", saved })
})

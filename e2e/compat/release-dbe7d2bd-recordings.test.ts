import { expect, test } from "vitest"
import type { Source } from "../../src/worker/protocol/time.ts"
import { evaluate, expectValues, openBranch, openHandedIn, openUnchanged } from "./headless.ts"
import { browserStorage, fixture } from "./release-dbe7d2bd.ts"

const recording = fixture("recording-what-if.json")

test.each<[string, Source]>([
  ["link", { type: "link", link: fixture("link-what-if.txt") }],
  ["file", { type: "file", text: recording }],
])('the %s of a "What if?" has both branches @slow', async (_, source) => {
  const page = await openUnchanged(source)
  expect((await page.frame()).timeline?.branches.map(({ name }) => name)).toEqual(["main", "periodSeconds: 2"])
  await expectValues(page, {
    "get('Deployment', 'web').spec.template.spec.containers[0].readinessProbe.periodSeconds": 2,
    "exists('ConfigMap', 'same-pod')": true,
  })
})

test("the first branch has the Pod that it quotes, and more failed requests than the second @slow", async () => {
  const failedRequests = "traffic('web', duration('3m')).failed"
  const first = await openBranch(recording, 1)
  await expectValues(first, { "exists('Pod', 'web-6kbccbrbnk-4dskj')": true, "exists('ConfigMap', 'same-pod')": true })
  const failedOnSecond = Number(await evaluate(await openBranch(recording, 2), failedRequests))
  expect(failedOnSecond).toBeGreaterThan(0)
  expect(await evaluate(first, failedRequests)).toBeGreaterThan(2 * failedOnSecond)
})

test("results/student.hand-in.json: the incident's cause keeps its commit id @slow", async () => {
  await expectValues(await openHandedIn(fixture("results/student.hand-in.json"), "scenario/incident-b1-35151287"), {
    "gitHead('outlet', 'f6bd202').subject": "Bring the manifests in line with staging",
  })
})

test("browser-storage: each of the six clusters opens with its outcomes @long", async () => {
  const clusters = browserStorage.indexedDB.find(({ name }) => name === "orrery/k8s-spring")?.entries ?? []
  expect(clusters).toHaveLength(6)
  for (const [, { saved }] of clusters) await openUnchanged({ type: "saved", saved })
})

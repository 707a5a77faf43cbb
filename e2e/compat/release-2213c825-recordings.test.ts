import { expect, test } from "vitest"
import { millis } from "../../src/core/base/time.ts"
import { evaluate, expectValues, openHandedIn, openUnchanged } from "./headless.ts"
import { browserStorage, fixture } from "./release-2213c825.ts"

const handIn = fixture("results/student.hand-in.json")

test("link-launch-day.txt: every goal passes, and the first version loses far more requests @long", async () => {
  const page = await openUnchanged({ type: "link", link: fixture("link-launch-day.txt") })
  const goals = (await page.frame()).scenarioRun?.goals ?? []
  expect(goals.map(({ state }) => state)).toEqual(Array.from({ length: 11 }, () => "passed"))
  expect(await evaluate(page, "deployment('shop').ready")).toBeGreaterThan(3)
  const lostByShop = Number(await evaluate(page, "traffic('shop').failed"))
  expect(await evaluate(page, "traffic('first-version').failed")).toBeGreaterThan(10 * lostByShop)
})

test("link-test.txt: the drain has evicted the only Pod, and the Secret has another value @slow", async () => {
  const page = await openUnchanged({ type: "link", link: fixture("link-test.txt") })
  await expectValues(page, {
    "get('Node', 'node-6').spec.unschedulable": true,
    "deployment('notes').ready": 0,
    "get('Secret', 'db').data.password": btoa("hidden"),
  })
  // The Pod terminates within the last second of the link.
  page.send({ type: "seek", at: millis(83_400) })
  await page.advance(100, 10)
  await expectValues(page, { "pods().filter(p, p.terminating).map(p, p.name)": ["notes-8p7wlx6snb-rxmm5"] })
})

test("results/student.hand-in.json: the incident's cause keeps its commit id @slow", async () => {
  await expectValues(await openHandedIn(handIn, "scenario/incident-c1-608009600"), {
    "gitHead('archive', '3111696').subject != ''": true,
  })
})

test("results/student.hand-in.json: the editor's save is in the node's file @slow", async () => {
  await expectValues(await openHandedIn(handIn, "lesson/gates"), {
    "file('node/node-1', '/var/lib/kubelet/config.yaml').text.endsWith('maxPods: 50\\n')": true,
  })
})

test("browser-storage: each of the four clusters opens with its outcomes @long", async () => {
  const clusters = browserStorage.indexedDB.find(({ name }) => name === "orrery/k8s-summer")?.entries ?? []
  expect(clusters).toHaveLength(4)
  for (const [, { saved }] of clusters) await openUnchanged({ type: "saved", saved })
})

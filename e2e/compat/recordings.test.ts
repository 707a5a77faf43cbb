import { expect, test } from "vitest"
import { seconds } from "../../src/core/base/time.ts"
import type { FakePage } from "../../src/worker/fixtures/page.ts"
import { browserStorage, fixture } from "./fixtures.ts"
import { evaluate, open, openLink, shownPods } from "./headless.ts"

const wholeSeconds = (micros: number): number => Math.floor(micros / 1e6)

test("link-delete-pod: commands still find their Pods by generated name @medium", async () => {
  const page = await openLink("link-delete-pod.txt")
  const pods = await shownPods(page)
  const { now } = await page.frame()
  const web = pods.filter(({ labels }) => labels["app"] === "web").toSorted((a, b) => a.node.localeCompare(b.node))
  expect(wholeSeconds(now)).toBe(81)
  expect(web.map(({ node, status, labels }) => [node, status, labels["keep"]])).toEqual([
    ["node-1", "Running", undefined],
    ["node-2", "Running", undefined],
    ["node-3", "Running", "yes"],
  ])
  page.send({ type: "why", id: 1, question: { type: "object", key: web[0]?.key ?? "" } })
  while (!page.last("explained")) await page.advance()
  expect(JSON.stringify(page.last("explained"))).toContain("kubectl delete pod web-dtw4pnhjc6-9wzql")
})

async function expectCrash(page: FakePage): Promise<void> {
  const { now, hosts, traffic } = await page.frame()
  expect(wholeSeconds(now)).toBe(168)
  expect(hosts.find(({ name }) => name === "node-2")?.condition).toBe("down")
  expect(await evaluate(page, "node('node-2').ready")).toBe("Unknown")
  const { failed = 0, spans = [] } = traffic?.flows[0] ?? {}
  const failing = spans.filter((span) => Object.keys(span.failing).length > 0)
  expect(Math.abs(failed - 140)).toBeLessThan(25)
  expect(Math.abs((failing.at(-1)?.at ?? 0) - (failing[0]?.at ?? 0) - seconds(40))).toBeLessThan(seconds(8))
  const address = await evaluate(page, "pods('app=nginx').filter(p, p.node == 'node-2')[0].object.status.podIP")
  expect(new Set(failing.flatMap((span) => Object.keys(span.failing)))).toEqual(new Set([`${String(address)}:80`]))
}

test("link-crash-traffic: requests fail at the Pod on the crashed node @medium", async () => {
  await expectCrash(await openLink("link-crash-traffic.txt"))
})

test("link-scenario: the zone outage is in progress @medium", async () => {
  const page = await openLink("link-scenario.txt")
  const { now, hosts, scenarioRun } = await page.frame()
  expect(wholeSeconds(now)).toBe(188)
  expect(scenarioRun).toMatchObject({ title: "A zone goes dark", status: "playing" })
  expect(hosts.filter(({ zone }) => zone === "zone-b").map(({ condition }) => condition)).toEqual(["down"])
  expect(await evaluate(page, "get('Deployment', 'web').status.readyReplicas")).toBe(4)
  const [served, recovered] = scenarioRun?.goals ?? []
  expect(served).toMatchObject({ name: "served", decidedAt: undefined })
  expect(await evaluate(page, "traffic('users').success")).toBeGreaterThan(0.6)
  const left = (recovered?.openedAt ?? 0) + (recovered?.within ?? 0) - now
  expect(Math.abs(left - seconds(24))).toBeLessThan(seconds(3))
})

test("recording-fork: both branches open @medium", async () => {
  const page = await open({ type: "file", text: fixture("recording-fork.json") })
  const { now, branch, hosts, timeline } = await page.frame()
  expect(timeline?.branches.map(({ name }) => name)).toEqual(["main", "before crash node-2"])
  expect([branch, wholeSeconds(now)]).toEqual([2, 79])
  expect(hosts.find(({ name }) => name === "node-2")?.condition).toBe("up")
  expect(await evaluate(page, "get('Deployment', 'nginx').status.readyReplicas")).toBe(5)
  page.send({ type: "seek", branch: 1, at: seconds(169) })
  await page.advance()
  await expectCrash(page)
})

test("browser-storage: all three clusters open, and the lesson's delete is done @medium", async () => {
  const passed = []
  for (const { saved } of Object.values(browserStorage.indexedDB.entries)) {
    const { scenarioRun } = await (await open({ type: "saved", saved })).frame()
    passed.push(scenarioRun?.goals.filter(({ state }) => state === "passed").map(({ name }) => name))
  }
  expect(passed).toEqual([[], ["replaced"], undefined])
})

test("a saved lesson cluster takes on a goal that the lesson has gained since @medium", async () => {
  const entry = browserStorage.indexedDB.entries[browserStorage.sessionStorage["orrery.cluster"] ?? ""]
  const page = await open({ type: "saved", saved: entry?.saved })
  const goals = [
    { name: "replaced", expect: "false" },
    { name: "added", expect: "exists('Service', 'web')" },
  ]
  page.send(
    { type: "play", input: { type: "play/update", script: { goals } } },
    { type: "seek", at: seconds(90), beyond: true },
  )
  await page.advance()
  expect((await page.frame()).scenarioRun?.goals).toMatchObject([
    { name: "replaced", state: "passed" },
    { name: "added", state: "passed" },
  ])
})

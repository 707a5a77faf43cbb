import { expect, test } from "vitest"
import type { FakePage } from "../../src/worker/fixtures/page.ts"
import type { TerminalOutput } from "../../src/worker/protocol/protocol.ts"
import { evaluate, expectValues, openUnchanged } from "./headless.ts"
import { browserStorage, fixture } from "./release-5dc9d231.ts"

const openLink = (name: string): Promise<FakePage> => openUnchanged({ type: "link", link: fixture(name) })
const secondsShown = async (page: FakePage): Promise<number> => Math.floor((await page.frame()).now / 1e6)

async function conditionOf(page: FakePage, host: string): Promise<string | undefined> {
  await page.frame()
  // A frame lists the machines only if they have changed.
  const hosts = page.responses.flatMap((answer) => (answer.type === "frame" ? (answer.hosts ?? []) : []))
  return hosts.findLast(({ name }) => name === host)?.condition
}

/** Runs a command in the terminal and returns its output. */
async function output(page: FakePage, line: string): Promise<string> {
  const run = `check-${page.responses.length}`
  page.send({ type: "run", run, line, follow: false }, { type: "pace", playing: true, speed: 10 })
  const events = (): readonly TerminalOutput[] =>
    page.responses
      .flatMap((answer) => (answer.type === "output" ? answer.outputs : []))
      .filter((each) => each.run === run)
  while (!events().some(({ type }) => type === "terminal/end")) {
    await page.advance(20, 20)
    // Output comes with a frame.
    await page.frame()
  }
  return events()
    .map((event) => (event.type === "terminal/out" ? event.text : ""))
    .join("")
}

test("link-apps: Pod names, the load balancer, the Helm release and the volume's data @slow", async () => {
  const page = await openLink("link-apps.txt")
  expect(await secondsShown(page)).toBe(125)
  await expectValues(page, {
    "pods('app=shop').size()": 3,
    "exists('Pod', 'shop-7ht56fdt72-526td')": false,
    "pods('keep=yes').map(p, p.name)": ["shop-7ht56fdt72-jktsq"],
    "get('Service', 'shop').status.loadBalancer.ingress[0].ip": "203.0.113.10",
    "pods('app.kubernetes.io/instance=blog').size()": 2,
    "get('Pod', 'reader').spec.volumes[0].persistentVolumeClaim.claimName": "notes",
    "exists('ConfigMap', 'data-survived') && exists('ConfigMap', 'balancer-answered')": true,
  })
  expect(await output(page, "helm history blog")).toMatch(
    /^1\s.*superseded\s+\S+-1\.1\.0.*\n2\s.*deployed\s+\S+-1\.2\.0/m,
  )
  expect(await output(page, "kubectl exec reader -- cat /data/note")).toContain("größer")
})

test("link-operator-node-shell: the operator's copy, a container stopped by its ID, and a stopped kubelet @slow", async () => {
  const page = await openLink("link-operator-node-shell.txt")
  expect(await secondsShown(page)).toBe(210)
  await expectValues(page, {
    "exists('Deployment', 'config-mirror')": true,
    "get('ConfigMap', 'colors-copy').data.sky": "grey",
    "get('Pod', 'web-dtw4pnhjc6-4hgqp').status.containerStatuses[0].restartCount": 1,
    "node('node-2').ready": "Unknown",
    "exists('ConfigMap', 'node-shell-worked') && exists('ConfigMap', 'mirrored')": true,
  })
})

async function expectDrained(page: FakePage): Promise<void> {
  expect(await conditionOf(page, "node-3")).toBe("up")
  await expectValues(page, {
    "get('Node', 'node-3').spec.unschedulable": true,
    "pods('app=web').exists(p, p.node == 'node-3')": false,
    "get('Deployment', 'web').status.readyReplicas": 3,
    "exists('ConfigMap', 'drained')": true,
  })
}

// Both files were saved at 194 seconds. The drain now lasts beyond that, because of CoreDNS's lame duck period.
test("link-fork: node-3 is drained @slow", async () => {
  const page = await openLink("link-fork.txt")
  expect(await secondsShown(page)).toBe(196)
  await expectDrained(page)
})

test("recording-fork: node-3 is drained on one branch and off on the other @slow", async () => {
  const page = await openUnchanged({ type: "file", text: fixture("recording-fork.json") })
  const { branch, now, timeline } = await page.frame()
  const [main, shown] = timeline?.branches ?? []
  expect([main?.name, shown?.name, shown?.id]).toEqual(["main", "before crash node-3", branch])
  expect(Math.floor(now / 1e6)).toBe(196)
  await expectDrained(page)
  if (main) page.send({ type: "seek", branch: main.id, at: main.end })
  await page.advance()
  expect([await secondsShown(page), await conditionOf(page, "node-3")]).toEqual([207, "down"])
  await expectValues(page, { "node('node-3').ready": "Unknown" })
})

test("browser-storage: every cluster opens with its outcomes @slow", async () => {
  const clusters = []
  for (const [, { saved }] of browserStorage.indexedDB.find(({ name }) => name === "orrery")?.entries ?? []) {
    const page = await openUnchanged({ type: "saved", saved })
    const { scenarioRun } = await page.frame()
    const passed = scenarioRun?.goals.filter(({ state }) => state === "passed").map(({ name }) => name)
    const { seed } = saved as { readonly seed: number }
    clusters.push(seed === 14 ? await evaluate(page, "get('ConfigMap', 'mine').data.word") : passed)
  }
  expect(clusters).toEqual([["replaced"], [], ["service-restored"], "größer", undefined, []])
})

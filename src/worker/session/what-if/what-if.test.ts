import { assert, expect, onTestFinished, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { branchesMax } from "../../../world/cluster/recording/limits.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import { FakePage } from "../../fixtures/page.ts"
import { History } from "../../history/history.ts"
import type { BranchHistory } from "../../protocol/history.ts"
import type { WorkerRequest } from "../../protocol/protocol.ts"
import type { WhatIfStarted } from "../../protocol/what-if.ts"

const breakNginx = `sh -c 'echo "server { listen 80; return 500; }" > /etc/nginx/conf.d/default.conf; nginx -s reload'`
const manifest = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 10}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`
const quicker = manifest.replace("periodSeconds: 10", "periodSeconds: 2")

const until = (at: number): WorkerRequest => ({ type: "seek", at: seconds(at), beyond: true })
const run = (line: string, stdin = ""): WorkerRequest => ({
  type: "run",
  run: line.slice(0, 90),
  line,
  stdin,
  follow: false,
})
const start = (script: WrittenScript): WorkerRequest => ({ type: "play", input: { type: "play/start", script } })
const traffic: WorkerRequest = {
  type: "act",
  action: {
    type: "traffic/start",
    id: "web",
    target: "web",
    rate: 10,
    path: "/",
    timeoutMillis: 2000,
    from: "inside",
    keepAlive: false,
  },
}

async function send(page: FakePage, ...requests: readonly WorkerRequest[]): Promise<FakePage> {
  for (const request of requests) {
    page.send(request)
    await page.advance()
  }
  return page
}

const clusterAfter = async (...requests: readonly WorkerRequest[]): Promise<FakePage> =>
  send(await new FakePage(1).boot(), ...requests)

async function podsOf(page: FakePage): Promise<readonly string[]> {
  await send(page, { type: "peek", id: 3, line: "kubectl get pods" })
  return page.last("peeked")?.text.match(/web-\S+/g) ?? []
}

async function whatIf(page: FakePage, text: string): Promise<WhatIfStarted["result"] | undefined> {
  await send(page, { type: "what-if/list", id: 1 })
  await send(page, { type: "what-if/run", id: 2, key: page.last("what-if/listed")?.suggested ?? "", text })
  return page.last("what-if/started")?.result
}

async function pairOf(page: FakePage): Promise<readonly [BranchHistory, BranchHistory]> {
  await send(page, {
    type: "frame",
    watch: [],
    diagram: { parts: ["history"], hiddenNamespaces: ["kube-system"], otherBranch: 1 },
  })
  const facts = page.last("frame")?.diagram?.history
  assert(facts?.type === "kept" && facts.pair)
  return facts.pair
}

const failedIn = ({ history }: BranchHistory): number => history.traffic[0]?.failed ?? 0

test("repeats an outage on the corresponding replica, as a branch that survives a reload @slow", async () => {
  const page = await clusterAfter(run("kubectl apply -f -", manifest), until(85), traffic, until(95))
  const [, pod] = await podsOf(page)
  await send(page, run(`kubectl exec ${pod} -- ${breakNginx}`), until(135))
  const { hash } = await page.record()
  expect(await whatIf(page, quicker)).toEqual({ branch: 2, parent: 1, until: expect.any(Number), warnings: [] })
  const pair = await pairOf(page)
  const [before, after] = pair.map(({ history }) => history.lanes.find(({ marks }) => marks.length > 0))
  expect(before?.name).toBe(pod)
  expect(after?.name).not.toBe(pod)
  expect(after?.spans[0]?.node).toBe(before?.spans[0]?.node)
  expect(pair[1].axis).toEqual(pair[0].axis)
  expect(failedIn(pair[1])).toBeGreaterThan(0)
  expect(failedIn(pair[1])).toBeLessThan(failedIn(pair[0]) / 2)

  const saved = (await send(page, { type: "save", id: 3 })).last("saved")?.saved
  expect(saved).toMatchObject({ now: seconds(135), branches: [{ name: "main" }, { name: "periodSeconds: 2" }] })
  const reloaded = await send(new FakePage(1), { type: "open", id: 1, from: { type: "saved", saved } })
  while (!reloaded.last("opened") && !reloaded.last("refused")) await reloaded.advance()
  expect(reloaded.last("opened")?.same).toBe(true)
  expect(await pairOf(reloaded)).toEqual(pair)
  await send(page, { type: "seek", at: seconds(135), branch: 1 })
  expect((await page.record()).hash).toBe(hash)
})

test("changes a command, and says which actions cannot be repeated @slow", async () => {
  const page = await clusterAfter(run("kubectl create deployment web --image=nginx:1.27 --replicas=2"), until(75))
  await send(page, run(`kubectl delete pod ${(await podsOf(page)).join(" ")}`), until(85))
  expect(await whatIf(page, "kubectl create deployment web --imag=nginx")).toMatchObject({
    refused: { about: { problem: expect.stringContaining("unknown flag") } },
  })
  expect(await whatIf(page, "kubectl create deployment web --image=nginx:1.26")).toMatchObject({
    warnings: [{ type: "noPod" }],
  })
  expect((await pairOf(page))[1].failedCommands).toMatchObject([{ text: expect.stringContaining("delete pod") }])
})

test("changes a saved file and its later versions @slow", async () => {
  const apply = run("kubectl apply -f web.yaml")
  const next = manifest.replace("replicas: 3", "replicas: 4")
  const page = await clusterAfter(
    run("cat > web.yaml", manifest),
    until(61),
    apply,
    until(65),
    run("kubectl apply -f -", next),
    until(70),
  )
  expect(await whatIf(page, quicker)).toMatchObject({ warnings: [] })
  await send(page, { type: "peek", id: 3, line: "kubectl get rs --no-headers" })
  expect(page.last("peeked")?.text.trim()).toMatch(/^web-\w+ +4 .*$/)
})

test("lines up the runs of an experiment whose setup now takes longer @slow", async () => {
  const script = {
    experiment: { duration: "20s" },
    manifests: [{ name: "web.yaml", text: manifest }],
    timeline: [{ name: "scale", at: "5s", do: { kubectl: "scale deployment web --replicas=2" } }],
  }
  const page = await clusterAfter(
    start(script),
    until(85),
    run("kubectl scale deployment web --replicas=1"),
    until(100),
  )
  expect(page.last("refused")).toBeUndefined()
  expect(await whatIf(page, manifest.replace("periodSeconds: 10", "initialDelaySeconds: 30"))).toMatchObject({
    branch: 2,
  })
  const pair = await pairOf(page)
  const [before, after] = pair.map(({ history, axis }) => history.actions.map(({ at }) => (at - axis.from).toFixed(1)))
  expect(pair[1].origin).toBeGreaterThan(pair[0].origin ?? Infinity)
  expect(before).not.toEqual([])
  expect(after).toEqual(before)
})

test("refuses an invalid text or one branch too many, and changes nothing @slow", async () => {
  const page = await clusterAfter(run("kubectl apply -f -", manifest), until(65))
  const before = await page.record()
  for (const [text, expected] of [
    ["a: [", "line "],
    [manifest.replace("periodSeconds", "period"), "unknown field"],
    [`# A comment\n${manifest}`, "what-if/same"],
    ["", "what-if/empty"],
    ["#".repeat(1_000_001), "text/long"],
  ] as const)
    expect(JSON.stringify(await whatIf(page, text))).toContain(expected)
  for (let i = 1; i < branchesMax; i++) page.send({ type: "fork" })
  expect(await whatIf(page, quicker)).toMatchObject({ refused: { say: "branch/many" } })
  expect(await page.record()).toEqual(before)
})

test("is refused in a graded scenario, even after a rewind to before its start @slow", async () => {
  const graded = start({ goals: [{ name: "goal", expect: "false" }] })
  const page = await clusterAfter(run("kubectl apply -f -", manifest), until(62), graded, until(61))
  expect(await whatIf(page, quicker)).toBeUndefined()
  expect(page.last("refused")?.why.say).toBe("what-if/off")
  expect((await page.frame()).policy?.can.tryWhatIf).toBe(false)
})

test("leaves the same manifest in another namespace alone @slow", async () => {
  const inProd = run("kubectl create ns prod; kubectl apply -n prod -f -", manifest)
  const page = await clusterAfter(run("kubectl apply -f -", manifest), until(62), inProd, until(65))
  expect(await whatIf(page, quicker)).toMatchObject({ warnings: [] })
  await send(page, { type: "peek", id: 3, line: "kubectl get deploy -n prod -o yaml" })
  expect(page.last("peeked")?.text).toContain("periodSeconds: 10")
})

test("can be cancelled while it prepares, and finds all named Pods in one copy @slow", async () => {
  const page = await clusterAfter(run("kubectl apply -f -", manifest), until(70))
  for (const [i, pod] of (await podsOf(page)).entries())
    await send(page, run(`kubectl delete pod ${pod}`), until(75 + 5 * i))
  const before = await page.record()
  const scratch = vi.spyOn(History.prototype, "scratch")
  onTestFinished(() => scratch.mockRestore())
  page.send({ type: "what-if/run", id: 9, key: "1/1/0", text: quicker })
  await vi.waitUntil(() => scratch.mock.calls.length > 0)
  await send(page, { type: "what-if/cancel", id: 9 })
  expect(page.last("what-if/started")).toEqual({ type: "what-if/started", id: 9, result: undefined })
  expect(scratch).toHaveBeenCalledTimes(1)
  expect(await page.record()).toEqual(before)

  scratch.mockClear()
  expect(await whatIf(page, quicker)).toEqual({ branch: 2, parent: 1, until: expect.any(Number), warnings: [] })
  // One tries the command, one repeats the first run, and one rehearses the new run.
  expect(scratch).toHaveBeenCalledTimes(3)
})

import { expect, test } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import type { Frame, WorkerRequest } from "../protocol/protocol.ts"
import { FakePage } from "../fixtures/page.ts"

const script: WrittenScript = {
  knowledge: "Commands",
  timeline: [
    { name: "deploy", at: "0s", reveal: "OnGoal", do: { kubectl: "create deployment web --image=nginx:1.28" } },
    { name: "stop", at: "10s", reveal: "OnGoal", fault: { kind: "KubeletDown", target: { names: ["node-2"] } } },
  ],
  goals: [{ name: "never", expect: "false" }],
  hints: [{ text: "Here is everything.", reveals: "Everything" }],
}

async function look(page: FakePage, ...requests: readonly WorkerRequest[]): Promise<Frame> {
  page.send(...requests)
  await page.advance()
  const parts = ["graph", "etcd", "controlPlane", "network"] as const
  page.send({ type: "frame", watch: ["nodes/node-2"], diagram: { parts, hiddenNamespaces: [] } })
  await page.advance()
  return page.last("frame") as Frame
}

const until = (at: number): WorkerRequest => ({ type: "seek", at: seconds(at), beyond: true })
const run = (line: string): WorkerRequest => ({ type: "run", run: line, line, stdin: "", follow: false })

async function startDrill(): Promise<{ readonly page: FakePage; readonly first: Frame }> {
  const page = await new FakePage(1).boot(1, { profile: 3, nodes: 2 })
  return { page, first: await look(page, { type: "play", input: { type: "play/start", script } }, until(80)) }
}

test("shows nothing of the cluster before a command, and refuses to explain it @slow", async () => {
  const { page, first } = await startDrill()
  expect(first).toMatchObject({
    policy: { level: "Commands" },
    nodes: [],
    pods: [],
    resources: [],
    objects: [],
    hops: [],
  })
  expect(JSON.stringify({ ...first, files: [], policy: {} })).not.toMatch(/kubelet|web|etcd/i)
  await look(page, { type: "why", id: 1, question: { type: "object", key: "nodes/node-2" } })
  expect(page.last("refused")).toMatchObject({ id: 1, why: { say: "knowledge/hidden" } })
})

test("shows what each command printed, marks it stale, and follows a rewind and a reload @slow", async () => {
  const { page } = await startDrill()
  const listed = await look(page, run("kubectl get pods"), until(81))
  expect(listed.pods).toMatchObject([{ status: "Running", ready: "1/1", node: "", image: "", seen: { stale: false } }])
  const wide = await look(page, run("kubectl get pods,nodes -o wide"), until(82))
  expect(wide.pods[0]?.node).toMatch(/^node-/)
  expect((await look(page)).pods).toEqual([])

  const later = await look(page, until(150))
  expect(later.nodes.find(({ name }) => name === "node-2")).toMatchObject({ status: "ready", seen: { stale: true } })
  const again = await look(page, run("kubectl describe node node-2"), until(151))
  expect(again.nodes.find(({ name }) => name === "node-2")).toMatchObject({ status: "unknown", seen: { stale: false } })

  await look(page, { type: "save", id: 1 })
  const reopened = new FakePage(1)
  reopened.send({ type: "open", id: 0, from: { type: "saved", saved: page.last("saved")?.saved } })
  while (!reopened.last("opened")) await reopened.advance()
  expect(reopened.last("opened")?.same).toBe(true)
  expect((await look(reopened)).nodes).toEqual(again.nodes)

  const rewound = await look(page, until(81))
  expect(rewound.gone).toContain("nodes/node-2")
  expect(rewound.pods).toEqual(listed.pods)
})

test("forgets an object that a later list leaves out, but not one that a selector left out @slow", async () => {
  const { page } = await startDrill()
  await look(page, run("kubectl get deployments"), until(81))
  const filtered = await look(page, run("kubectl delete deployment web; kubectl get deployments -l a=b"), until(83))
  expect(filtered.resources.map(({ key }) => key)).toEqual(["deployments/default/web"])
  expect((await look(page, run("kubectl get deployments"), until(84))).gone).toEqual(["deployments/default/web"])
})

test("reveals the API's objects without the machines, and then everything with a hint @slow", async () => {
  const { page, first } = await startDrill()
  const { hash } = await page.record()
  const api = await look(page, { type: "knowledge", level: "API", run: first.scenarioRun?.begunAt as Micros })
  expect(api.nodes).toHaveLength(3)
  expect(api.hosts.flatMap(({ processes }) => processes)).toEqual([])
  expect(api.diagram).not.toHaveProperty("controlPlane")
  await look(page, { type: "why", id: 1, question: { type: "object", key: "nodes/node-2" } })
  expect(page.last("explained")?.explanation).toMatchObject({ chains: [], blockers: [], checked: ["node"] })
  expect((await page.record()).hash).toBe(hash)

  const all = await look(page, { type: "play", input: { type: "play/hint", hint: 0 } })
  expect(all.policy?.level).toBe("Everything")
  expect(all.hosts.find(({ name }) => name === "node-2")?.processes).toContainEqual({
    name: "kubelet",
    condition: "stopped",
  })
  expect(all.diagram?.controlPlane).toBeDefined()
})

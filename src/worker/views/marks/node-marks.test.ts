import { expect, test } from "vitest"
import { everything, openCluster } from "../../fixtures/diagram.ts"

const cards = { ...everything, parts: ["graph"] } as const
const manifest = `---
{ apiVersion: v1, kind: Pod, metadata: { name: big }, spec: {
  containers: [{ name: c, image: nginx, resources: { requests: { cpu: 64 } } }] } }`

test("each node has the scheduler's reason against a waiting Pod, unless the run hides it @medium", async () => {
  const { run, look, page, diagram } = await openCluster({ nodes: 3 }, cards)
  const reasons = (): readonly unknown[] =>
    ["node-1", "node-2", "node-3"].map((name) => diagram.graph?.nodeMarks?.[name]?.rejections?.[0]?.reasons[0]?.say)
  const prepare = "sleep 12; kubectl cordon node-2; kubectl taint node node-3 gpu=yes:NoSchedule"
  await run(`${prepare}; kubectl apply -f -`, 20, manifest)
  expect(reasons()).toEqual(["cpu", "cordoned", "taint"])
  page.send({ type: "knowledge", level: "API", run: null })
  await look()
  expect(diagram.graph?.nodeMarks).toEqual({})
  page.send({ type: "knowledge", level: "Everything", run: null })
  await run("kubectl delete pod big", 3)
  expect(diagram.graph?.nodeMarks).toEqual({})
})

test("a node's heartbeat is late while its kubelet is stopped @medium", async () => {
  const { run, diagram } = await openCluster({ nodes: 2 }, cards)
  await run("sleep 12; ssh node-2 sudo systemctl stop kubelet", 30)
  expect(diagram.graph?.nodeMarks).toEqual({ "node-2": { isHeartbeatLate: true } })
  await run("ssh node-2 sudo systemctl start kubelet", 8)
  expect(diagram.graph?.nodeMarks).toEqual({})
})

import { expect, test } from "vitest"
import { everything, openCluster } from "../../fixtures/diagram.ts"

const cards = { ...everything, parts: ["graph"], marks: { memory: "all" } } as const
const manifest = `{ apiVersion: v1, kind: Pod, metadata: { name: batch }, spec: { containers: [
  { name: helper, image: "busybox:1.37", command: [sleep, "9999"], resources: { limits: { memory: 512Mi } } },
  { name: batch, image: vish/stress, args: [-mem-total, 2Gi, -mem-alloc-size, 8Mi, -mem-alloc-sleep, 1s],
    resources: { limits: { memory: 400Mi } } }] } }`

test("a Pod shows the container that is nearest to its limit, and its node grows with it", async () => {
  const { run, look, object, diagram } = await openCluster({ nodes: 1 }, cards)
  const used = () => [
    object("pods/default/batch")?.memory?.used ?? 0,
    diagram.graph?.nodeMarks?.["node-1"]?.memory?.used ?? 0,
  ]
  await run("sleep 8; kubectl apply -f -", 30, manifest)
  const before = used()
  await run("true", 10)
  expect(used().map((amount, i) => amount - (before[i] ?? 0))).toEqual([80, 80])
  expect(object("pods/default/batch")?.memory?.limit).toBe(400)
  await look({ withoutCauses: true, marks: {} })
  expect(object("pods/default/batch")?.memory).toBeUndefined()
})

import { expect, test } from "vitest"
import { everything, openCluster } from "../../fixtures/diagram.ts"

const cards = { ...everything, parts: ["graph"], marks: { memory: "all" } } as const
const manifest = `{ apiVersion: v1, kind: Pod, metadata: { name: batch }, spec: { containers: [
  { name: helper, image: "busybox:1.37", command: [sleep, "9999"], resources: { limits: { memory: 512Mi } } },
  { name: batch, image: vish/stress, args: [-mem-total, 2Gi, -mem-alloc-size, 8Mi, -mem-alloc-sleep, 1s],
    resources: { limits: { memory: 400Mi } } }] } }`

test("a Pod shows the container that is nearest to its limit, and its node grows with it @medium", async () => {
  const { page, run, look, object, diagram } = await openCluster({ nodes: 1 }, cards)
  const used = () => [
    object("pods/default/batch")?.memory?.used ?? 0,
    diagram.graph?.nodeMarks?.["node-1"]?.memory?.used ?? 0,
  ]
  await run("sleep 8; kubectl apply -f -", 30, manifest)
  const before = used()
  await run("true", 10)
  expect(used().map((amount, i) => amount - (before[i] ?? 0))).toEqual([80, 80])
  expect(object("pods/default/batch")?.memory).toMatchObject({ limit: 400, container: "batch" })
  page.send({ type: "direction", causes: "hidden" })
  await look()
  expect(object("pods/default/batch")?.memory).toBeUndefined()
})

test("a Pod shows its total if one of its containers has no limit @slow", async () => {
  const { run, object } = await openCluster({ nodes: 1 }, cards)
  await run("sleep 8; kubectl apply -f -", 40, manifest.replace("limits: { memory: 400Mi }", ""))
  const { used = 0, limit } = object("pods/default/batch")?.memory ?? {}
  expect([used > 100, limit]).toEqual([true, undefined])
})

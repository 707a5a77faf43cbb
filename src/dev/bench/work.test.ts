import { expect, it } from "vitest"
import { BenchCluster } from "./bench-cluster.ts"
import { countWork } from "./work.ts"

function perPod(pods: number) {
  const site = new BenchCluster({ nodes: 3, clientLimits: false })
  const { events, writes, deliveries } = countWork(site.world, () => {
    site.create(pods, "nginx:1.27")
    site.untilReady(pods, "nginx:1.27")
  })
  return { events: events / pods, writes: writes / pods, deliveries: deliveries / pods }
}

it("does no more work per Pod for ten times as many Pods @medium", () => {
  const [few, many] = [perPod(10), perPod(100)]
  for (const count of ["events", "writes", "deliveries"] as const)
    expect(many[count], count).toBeLessThanOrEqual(few[count])
  expect(many.events).toBeLessThan(145)
  expect(many.writes).toBeLessThan(14)
})

/** Over five minutes, in which every kubelet reports its Node's status once. */
function perIdleNode(nodes: number) {
  const site = new BenchCluster({ nodes, clientLimits: false })
  const { writes, deliveries } = countWork(site.world, () => site.run(300))
  return { writes: writes / nodes, deliveries: deliveries / nodes }
}

it("does no more work per idle node for ten times as many nodes @long", () => {
  const [few, many] = [perIdleNode(3), perIdleNode(30)]
  expect(many.writes).toBeLessThanOrEqual(few.writes)
  expect(many.writes).toBeLessThan(42)
  expect(many.deliveries).toBeLessThanOrEqual(few.deliveries)
  expect(many.deliveries).toBeLessThan(140)
})

it("keeps no cancelled timers of requests that were answered long ago @long", () => {
  const site = new BenchCluster({ nodes: 3, clientLimits: false })
  site.create(200, "nginx:1.27")
  site.untilReady(200, "nginx:1.27")
  expect(site.world.kernels[0]?.pending).toBeLessThan(1_500)
})

import { expect, test } from "vitest"
import type { TimeFrame } from "../figures/frame.ts"
import type { ClusterHistory, Interval } from "../history/contract.ts"
import { inSceneUnits } from "./scene-nodes.ts"
import { sceneWorkloads } from "./scene-workloads.ts"

test("a workload has a span for each number of replicas and each problem, without a quota's amounts", () => {
  const quota = (used: number) => `forbidden: exceeded quota: q, requested: pods=1, used: pods=${used}`
  const spans = [[1], [3], [3, quota(1)], [3, quota(2)]].map(([replicas, detail], i) => ({
    from: i,
    until: i + 1,
    state: `replicas: ${replicas}`,
    detail,
  }))
  const lanes = [
    { key: "deployments/shop/web", group: "deployments/shop/web", spans },
    { key: "pods/shop/a", group: "jobs/shop/once" },
    { key: "pods/shop/b", group: "pods/shop/b", spans: [] },
  ]
  const frame = { intervals: (all: readonly Interval[]) => all } as unknown as TimeFrame
  expect(sceneWorkloads({ lanes } as unknown as ClusterHistory, frame)).toEqual([
    {
      kind: "Deployment",
      name: "web",
      spans: [
        { from: 0, until: 1, wanted: 1 },
        { from: 1, until: 2, wanted: 3 },
        { from: 2, until: 4, wanted: 3, problem: "exceeded quota: q" },
      ],
    },
    { kind: "Job", name: "once" },
  ])
})

test("amounts are in CPUs and Mi, and none is 0", () => {
  expect([{ cpu: 250, memory: 2 ** 30 }, { cpu: 0 }].map(inSceneUnits)).toEqual([{ cpu: 0.25, memory: 1_024 }, {}])
})

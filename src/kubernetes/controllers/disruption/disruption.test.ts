import { describe, expect, it } from "vitest"
import { Workloads } from "../../../dev/testing/workloads.ts"

const budgets = "/apis/policy/v1/namespaces/default/poddisruptionbudgets"
const pods = "/api/v1/namespaces/default/pods"

function withBudget(spec: object, selector: object = { matchLabels: { app: "web" } }): Workloads {
  const world = new Workloads({ hide: / events |deployments|replicasets/ })
  const template = { metadata: { labels: { app: "web" } }, spec: { containers: [{ name: "web", image: "nginx" }] } }
  world.create("/apis/apps/v1/namespaces/default/deployments", {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "web" },
    spec: { replicas: 3, selector: { matchLabels: { app: "web" } }, template },
  })
  world.ready()
  world.create(budgets, {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: "web" },
    spec: { selector, ...spec },
  })
  return world
}

const evict = (world: Workloads, name = world.pods[0] ?? ""): string =>
  Workloads.plain(
    world.execute(
      `POST ${pods}/${name}/eviction ${JSON.stringify({ apiVersion: "policy/v1", kind: "Eviction", metadata: { name } })}\nrun 1s`,
    ),
  )
const statusOf = (world: Workloads): object => ({
  ...(world.object("poddisruptionbudgets/default/web") as { status?: object } | undefined)?.status,
})

describe("the disruption controller", () => {
  it.each([
    ["an integer minAvailable", { minAvailable: 2 }, { disruptionsAllowed: 1, desiredHealthy: 2 }],
    ["a percentage minAvailable", { minAvailable: "50%" }, { disruptionsAllowed: 1, desiredHealthy: 2 }],
    ["an integer maxUnavailable", { maxUnavailable: 2 }, { disruptionsAllowed: 2, desiredHealthy: 1 }],
    ["maxUnavailable 0", { maxUnavailable: 0 }, { disruptionsAllowed: 0, desiredHealthy: 3 }],
  ])("computes the status for %s", (_what, spec, expected) => {
    const allowed = { status: expected.disruptionsAllowed > 0 ? "True" : "False" }
    expect(statusOf(withBudget(spec))).toMatchObject({
      currentHealthy: 3,
      expectedPods: 3,
      observedGeneration: 1,
      conditions: [allowed],
      ...expected,
    })
  })

  it("allows one eviction, and the next once a replacement Pod is ready @medium", () => {
    const world = withBudget({ minAvailable: 2 })
    const deletion = /delete|going true/
    expect(evict(world)).toMatch(deletion)
    expect(statusOf(world)).toMatchObject({ disruptionsAllowed: 0 })
    expect(evict(world, world.pods[1])).not.toMatch(deletion)
    world.reap()
    world.ready()
    expect(statusOf(world)).toMatchObject({ disruptionsAllowed: 1, currentHealthy: 3 })
    expect(evict(world)).toMatch(deletion)
  })

  it("counts a disrupted Pod as healthy again if it is not deleted in time", () => {
    const world = withBudget({ minAvailable: 2 })
    const [name = ""] = world.pods
    const status = { ...statusOf(world), disruptionsAllowed: 0, disruptedPods: { [name]: "2026-01-01T11:58:30Z" } }
    world.patch(`${budgets}/web/status`, { status })
    expect(statusOf(world)).toMatchObject({ currentHealthy: 2, disruptionsAllowed: 0 })
    world.execute("run 30s")
    expect(statusOf(world)).toMatchObject({ currentHealthy: 3, disruptionsAllowed: 1 })
  })
})

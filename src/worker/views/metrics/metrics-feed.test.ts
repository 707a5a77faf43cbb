import { assert, beforeAll, expect, test } from "vitest"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { openCluster, type DrawnCluster } from "../../fixtures/diagram.ts"
import type { Graph, MetricsContent, MetricsRequest } from "../../protocol/metrics.ts"

const metrics: MetricsRequest = { tab: "workloads", workload: "", query: "", rangeMinutes: 15 }
let cluster: DrawnCluster
let releasedAt: Micros

async function show<Tab extends MetricsRequest["tab"]>(tab: Tab, more: Partial<MetricsRequest> = {}) {
  await cluster.look({ parts: ["metrics"], metrics: { ...metrics, tab, ...more } })
  assert(cluster.diagram.metrics?.type === "running", cluster.diagram.error ?? "")
  return cluster.diagram.metrics.content as Extract<MetricsContent, { tab: Tab }>
}

const latest = (graph: Graph | undefined) => graph?.series[0]?.values.at(-1)

beforeAll(async () => {
  cluster = await openCluster(
    { nodes: 2, addons: ["monitoring"] },
    { parts: [], hiddenNamespaces: ["kube-system", "monitoring"] },
  )
  await cluster.run("kubectl apply -f shop.yaml; kubectl create deployment shop --image=nginx", 60)
  const users = { id: "users", target: "shop-web", rate: 2, path: "/", timeoutMillis: 2_000, keepAlive: false }
  releasedAt = (
    await cluster.after(
      { type: "act", action: { type: "traffic/start", from: "inside", arrivals: "even", ...users } },
      75,
    )
  ).now
  await cluster.run("kubectl set image deployment/shop-web web=orrery.dev/shop/web:2.1", 180)
})

test("the view opens on the failing workload, whose errors begin after its release @slow", async () => {
  const { shown, axis } = await show("workloads")
  expect(shown?.id).toBe("default/shop-web")
  expect(latest(shown?.graphs.rate)).toBeCloseTo(2, 0)
  expect(latest(shown?.graphs.errors)).toBe(1)
  expect(shown?.graphs.errors.series[0]?.values[axis.times.findLastIndex((at) => at <= releasedAt)]).toBe(0)
  expect(shown?.graphs.memory.series.filter(({ isLimit }) => !isLimit)).toHaveLength(6)
  expect(axis.releases).toMatchObject([{ workload: "shop-web", images: "web:2.1", commit: undefined }])
  expect(Math.abs((axis.releases[0]?.at ?? 0) - releasedAt)).toBeLessThan(seconds(1))
})

test("a workload does not get the Pods of another whose name starts with its own @slow", async () => {
  const { shown } = await show("workloads", { workload: "default/shop" })
  expect(shown?.graphs.memory.series).toHaveLength(1)
  expect(shown?.graphs.rate.series).toEqual([])
  expect(shown?.graphs.errors.series).toEqual([])
})

test("a firing alert is announced, and leads to its workload @slow", async () => {
  const { rules } = await show("alerts")
  expect(cluster.diagram.firingAlerts).toEqual(["HighErrorRate"])
  expect(rules[0]?.alerts).toMatchObject([
    { state: "firing", workload: "default/shop-web", subject: "deployments/default/shop-web" },
  ])
})

test("an alert's graph shows the compared value and the threshold @slow", async () => {
  const { overview } = await show("workloads", { workload: "alert:HighErrorRate" })
  const series = overview?.graphs[0]?.graph.series ?? []
  expect(series.at(-1)).toMatchObject({ name: "threshold", isLimit: true })
  expect(series.some(({ values }) => values.at(-1) === 1)).toBe(true)
  expect(overview?.workloads.filter(({ errorRatio }) => errorRatio > 0)).toMatchObject([
    { id: "default/shop-web", pods: 3 },
  ])
})

test("split by Pod, only the new Pods have errors @slow", async () => {
  const { shown } = await show("workloads", { workload: "default/shop-web", byPod: true })
  expect(shown?.graphs.errors.series.map(({ values }) => values.some(Boolean))).toEqual([
    false,
    false,
    false,
    true,
    true,
    true,
  ])
})

test("a ready Pod that fails its requests says so on its card @slow", async () => {
  await cluster.look({ parts: ["graph"] })
  const pods = cluster.diagram.graph?.objects.filter(({ key }) => key.startsWith("pods/default/shop-")) ?? []
  expect(pods.filter(({ problem }) => problem).map(({ look, problem }) => [look, problem])).toEqual(
    Array.from({ length: 3 }, () => ["ready", { say: "failsRequests", about: { percent: 100 } }]),
  )
  expect(pods.length).toBeGreaterThan(3)
})

test("a query lists its current series before those that have ended @slow", async () => {
  const { rows, commonLabels, graph } = await show("query", {
    query: 'sum by (namespace, pod) (up{pod=~"shop-web.*"})',
  })
  expect(commonLabels).toBe('{namespace="default"}')
  expect(rows.map(({ value }) => value)).toEqual(["1", "1", "1", "", "", ""])
  expect(graph?.series.map(({ name }) => name)).toEqual(rows.map(({ name }) => name))
})

test("a query that cannot be drawn shows its samples or its error @slow", async () => {
  expect(await show("query", { query: "rate(up)" })).toMatchObject({ error: expect.stringContaining("range vector") })
  const { graph, rows } = await show("query", { query: "up[1m]" })
  expect(graph).toBeUndefined()
  expect(rows[0]?.value).toMatch(/^1 @\d+/)
})

test("after a rewind the graphs stay whole, and the alerts are those of the past @slow", async () => {
  const before = await show("workloads")
  cluster.page.send({ type: "seek", at: releasedAt })
  await cluster.page.advance()
  const { axis, shown, workloads } = await show("workloads")
  expect([axis, shown]).toEqual([before.axis, before.shown])
  expect(workloads.filter(({ errorRatio }) => errorRatio > 0)).toEqual([])
  const { rows, graph } = await show("query", { query: 'count(kube_replicaset_owner{owner_name="shop-web"})' })
  expect([rows[0]?.value, latest(graph)]).toEqual(["1", 2])
  expect(cluster.diagram.firingAlerts).toEqual([])
  await cluster.run("kubectl create configmap fork", 5)
  expect((await show("workloads")).axis.releases).toEqual([])
})

test("a rejected PrometheusRule is listed with its error @slow", async () => {
  const spec = { groups: [{ name: "shop", rules: [{ alert: "Down", expr: "rate(up)" }] }] }
  const rule = { apiVersion: "monitoring.coreos.com/v1", kind: "PrometheusRule", metadata: { name: "shop" }, spec }
  await cluster.run("kubectl apply -f -", 2, JSON.stringify(rule))
  expect((await show("alerts")).rejected).toEqual([
    { id: "default/shop", error: expect.stringContaining("range vector") },
  ])
})

import { expect, test } from "vitest"
import { boot, type HeadlessCluster } from "../cluster/headless-cluster.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { seconds } from "../../core/base/time.ts"
import { commandAction } from "./actions.ts"
import type { ClusterHistory } from "./contract.ts"
import { foldHistory } from "./fold.ts"
import { toSeconds } from "./intervals.ts"
import { findStory, readHistory } from "./read-history.ts"
import type { FlowState } from "../traffic/types.ts"

function clusterWith(replicas: number, container: object = {}, pod: object = {}) {
  const cluster = boot(defaultTopology)
  const labels = { app: "web" }
  const template = {
    metadata: { labels },
    spec: { ...pod, containers: [{ name: "web", image: "nginx:1.27", ...container }] },
  }
  const spec = { replicas, selector: { matchLabels: labels }, template }
  expect(
    cluster.enter(
      "kubectl apply -f -",
      JSON.stringify({ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" }, spec }),
    ),
  ).toBe("")
  cluster.run(seconds(20))
  return cluster
}

const historyOf = ({ kernel }: HeadlessCluster, from = 79, options = {}) =>
  foldHistory(readHistory(kernel, { from, until: Infinity }, options) as ClusterHistory)

test("a crash shows the machine's real state beside its Node's, and the settings that delay the repair @medium", () => {
  const tolerations = [
    { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute", tolerationSeconds: 20 },
  ]
  const cluster = clusterWith(3, {}, { tolerations })
  cluster.sendToHost("node-2", { type: "host/crash" })
  const crashedAt = toSeconds(cluster.now)
  cluster.run(seconds(90))
  const [node, , victim, , replacement] = historyOf(cluster).lanes
  expect(node).toMatchObject({
    name: "node-2",
    spans: [{ state: "Ready" }, { state: "Unknown" }],
    failures: [{ failure: "off", from: crashedAt }],
    delays: [{ from: crashedAt, setting: "--node-monitor-grace-period=50s" }],
  })
  expect(victim).toMatchObject({
    spans: [{ state: "Ready" }, { state: "Not ready" }, { state: "Terminating" }],
    marks: [{ type: "eviction" }],
    delays: [{ setting: "tolerationSeconds: 20" }],
  })
  expect(replacement?.spans.at(-1)?.state).toBe("Ready")
  const hidden = historyOf(cluster, 79, { withoutCauses: true }).lanes
  expect(hidden.flatMap(({ failures, marks, delays }) => [...failures, ...marks, ...delays])).toEqual([])
})

test("a liveness probe's failures lead to SIGTERM and a restart", () => {
  const cluster = clusterWith(1, { livenessProbe: { httpGet: { port: 80 }, periodSeconds: 2 } })
  cluster.enter("kubectl exec deploy/web -- rm /usr/share/nginx/html/index.html")
  cluster.run(seconds(15))
  expect(historyOf(cluster).lanes[0]?.marks.map(({ type }) => type)).toEqual([
    "liveness",
    "liveness",
    "liveness",
    "sigterm",
    "restart",
  ])
})

test("a Pod that ignores SIGTERM shows its preStop hook and its grace period", () => {
  const container = { command: ["sleep", "1000"], lifecycle: { preStop: { sleep: { seconds: 3 } } } }
  const cluster = clusterWith(1, container, { terminationGracePeriodSeconds: 8 })
  cluster.enter("kubectl delete pods --all")
  expect(
    historyOf(cluster).lanes[0]?.delays.map(({ from, until, setting }) => [Math.round(until - from), setting]),
  ).toEqual([
    [3, "preStop"],
    [8, "terminationGracePeriodSeconds: 8"],
  ])
})

test("failed requests keep their times and their total as the counts get coarser, and when their stream restarts @medium", () => {
  const cluster = clusterWith(1)
  cluster.enter("kubectl expose deployment web --port=80")
  cluster.run(seconds(2))
  cluster.sendTraffic({
    type: "traffic/start",
    id: "a",
    target: "web",
    rate: 20,
    path: "/",
    timeoutMillis: 2_000,
    from: "inside",
    keepAlive: false,
  })
  cluster.run(seconds(1.4))
  const brokenAt = toSeconds(cluster.now)
  cluster.enter("kubectl set selector service web app=other")
  cluster.run(seconds(70))
  const { traffic, lanes } = historyOf(cluster, 83)
  expect(traffic[0]?.counts.find(({ failed }) => failed > 0)?.from).toBeGreaterThan(brokenAt)
  expect(lanes[0]).toMatchObject({
    key: "services/default/web",
    spans: [{ look: "ready" }, { state: "No ready endpoints" }],
  })
  // More than are kept one by one.
  cluster.run(seconds(50))
  const { failed, spec } = cluster.flows["a"] as FlowState
  cluster.sendTraffic({ type: "traffic/stop", id: "a" })
  cluster.sendTraffic({ type: "traffic/start", ...spec })
  expect(historyOf(cluster).traffic[0]?.failed).toBe(failed)
})

test("the latest story starts at its action, and stays when it is over @medium", () => {
  const cluster = clusterWith(1)
  const action = commandAction(toSeconds(cluster.now), "kubectl delete pods --all")
  cluster.enter("kubectl delete pods --all")
  cluster.run(seconds(10))
  const story = findStory(cluster.kernel, 60, { actions: [action] })
  expect(story?.from).toBeCloseTo(action.at - 1, 0)
  cluster.run(seconds(60))
  expect(findStory(cluster.kernel, 60, { actions: [action, commandAction(action.at + 30, "touch a")] })).toEqual(story)
})

test("a rollout is stuck from its progress deadline until it is undone @medium", () => {
  const cluster = clusterWith(1)
  cluster.enter(`kubectl patch deployment web -p '{"spec":{"progressDeadlineSeconds":20}}'`)
  cluster.enter("kubectl set image deployment/web web=nginx:1.91")
  cluster.run(seconds(30))
  cluster.enter("kubectl rollout undo deployment/web")
  cluster.run(seconds(10))
  expect(historyOf(cluster).lanes.find(({ type }) => type === "workload")?.spans).toMatchObject([
    { look: "completed" },
    { look: "failed", detail: "Rollout stuck: ProgressDeadlineExceeded" },
    { look: "completed" },
  ])
})

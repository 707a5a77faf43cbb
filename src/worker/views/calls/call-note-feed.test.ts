import { beforeAll, describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { etcdSnapshot } from "../../../world/cluster/observe.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { sandboxPolicy, type RunPolicy } from "../../protocol/policy.ts"
import { ObjectTracker } from "../object-changes.ts"
import { CallNoteFeed } from "./call-note-feed.ts"

const workload = (name: string, port: number): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: main, image: "ghcr.io/acme/${name}:1", ports: [{containerPort: ${port}}]}]}
---
{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}}
`
const system = [workload("front", 80), workload("orders", 8080), workload("db", 5432)].join("---")

function started(profile: number): HeadlessCluster {
  const cluster = boot({ ...defaultTopology, profile, nodes: 1 })
  cluster.command("kubectl apply -f -", { stdin: system })
  cluster.run(seconds(40))
  return cluster
}

function withVisitors(cluster: HeadlessCluster, target = "front", id = "users"): HeadlessCluster {
  const flow = { id, target, rate: 1, path: "/", timeoutMillis: 2_000, from: "inside", keepAlive: false } as const
  cluster.sendTraffic({ type: "traffic/start", ...flow })
  cluster.run(seconds(1))
  return cluster
}

/** Returns a function that takes the next frame's part. */
function watch(cluster: HeadlessCluster, profile = 7) {
  const objects = new ObjectTracker(cluster.kernel.setup.epochMicros)
  const feed = new CallNoteFeed(objects)
  let wallMillis = 0
  return (can: Partial<RunPolicy["can"]> = {}) => {
    objects.replaceAll(etcdSnapshot(cluster.kernel)?.changes ?? [])
    wallMillis += 1_000
    return feed.take({
      kernel: cluster.kernel,
      topology: { profile },
      can: { ...sandboxPolicy.can, ...can },
      wallMillis,
    })
  }
}

test("an earlier profile has its note once there are visitors, and while it runs stand-ins @medium", () => {
  const cluster = started(6)
  const take = watch(cluster, 6)
  expect(take()).toEqual({})
  withVisitors(cluster)
  expect(take({ readObjects: false })).toEqual({})
  expect([take({ seeGates: false }), take()]).toEqual([{ callNote: { type: "earlier-profile" } }, {}])
  cluster.command("kubectl set image deployment --all main=nginx:1.28")
  cluster.run(seconds(90))
  expect(take()).toEqual({ callNote: null })
})

describe("the Services that nothing calls @medium", () => {
  let booted: HeadlessCluster
  beforeAll(() => {
    booted = withVisitors(started(7))
  }, 60_000)

  function noteAfter(...lines: readonly string[]) {
    const cluster = booted.fork()
    for (const line of lines) expect(cluster.command(line), line).toMatchObject({ problem: "" })
    cluster.run(seconds(20))
    return watch(cluster)().callNote
  }

  test("are named, until their calls have been added", () => {
    const first = "kubectl set env deployment/front ORRERY_CALLS=orders:8080"
    const second = "kubectl set env deployment/orders ORRERY_CALLS=db:5432"
    expect(noteAfter()).toEqual({ type: "uncalled", services: ["orders", "db"], more: 0 })
    expect(noteAfter(first)).toEqual({ type: "uncalled", services: ["db"], more: 0 })
    expect(noteAfter(first, second)).toBeUndefined()
  })

  test.each([
    ["an address in a variable", ["kubectl set env deployment/front ORDERS_URL=http://orders:8080"]],
    ["a NodePort", [`kubectl patch service orders -p '{"spec":{"type":"NodePort"}}'`]],
    ["an Ingress", ["kubectl create ingress shop --rule=shop.example.com/*=orders:8080"]],
    ["a second Service that is exposed", ["kubectl expose deployment orders --name=public --type=NodePort"]],
    [
      "a caller without Pods",
      ["kubectl set env deployment/front ORDERS_URL=http://orders:8080", "kubectl scale deployment front --replicas=0"],
    ],
  ])("leave out one with %s", (_, lines) => {
    expect(noteAfter(...lines)).toMatchObject({ services: ["db"] })
  })

  test("leave out a target of the visitors", () => {
    expect(watch(withVisitors(booted.fork(), "orders:8080", "more"))().callNote).toMatchObject({ services: ["db"] })
  })

  test("include one whose call is unused, and one without Pods", () => {
    const lines = [
      "kubectl set env deployment/front ORRERY_CALLS=orders:8080=unused",
      "kubectl scale deployment db --replicas=0",
    ]
    expect(noteAfter(...lines)).toMatchObject({ services: ["orders", "db"] })
  })

  test("are counted if there are many", () => {
    const cluster = booted.fork()
    cluster.command("kubectl apply -f -", { stdin: [workload("ads", 80), workload("mail", 80)].join("---") })
    expect(watch(cluster)().callNote).toMatchObject({ services: ["ads", "mail"], more: 2 })
  })

  test.each(["seeGates", "seeFaults"] as const)("are withdrawn in a run without %s", (ability) => {
    const take = watch(booted)
    expect([take().callNote?.type, take({ [ability]: false })]).toEqual(["uncalled", { callNote: null }])
  })
})

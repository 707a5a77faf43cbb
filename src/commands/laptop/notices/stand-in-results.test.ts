import { expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { minutes } from "../../../core/base/time.ts"
import { objectWith } from "../../../dev/testing/stored-cluster.ts"
import type { Outcome, Request } from "../../../machine/terminal/effects.ts"
import type { Listing } from "../../../machine/terminal/listings.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { listingNotices, rememberStandIns, usageNotices } from "./stand-in-results.ts"

function workload(kind: string, ...images: string[]): JsonObject {
  const spec = { containers: images.map((image) => ({ image })) }
  return objectWith(kind, {}, { apiVersion: kind === "Job" ? "batch/v1" : "apps/v1", spec: { template: { spec } } })
}

/** A machine that has only a memory and a clock, and has written a workload named web. */
function laptopWith(kind: string, images = ["a:1"]) {
  const laptop = { now: 0, memory: null as unknown }
  function run<T>(work: NetworkRun<T>): T {
    let step = work.next()
    while (!step.done) {
      const effect = step.value
      if (effect.type === "remember") laptop.memory = effect.value
      step = work.next((effect.type === "recall" ? laptop.memory : laptop.now) as never)
    }
    return step.value
  }
  const list = (listed: string, name: string, columns: object = { READY: "1/1" }, namespace = "shop") =>
    run(
      listingNotices({
        kind: listed,
        items: [{ object: objectWith(listed, { name, namespace }), columns }],
      } as unknown as Listing),
    )
  run(rememberStandIns(workload(kind, ...images, "nginx"), images, true))
  return { laptop, run, list }
}

test.each([
  ["Deployment", "Deployment", "web", { READY: "1/2" }, 1],
  ["Deployment", "Deployment", "web", { READY: "0/2" }, 0],
  ["Deployment", "StatefulSet", "web", { READY: "1/1" }, 0],
  ["Deployment", "Pod", "web-5d7f9-x2k4z", { READY: "1/1" }, 1],
  ["Deployment", "Pod", "web-api-5d7f9-x2k4z", { READY: "1/1" }, 0],
  ["StatefulSet", "Pod", "web-0", { READY: "1/1" }, 1],
  ["DaemonSet", "Pod", "web-0", { READY: "1/1" }, 0],
  ["Job", "Pod", "web-3-x2k4z", { STATUS: "Completed" }, 1],
  ["Job", "Job", "web", { STATUS: "Complete" }, 1],
  ["Deployment", "HorizontalPodAutoscaler", "a", { REFERENCE: "Deployment/web", TARGETS: "cpu: 5%/80%" }, 1],
  ["Deployment", "HorizontalPodAutoscaler", "a", { REFERENCE: "Deployment/web", TARGETS: "cpu: <unknown>/80%" }, 0],
])("for a stand-in's %s, %s %s with %j gets %i notices", (kind, listed, name, columns, count) => {
  const { list } = laptopWith(kind)
  expect(list(listed, name, columns, "other")).toEqual([])
  expect(list(listed, name, columns)).toHaveLength(count)
})

test("a notice is repeated only after ten minutes", () => {
  const { laptop, list } = laptopWith("Deployment")
  const countAt = (now: number) => ((laptop.now = now), list("Deployment", "web").length)
  expect([0, minutes(10) - 1, minutes(10)].map(countAt)).toEqual([1, 0, 1])
})

test("a stand-in is remembered for as long as its workload has the image", () => {
  const { run, list } = laptopWith("Deployment", ["a:1", "b:1"])
  run(rememberStandIns(workload("Deployment", "b:1"), [], false))
  expect(list("Deployment", "web")).toEqual([expect.stringMatching(/^b:1 is not simulated, so this status is assumed/)])
  run(rememberStandIns(workload("Deployment", "nginx"), [], false))
  expect(list("Deployment", "web")).toEqual([])
})

test("usage from the Metrics API gets a notice, which names three images", () => {
  const { run } = laptopWith("StatefulSet", ["a", "b", "c", "d"])
  const noticesOf = (path: string, name = "web-0") =>
    run(
      usageNotices(
        { path } as Request,
        { body: { items: [objectWith("PodMetrics", { name })] } } as unknown as Outcome,
      ),
    )
  const metrics = "/apis/metrics.k8s.io/v1beta1/pods"
  expect(noticesOf(metrics)).toEqual([
    expect.stringMatching(/^a, b, c and 1 more are not simulated, so this usage is invented/),
  ])
  expect([noticesOf("/api/v1/pods"), noticesOf(metrics, "db-0")]).toEqual([[], []])
})

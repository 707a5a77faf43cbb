import { describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { objectWith, storedCluster, writeBy, type StoredCluster } from "../../../dev/testing/stored-cluster.ts"
import { bucketAt, failedRequest, podAt, statusAt, webGroup } from "../../../dev/testing/stored-history.ts"
import type { Culprit } from "../../../world/scenarios/culprit.ts"
import { storyOf } from "./story.ts"

/** The cause begins at 100 s, and the incident opens at 200 s. */
const tell = (before: StoredCluster, opening: StoredCluster, ...culprits: Culprit[]) =>
  storyOf(storedCluster(100, before), storedCluster(200, opening), culprits)
const writtenBy = (manager: string, kind: string, more = {}) =>
  objectWith(kind, { managedFields: [writeBy(manager, 150)] }, more)

describe("the causes", () => {
  test("are the culprits' changes in the culprits' order, including a commit from before the incident", () => {
    const edited = { files: { "/etc/a": "a" } }
    const { causes } = tell(
      { objects: {}, machines: { a: {}, b: {} }, commits: { shop: [1, 2] } },
      {
        objects: { a: objectWith("Pod"), b: objectWith("Pod") },
        machines: { a: edited, b: edited },
        commits: { shop: [1, 2, 150, 160] },
      },
      { type: "machine", name: "b" },
      { type: "commit", subject: "shop 150" },
      { type: "object", key: "a" },
      { type: "commit", subject: "shop 2" },
    )
    expect(causes).toMatchObject([{ machine: "b" }, { subject: "shop 150" }, { key: "a" }, { subject: "shop 2" }])
  })

  const taints = [{ key: "node.kubernetes.io/unreachable" }]

  test.each([
    ["kubectl-taint", { taints: [{ key: "a" }] }, true],
    ["kube-controller-manager", { taints }, false],
    ["kube-controller-manager", { taints, unschedulable: true }, true],
  ])("include a Node that %s left with %j: %s", (manager, spec, isCause) => {
    const before = { objects: { a: objectWith("Node", {}, { spec: {} }) } }
    const opening = { objects: { a: writtenBy(manager, "Node", { spec }) } }
    expect(tell(before, opening, { type: "object", key: "a" }).causes).toHaveLength(isCause ? 1 : 0)
  })
})

describe("the effects", () => {
  const failure = (at: number, key: string) => statusAt(at, key, "Error")
  const systemPods = [failure(110, "pods/kube-system/a"), failure(120, "pods/monitoring/a")]

  test.each([
    ["include a failure at the start", [podAt(100, "a", "Error"), podAt(101, "a", "Ready")], [100]],
    ["omit healthy and terminating Pods", [podAt(110, "a", "Ready"), podAt(150, "a", "Terminating")], []],
    ["omit a start of 20 s", [podAt(110, "a", "Pending"), podAt(130, "a", "Ready")], []],
    ["include a start of 21 s", [podAt(110, "a", "Pending"), podAt(131, "a", "Ready")], [110]],
    ["omit a Pod that is not ready for the last 20 s", [podAt(180, "a", "Not ready")], []],
    ["include a Pod that is not ready for the last 21 s", [podAt(179, "a", "Not ready")], [179]],
    [
      "have a workload's first failure",
      [podAt(1, "a", "Ready"), podAt(120, "a", "Error"), podAt(110, "b", "Error")],
      [110],
    ],
    ["omit a workload that was already broken", [podAt(90, "a", "Error"), podAt(110, "b", "Error")], []],
    [
      "include a workload that had recovered",
      [podAt(90, "a", "Error"), podAt(100, "a", "Ready"), podAt(110, "a", "Error")],
      [110],
    ],
    ["omit Leases", [failure(110, "leases/kube-system/a")], []],
    ["include system Pods", systemPods, [110, 120]],
    [
      "omit system Pods if a Node failed",
      [...systemPods, statusAt(130, "nodes/a", "Unknown"), podAt(140, "a", "Error")],
      [130, 140],
    ],
    ["are the first four", [101, 102, 103, 104, 105].map((at) => failure(at, `nodes/${at}`)), [101, 102, 103, 104]],
  ])("%s", (_, journal, times) => {
    expect(tell({}, { journal }).effects.map(({ at }) => at / seconds(1))).toEqual(times)
  })

  test("have the state and its detail", () => {
    expect(tell({}, { journal: [statusAt(110.5, "nodes/a", "Error", { detail: "Disk full" })] }).effects).toEqual([
      { at: seconds(110.5), key: "nodes/a", state: "Error", detail: "Disk full" },
    ])
  })
})

test.each([
  [[90, 120, 130], 120],
  [[100], 100],
  [[99], undefined],
])("of failed requests at %j, the first since the cause began is at %s", (times, first) => {
  const users = { buckets: [bucketAt(90, 5), bucketAt(110, 5)], failures: times.map((at) => failedRequest(at)) }
  expect(tell({}, { users }).firstFailureAt).toBe(first && seconds(first))
})

describe("a decoy", () => {
  const deployed = writtenBy("argocd-controller", "Deployment")

  test.each([
    ["Deployment", ["kubectl-create", "kube-controller-manager"], true],
    ["Pod", ["kubectl-run"], true],
    ["HorizontalPodAutoscaler", ["kubectl-create"], true],
    ["PersistentVolumeClaim", ["kubectl-create"], true],
    ["ConfigMap", ["kubectl-create"], false],
    ["Deployment", ["kubectl-edit"], false],
    ["Deployment", ["kubectl-create", "argocd-controller"], false],
  ])("can be a %s written by %j: %s", (kind, managers, isDecoy) => {
    const key = `${kind.toLowerCase()}s/shop/web`
    const object = objectWith(kind, { managedFields: managers.map((manager) => writeBy(manager, 1)) })
    expect(tell({ objects: { deployed, [key]: object } }, {}).decoys).toEqual(isDecoy ? [key] : [])
  })

  test("has no effects, is never a culprit, and exists only in a cluster that deploys from Git", () => {
    const objects = { [webGroup]: writtenBy("kubectl-create", "Deployment") }
    const withGit = { objects: { ...objects, deployed } }
    const opening = { journal: [podAt(110, "a", "Error")] }
    const noDecoy = { decoys: [], effects: [{ key: "pods/default/a" }] }
    expect(tell(withGit, opening)).toMatchObject({ decoys: [webGroup], effects: [] })
    expect(tell(withGit, opening, { type: "object", key: webGroup })).toMatchObject(noDecoy)
    expect(tell({ objects }, opening)).toMatchObject(noDecoy)
  })
})

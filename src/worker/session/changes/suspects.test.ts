import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { objectWith, storedCluster, writeBy, type StoredCluster } from "../../../dev/testing/stored-cluster.ts"
import type { Culprit } from "../../../world/scenarios/culprit.ts"
import type { DiagnosisView } from "../../../world/scenarios/diagnosis-view.ts"
import { suspectsIn } from "./suspects.ts"

const culprits: readonly Culprit[] = [{ type: "object", key: "culprit" }]
/** The scenario starts at 100 s, and its setup lasts until 115 s. */
const suspectsOf = (cluster: StoredCluster) =>
  suspectsIn(storedCluster(200, cluster), seconds(100), { culprits } as DiagnosisView)

test.each([
  ["Deployment", "shop", "helm", 1, true],
  ["Deployment", "kube-system", "kubectl-edit", 1, false],
  ["ConfigMap", "shop", "helm", 115, false],
  ["ConfigMap", "shop", "helm", 116, true],
  ["ConfigMap", "kube-system", "kubeadm", 150, false],
  ["ConfigMap", "kube-system", "kubectl-edit", 150, true],
  ["Lease", "shop", "operator", 150, false],
])("a %s in %s that %s wrote at %d s is a suspect: %s", (kind, namespace, manager, at, isSuspect) => {
  const a = objectWith(kind, { namespace, managedFields: [writeBy(manager, at)] })
  expect(suspectsOf({ objects: { a } }).objects).toEqual(
    isSuspect ? [{ key: "a", kind, name: `${namespace}/web` }] : [],
  )
})

test("a culprit is always among the objects, unless it is a Node", () => {
  expect(suspectsOf({ objects: { culprit: objectWith("Lease") } }).objects).toHaveLength(1)
  expect(suspectsOf({ objects: { culprit: objectWith("Node") } }).objects).toEqual([])
})

test("objects are sorted by kind, and then by name", () => {
  const objects = { a: objectWith("Pod"), b: objectWith("Pod", { name: "db" }), c: objectWith("Job") }
  expect(suspectsOf({ objects }).objects.map(({ key }) => key)).toEqual(["c", "b", "a"])
})

test("only the commits of cloned repositories are suspects, newest first and without their differences", () => {
  const machines = { laptop: { files: { "/home/learner/shop/.git/HEAD": "" } } }
  expect(suspectsOf({ machines, commits: { shop: [1, 2, 3], sample: [1, 2] } }).commits).toEqual(
    ["shop 3", "shop 2"].map((subject) => ({ id: expect.any(String), subject })),
  )
})

test("every machine with a console is a suspect, unless it was removed", () => {
  const units = ["node-shell"]
  expect(suspectsOf({ machines: { a: { units }, b: { units, removed: true }, c: {} } }).machines).toEqual(["a"])
})

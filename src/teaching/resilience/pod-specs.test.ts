import { expect, test } from "vitest"
import { yamlObject } from "../../dev/testing/yaml-object.ts"
import { containerPath, podCountOf, podLabelsOf } from "./pod-specs.ts"
import { hasRequestResult } from "./report.ts"
import { limitExceededBy } from "./test-cluster.ts"

const workload = (kind: string, spec = "") =>
  yamlObject(
    `apiVersion: ${kind === "Job" ? "batch" : "apps"}/v1, kind: ${kind}, metadata: {labels: {own: a}}`,
    "spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: a}]}}}",
    `spec: {${spec}}`,
  )

test.each([
  ["Deployment", "", 1],
  ["Deployment", "replicas: 0", 0],
  ["StatefulSet", "replicas: 4", 4],
  ["Job", "parallelism: 5", 5],
  ["DaemonSet", "", 3],
  ["Unknown", "replicas: 4, template: null", 0],
])("on 3 workers, a %s with {%s} has %i Pods", (kind, spec, count) => {
  expect(podCountOf(workload(kind, spec), 3)).toBe(count)
})

test("a workload's Pods have the labels of its template", () => {
  expect(podLabelsOf(workload("Deployment"))).toEqual({ app: "web" })
})

test("a container's path names its list", () => {
  const [first, second] = [{ name: "a" }, { name: "b" }]
  const spec = { initContainers: [first], containers: [second] }
  expect([containerPath(spec, first), containerPath(spec, second)]).toEqual(["initContainers[a]", "containers[b]"])
})

test("the limit of 100 Pods counts an autoscaler's minimum and parallel Jobs, and no other Job", () => {
  const full = workload("Deployment", "replicas: 100")
  const autoscaler = (minReplicas: number) => ({ kind: "HorizontalPodAutoscaler", spec: { minReplicas } })
  expect(limitExceededBy([full, workload("Job"), autoscaler(1)])).toBeUndefined()
  expect(limitExceededBy([full, autoscaler(2)])).toContain("the text has 101.")
  expect(limitExceededBy([full, workload("Job", "parallelism: 2")])).toContain("the text has 102.")
})

test.each([
  [{}, true],
  [{ requests: 0 }, false],
  [{ stuck: true }, false],
  [{ untested: true }, false],
  [{ stuck: true, failed: 1 }, true],
])("whether the requests of a disruption with %j say anything", (result, saysAnything) => {
  expect(hasRequestResult({ requests: 1, failed: 0, stuck: false, untested: false, ...result })).toBe(saysAnything)
})

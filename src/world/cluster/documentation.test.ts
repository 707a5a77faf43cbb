// @long
import { readdirSync, readFileSync } from "node:fs"
import { describe, expect, it, test } from "vitest"
import { builtinRegistry, pod } from "../../core/api/kinds/index.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { collectionPath } from "../../core/api/path.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { Lab } from "../../dev/testing/lab.ts"
import { sharedFolder } from "../../dev/testing/tables.ts"
import { defaultTopology } from "./topology.ts"

// Checks that the examples in the Kubernetes documentation give the expected results. Each runs in its own namespace, many
// in one cluster. `a.yaml + b.yaml` are applied together, as on their documentation page.

/** Reads a file of "example: text" lines. */
const linesOf = (name: string): ReadonlyMap<string, string> =>
  new Map(
    readFileSync(new URL(name, import.meta.url), "utf8")
      .split("\n")
      .filter((line) => line !== "" && !line.startsWith("#"))
      .map((line) => [line.slice(0, line.indexOf(": ")), line.slice(line.indexOf(": ") + 2)]),
  )

/**
 * Each example's expected result after three minutes on three workers with a default StorageClass. These are not
 * recordings of a real cluster: a model wrote them with this test, and some were later changed along with the
 * simulation. The test catches regressions, but it is no evidence of agreement with Kubernetes.
 */
const expected = linesOf("./documentation-expected.txt")
/** The examples whose simulated result differs, and why. */
const failing = linesOf("./documentation-failing.txt")

/** This Job fails with its first Pod. Whether the parallel Pod exits too, or is deleted first, is a race. */
const racingJob = "controllers/job-pod-failure-policy-failjob.yaml"

const isExpected = (example: string, result = ""): boolean =>
  (example === racingJob ? result.replace(/^2 x /, "") : result) === expected.get(example)

const workloads: readonly string[] = ["Pod", "Deployment", "ReplicaSet", "DaemonSet", "StatefulSet", "Job", "CronJob"]

const objectsIn = (file: string): readonly JsonObject[] =>
  readDocuments(readFileSync(file, "utf8"))
    .documents.flatMap(({ value }) =>
      isObject(value) && Array.isArray(value["items"]) ? (value["items"] as readonly Json[]) : [value],
    )
    .filter(isObject)

/**
 * Summarizes what `kubectl get pods` would show. Identical lines are counted. A Running Pod with a restarted container
 * shows as "restarts", whatever its current status.
 */
function podSummary(pods: readonly Pod[]): string {
  const lines = pods.map((each) => {
    const [ready, status] = ["Ready", "Status"].map(
      (name) => pod.columns.find((column) => column.name === name)?.of(each as never, 0 as never) as string,
    )
    const restarts =
      each.status.phase === "Running" &&
      (each.status.containerStatuses ?? []).some(({ restartCount }) => restartCount > 0)
    const waits = each.status.conditions?.find(
      ({ type, status: value }) => type === "PodScheduled" && value === "False",
    )?.message
    return `${nameOf(each)} ${restarts ? "restarts" : `${ready} ${status}`}${waits === undefined ? "" : ` (${waits.replace(/^0\/4 nodes are available: |\. no new claims.*$/g, "")})`}`
  })
  return (
    [...new Set(lines)]
      .sort()
      .map(
        (line) =>
          `${lines.filter((each) => each === line).length > 1 ? `${lines.filter((each) => each === line).length} x ` : ""}${line}`,
      )
      .join("; ") || "no Pods"
  )
}

/** The Pod's name without its generated suffixes. */
const nameOf = ({ metadata }: Pod): string =>
  (metadata.generateName ?? `${metadata.name}-`)
    .slice(0, -1)
    .replace(new RegExp(`-${metadata.labels?.["pod-template-hash"] ?? "\\d{8,}"}$`), "")

/** Applies the examples together, in order, and returns the result of each. */
function runExamples(folder: string, examples: readonly string[]): ReadonlyMap<string, string> {
  // The machines are larger than usual, because the examples were not written to share a cluster.
  const lab = new Lab(1, { nodeSize: { ...defaultTopology.nodeSize, cpu: "16", memory: "64Gi" } })
  lab.run(seconds(20))
  examples.forEach((_, i) =>
    lab.request("POST", "/api/v1/namespaces", {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name: `example-${i}` },
    }),
  )
  lab.run(seconds(2))
  for (const [i, example] of examples.entries())
    for (const object of example.split(" + ").flatMap((file) => objectsIn(`${folder}/${file}`))) {
      const kind = builtinRegistry.byKind(object["apiVersion"] as string, object["kind"] as string)
      const placed = kind?.namespaced
        ? { ...object, metadata: { ...(object["metadata"] as JsonObject), namespace: `example-${i}` } }
        : object
      if (kind) lab.request("POST", collectionPath(kind, `example-${i}`), placed)
    }
  lab.run(minutes(3))
  const pods = lab.all("Pod") as readonly Pod[]
  return new Map(
    examples.map((example, i) => [
      example,
      podSummary(pods.filter(({ metadata }) => metadata.namespace === `example-${i}`)),
    ]),
  )
}

const folder = sharedFolder("manifests/documentation")

describe("the examples of Kubernetes' documentation", () => {
  if (!folder) {
    test.skip("needs manifests/documentation/: set ORRERY_SHARED to the folder that contains manifests/", () => {})
    return
  }
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => /\.ya?ml$/.test(name))
    .sort()

  it("all have an expected result if they contain a workload", () => {
    const named = new Set([...expected.keys()].flatMap((example) => example.split(" + ")))
    expect(
      files.filter(
        (file) =>
          !named.has(file) && objectsIn(`${folder}/${file}`).some(({ kind }) => workloads.includes(kind as string)),
      ),
    ).toEqual([])
  })

  it("include every example that is listed as failing", () => {
    expect([...failing.keys()].filter((example) => !expected.has(example))).toEqual([])
  })

  it.each([
    ["under pods/", (example: string) => example.startsWith("pods/")],
    ["outside pods/", (example: string) => !example.startsWith("pods/")],
  ])(
    "%s give the expected result, unless they are listed as failing, in which case they must still fail",
    (_, isIncluded) => {
      const examples = [...expected.keys()].filter(isIncluded)
      const got = runExamples(folder, examples)
      const wrong = examples.filter((example) => !isExpected(example, got.get(example)))
      const mismatches = (from: ReadonlyMap<string, string>): readonly string[] =>
        wrong.filter((example) => !failing.has(example)).map((example) => `${example}: ${from.get(example)}`)
      const fixed = [...failing.keys()].filter((example) => isIncluded(example) && !wrong.includes(example))
      expect({ told: mismatches(got), mended: fixed }).toEqual({ told: mismatches(expected), mended: [] })
    },
    60_000,
  )
})

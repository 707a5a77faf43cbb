import { expect, test } from "vitest"
import { instant, parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Container, ContainerStatus, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { compareQuantity } from "../../../core/base/quantity.ts"
import { snapshotServer } from "../../../dev/testing/snapshot-server.ts"
import { testCases } from "../../../dev/testing/known-failures.ts"
import { describeTable } from "../../../dev/testing/tables.ts"
import { runAgainst } from "../drive.ts"
import { describeStyle, tabulate } from "../../../machine/command-kit/tabwriter.ts"
import { podAmounts, sum, type Amounts } from "./amounts.ts"
import { containerLines, resourceLines } from "./containers.ts"
import { annotationLines } from "./text.ts"

/** The output of `kubectl describe` for an object, without the "Not Simulated" section. */
function described(
  apiVersion: string,
  kind: string,
  given: object,
  others: readonly object[] = [],
  now = instant(0),
  flags: readonly string[] = [],
): string {
  const object = { apiVersion, kind, ...given } as ApiObject
  const metadata = { uid: "1", ...object.metadata, name: object.metadata?.name ?? "bar" }
  const store = snapshotServer([{ ...object, metadata }, ...(others as readonly ApiObject[])])
  const result = runAgainst(
    { argv: ["describe", kind, metadata.name, "-n", metadata.namespace ?? "default", ...flags] },
    store,
    now,
  )
  expect(result.stderr).toBe("")
  return result.stdout.replace(/^Not Simulated:\n(?: {2}.*\n)+/m, "")
}

const podText = (pod: object): string =>
  described("v1", "Pod", {
    status: {},
    ...pod,
    metadata: { namespace: "default", ...(pod as { metadata?: object }).metadata },
  })
const contains = (text: string, parts: readonly string[] = []): void =>
  parts.forEach((part) => expect(text).toContain(part))

/** The columns of the upstream test tables. Each test uses a subset. */
interface Value {
  readonly container: Container
  readonly status: ContainerStatus
  readonly ports?: Container["ports"]
  readonly resources?: Container["resources"]
  readonly annotations: Record<string, string>
  readonly data: Record<string, string>
  readonly input: never
  readonly pod: object
  readonly pods: { readonly items: readonly Pod[] }
  readonly service: object
  readonly endpointSlices?: readonly object[]
  readonly deployment: object
  readonly objects?: readonly object[]
  readonly priorityClass: object
  readonly pvc: object
  readonly requiredObjects: readonly object[]
  readonly pv: object
  readonly job: object
  readonly wantElements?: readonly string[]
  readonly dontWantElements?: readonly string[]
  readonly role: object
  readonly binding: object
  readonly expect: readonly string[]
  readonly unexpect?: readonly string[]
  readonly expects: readonly string[]
  readonly expected: never
  readonly unexpected: string
  readonly expectedElements: never
  readonly expectedContainer: string
  readonly expectedHost: string
  readonly expectedReqs: Record<string, string>
  readonly expectPrint: string
  readonly output: string
  readonly expectedPods: readonly string[]
  readonly unexpectedElements?: readonly string[]
  readonly describerSettings?: { readonly ShowEvents: boolean }
}

const checks: Readonly<Record<string, (value: Value, now: Instant) => void>> = {
  TestDescribeContainers({ container, status, expectedElements }) {
    const lines = containerLines("Containers", [container], [status], {} as Pod)
    contains(`${lines.join("\n")}\n${tabulate(lines, describeStyle)}`, expectedElements)
  },
  TestDescribeContainerPorts({ ports = [], expectedContainer, expectedHost }) {
    const text = containerLines("Containers", [{ name: "c", ports }], [], {} as Pod).join("\n")
    contains(text, [`\t${expectedContainer || "<none>"}\n`, `\t${expectedHost || "<none>"}\n`])
  },
  TestDescribeResources({ resources, expectedElements }) {
    const text = resourceLines(resources, "").join("\n")
    for (const [part, times] of Object.entries(expectedElements as Readonly<Record<string, number>>))
      expect(text.split(part)).toHaveLength(times + 1)
  },
  TestPrintLabelsMultiline({ annotations, expectPrint }) {
    expect(`${annotationLines("Annotations", annotations).join("\n")}\n`).toBe(expectPrint)
  },
  TestSmartLabelFor({ input, expected }) {
    contains(
      described("v1", "PodTemplate", { metadata: { namespace: "default" }, template: { [input as string]: "x" } }),
      [`  ${expected as string}:  x\n`],
    )
  },
  TestGetPodsTotalRequests({ pods, expectedReqs }) {
    const total = pods.items.reduce((all: Amounts, pod) => sum(all, podAmounts(pod, "requests")), new Map())
    for (const [name, amount] of Object.entries(expectedReqs))
      expect(compareQuantity(total.get(name) ?? "0", amount)).toBe(0)
  },
  TestDescribeService({ service, endpointSlices = [], expected }) {
    const slices = endpointSlices.map((slice) => ({ ...slice, kind: "EndpointSlice" }))
    expect(described("v1", "Service", service, slices)).toBe(
      `${(expected as string).trimEnd()}\nEvents:${" ".repeat(19)}<none>\n`.replace(
        /(\nEvents: .*)\nEvents:.*\n$/,
        "$1\n",
      ),
    )
  },
  TestDescribeServiceCIDR: ({ input, output }) =>
    expect(described("networking.k8s.io/v1", "ServiceCIDR", input)).toBe(output),
  TestDescribeDeployment: ({ deployment, objects, expects }, now) =>
    contains(described("apps/v1", "Deployment", deployment, objects, now), expects),
  TestDescribeSecret({ data, expected }) {
    const text = described("v1", "Secret", { metadata: { namespace: "default" }, data })
    const places = (expected as string[]).map((key) => text.indexOf(`\n${key}:`))
    expect(places).toEqual(places.toSorted((a, b) => a - b))
    expect(places[0]).toBeGreaterThan(0)
  },
  TestDescribePriorityClass: ({ priorityClass, expect: parts }) =>
    contains(described("scheduling.k8s.io/v1", "PriorityClass", priorityClass), parts),
  TestDescribePodRuntimeClass({ pod, expect: parts, unexpect = [] }) {
    const text = podText(pod)
    contains(text, parts)
    for (const part of unexpect) expect(text).not.toContain(part)
  },
  TestDescribePodSchedulingGroup({ pod, expected, unexpected }) {
    const text = podText(pod)
    contains(text, [expected])
    if (unexpected) expect(text).not.toContain(unexpected)
  },
  TestPersistentVolumeClaimDescriber({ pvc, expectedElements, unexpectedElements = [], describerSettings }, now) {
    const text = described("v1", "PersistentVolumeClaim", pvc, [], now, [
      `--show-events=${describerSettings?.ShowEvents ?? true}`,
    ])
    contains(text, expectedElements)
    for (const part of unexpectedElements) expect(text).not.toContain(part)
  },
  TestGetPodsForPVC({ pvc, requiredObjects, expectedPods }) {
    contains(described("v1", "PersistentVolumeClaim", pvc, requiredObjects), [
      `Used By:       ${expectedPods.join(`\n${" ".repeat(15)}`)}\n`,
    ])
  },
  TestPersistentVolumeDescriber({ pv, expectedElements, unexpectedElements = [] }, now) {
    const text = described("v1", "PersistentVolume", pv, [], now)
    contains(text, expectedElements)
    for (const part of unexpectedElements) expect(text).not.toContain(part)
  },
  TestDescribeJob({ job, wantElements, dontWantElements = [] }) {
    const text = described("batch/v1", "Job", job)
    contains(text, wantElements)
    for (const part of dontWantElements) expect(text).not.toContain(part)
  },
  TestDescribeIngress: ({ input, output }) => expect(described("networking.k8s.io/v1", "Ingress", input)).toBe(output),
  TestDescribeClusterRole: ({ role, expects }) =>
    contains(described("rbac.authorization.k8s.io/v1", "ClusterRole", role), expects),
  TestDescribeRole: ({ role, expects }) => contains(described("rbac.authorization.k8s.io/v1", "Role", role), expects),
  TestDescribeRoleBinding: ({ binding, expects }) =>
    contains(described("rbac.authorization.k8s.io/v1", "RoleBinding", binding), expects),
  TestDescribeSeccompProfile: ({ pod, expect: parts }) => contains(podText(pod), parts),
}

/**
 * The current time to use for a table row. `recordedAt` is when the row was captured from the upstream test, truncated
 * to whole seconds. The timestamps in the row can be slightly later than that, so half a second is added.
 */
const recordingTime = (recordedAt: unknown): Instant =>
  instant((parseInstant(typeof recordedAt === "string" ? recordedAt : "") ?? 0) + 500_000)

/** Known failures: a row that lacks `recordedAt`, and a row for a volume type that was removed from Kubernetes. */
const skippedCases: readonly string[] = [16, 19].map(
  (row) => `kubectl_pkg_describe/TestPersistentVolumeDescriber/${row}`,
)

describeTable("describe", (cases) => {
  testCases(
    skippedCases,
    cases.flatMap(({ id, test: name = "", value, recordedAt }) => {
      const check = checks[name]
      return check ? [[id, () => check(value as unknown as Value, recordingTime(recordedAt))] as const] : []
    }),
  )
  test("most upstream cases cover kinds that have a describer", () => {
    expect(cases.filter(({ test: name = "" }) => checks[name]).length / cases.length).toBeGreaterThan(0.6)
  })
})

import { expect } from "vitest"
import { testCases } from "../../../dev/testing/known-failures.ts"
import { describeTable } from "../../../dev/testing/tables.ts"
import { draftOf } from "../draft.ts"
import type { Kind } from "../kind.ts"
import { daemonSet, deployment, node, pod, replicaSet, service } from "./index.ts"
import { volumeDefaults } from "./core/pod/defaults.ts"
import type { PodSpec, Volume } from "./core/pod/types.ts"

interface Columns {
  original: object
  expected: Record<string, unknown>
  rs: object
  expectReplicas: number
  given: Volume
  capacity?: object
  allocatable?: object
  expectedAllocatable?: object
  svc: object
  spec: object
  expectedInternalTrafficPolicy?: string
  expectedIPMode: string[]
  containers: PodSpec["containers"]
  initContainers?: PodSpec["initContainers"]
  podResources?: PodSpec["resources"]
  expectedPodSpec: Record<string, unknown>
  podLevelResourcesEnabled: boolean
}
/** `object` with the kind's defaults applied, loosely typed for assertions. */
const defaulted = (kind: Kind, object: object): Record<string, Record<string, unknown>> => {
  const draft = draftOf({
    apiVersion: kind.apiVersion,
    kind: kind.kind,
    metadata: { name: "x" },
    ...object,
  })
  kind.defaults(draft)
  return draft as unknown as Record<string, Record<string, unknown>>
}

const checks: Readonly<Record<string, (row: Columns) => void>> = {
  TestSetDefaultDeployment: (row) => expect(defaulted(deployment, row.original)["spec"]).toEqual(row.expected["spec"]),
  TestSetDefaultDaemonSetSpec: (row) =>
    expect(defaulted(daemonSet, row.original)["spec"]).toEqual(row.expected["spec"]),
  TestSetDefaultReplicaSetReplicas: (row) =>
    expect(defaulted(replicaSet, row.rs)["spec"]?.["replicas"]).toBe(row.expectReplicas),
  TestSetDefaults_Volume: (row) => {
    const volume = draftOf(row.given)
    volumeDefaults(volume)
    expect(volume).toEqual(row.expected)
  },
  TestSetDefaultNodeStatusAllocatable: ({ capacity, allocatable, expectedAllocatable }) => {
    const status = { ...(capacity && { capacity }), ...(allocatable && { allocatable }) }
    expect(defaulted(node, { status })["status"]?.["allocatable"]).toEqual(expectedAllocatable)
  },
  TestSetDefaultServiceInternalTrafficPolicy: (row) =>
    expect(defaulted(service, row.svc)["spec"]?.["internalTrafficPolicy"]).toBe(row.expectedInternalTrafficPolicy),
  TestSetDefaultServiceLoadbalancerIPMode: (row) => {
    const { loadBalancer } = defaulted(service, row.svc)["status"] as {
      loadBalancer: { ingress: { ipMode?: string }[] }
    }
    expect(loadBalancer.ingress.map(({ ipMode }) => ipMode)).toEqual(row.expectedIPMode)
  },
  TestSetDefaultServiceSessionAffinityConfig: (row) => {
    expect(defaulted(service, row)["spec"]?.["sessionAffinityConfig"]).toEqual({
      clientIP: { timeoutSeconds: 10_800 },
    })
  },
  TestPodResourcesDefaults: (row) => {
    const spec = {
      containers: row.containers,
      ...(row.initContainers && { initContainers: row.initContainers }),
      ...(row.podResources && { resources: row.podResources }),
    }
    expect(defaulted(pod, { spec })["spec"]).toMatchObject(row.expectedPodSpec)
  },
}

/**
 * Rows of the upstream table that cannot pass. This row's recorded input lacks a limit that its expected result has.
 */
const knownFailures = ["apis_core_v1/TestPodResourcesDefaults/19"]

describeTable("defaults", (cases) => {
  testCases(
    knownFailures,
    cases.flatMap(({ id, test: name = "", value }) => {
      const row = value as unknown as Columns
      const check = checks[name]
      // Pod-level resources are enabled in 1.36, so rows that disable them do not apply.
      return check && row.podLevelResourcesEnabled !== false ? [[id, () => check(row)] as const] : []
    }),
  )
})

import { expect } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { ControllerHarness } from "../../../dev/testing/controllers.ts"
import { testCases } from "../../../dev/testing/known-failures.ts"
import { describeTable } from "../../../dev/testing/tables.ts"
import type { Write } from "../runtime/contract.ts"
import { endpointSliceMirroring } from "./mirroring.ts"
import { manager, serviceLabel } from "./slices.ts"

/** The columns that these tests read. Each row has only some of them. */
interface Columns {
  readonly service?: object
  readonly endpoints?: Partial<ApiObject>
  readonly endpointSlice: ApiObject
  readonly endpointSlices: readonly ApiObject[]
  readonly existingEndpointSlices?: readonly ApiObject[]
  readonly subsets: readonly object[]
  readonly uid: string
  readonly epLabels?: object
  readonly epAnnotations?: object
  readonly endpointsDeletionPending: boolean
  readonly shouldMirror: boolean
  readonly expectedInList: boolean
  readonly expectedNumActions: number
  readonly expectedClientActions: number
  readonly expectedNumSlices: number
}

const subsets = [{ addresses: [{ ip: "10.0.0.1" }], ports: [{ port: 80 }] }]

/** The controller's writes for a Service and its Endpoints, which are given the same name. */
function writesFor(
  name: string,
  service: object,
  endpoints: { readonly metadata?: object; readonly subsets?: readonly object[] },
  slices: readonly ApiObject[],
): readonly Write[] {
  const harness = new ControllerHarness(endpointSliceMirroring)
  const namespace = "test"
  harness.put("services", { ...service, metadata: { name, namespace } })
  harness.put("endpoints", { ...endpoints, metadata: { ...endpoints.metadata, name, namespace } })
  for (const slice of slices) harness.put("endpointSlices", { ...slice, metadata: { ...slice.metadata, namespace } })
  const plan = harness.reconcile(`${namespace}/${name}`)
  return plan.type === "write" ? plan.writes : []
}

const count = (writes: readonly Write[], method: string): number =>
  writes.filter((write) => write.method === method).length

function checkReconcile(row: Columns): void {
  const labels = { [serviceLabel]: "test-ep", [manager.label]: "endpointslicemirroring-controller.k8s.io" }
  const slices = (row.existingEndpointSlices ?? []).map((slice) => ({
    ...slice,
    metadata: { ...slice.metadata, labels },
  }))
  const deletionTimestamp = row.endpointsDeletionPending ? "2026-01-01T00:00:00Z" : undefined
  const metadata = { uid: row.uid, labels: row.epLabels, annotations: row.epAnnotations, deletionTimestamp }
  const writes = writesFor("test-ep", {}, { metadata, subsets: row.subsets }, slices)
  expect({ writes: writes.length, slices: slices.length + count(writes, "POST") - count(writes, "DELETE") }).toEqual({
    writes: row.expectedClientActions,
    slices: row.expectedNumSlices,
  })
}

const checks: Readonly<Record<string, (row: Columns) => void>> = {
  TestReconcile: checkReconcile,
  TestShouldMirror: ({ endpoints, shouldMirror }) =>
    expect(writesFor("web", {}, { ...endpoints, subsets }, []).length > 0).toBe(shouldMirror),
  TestSyncEndpoints: ({ service = {}, endpoints = {}, endpointSlices, expectedNumActions }) =>
    expect(writesFor("testing-sync-endpoints", service, endpoints, endpointSlices)).toHaveLength(expectedNumActions),
  // Without addresses, the controller deletes exactly the slices that it regards as its own.
  TestEndpointSlicesMirroredForService: ({ endpointSlice, expectedInList }) =>
    expect(writesFor("svc1", {}, {}, [endpointSlice]).length > 0).toBe(expectedInList),
}

describeTable("endpoints-and-slices", (cases) => {
  testCases(
    new URL("mirroring-failing.txt", import.meta.url),
    cases.flatMap(({ id, test: name = "", value }) => {
      const check = checks[name]
      return check ? [[id, () => check(value as unknown as Columns)] as const] : []
    }),
  )
})

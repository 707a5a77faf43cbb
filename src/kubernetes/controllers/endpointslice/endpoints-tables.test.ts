import { equalJson, type Json } from "../../../core/base/json.ts"
import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { bodyOf, ControllerHarness } from "../../../dev/testing/controllers.ts"
import { describeRows, type RowCheckers, type Row } from "../../../dev/testing/tables.ts"
import { endpoints } from "../endpoints/endpoints.ts"
import { hasEndpoint, hostnameFor, symmetricDifference, targetOf } from "../endpoints/service-pods.ts"
import { addressFor, portOf, truncated, type Subset } from "../endpoints/subsets.ts"
import type { Draft } from "./changes.ts"
import { endpointOf, portsOf, type Endpoint, equalBeyondHash } from "./endpoint.ts"
import { addressTypes, endpointSlice, serviceKeyOf } from "./endpointslice.ts"
import { withHints } from "./hints.ts"
import { isSamePlaceholder, manager } from "./slices.ts"

/** Reads a field of a row in upstream's test table, as the type that the caller expects. */
const given = <T>(value: Row, field: string): T => value[field] as unknown as T

/** Drops empty `uid` fields before a comparison, because the objects in upstream's tables have none. */
const normalized = (value: unknown): Json =>
  JSON.parse(
    JSON.stringify(value ?? null, (key, field: unknown) => (key === "uid" && field === "" ? undefined : field)),
  ) as Json
const same = (a: unknown, b: unknown): boolean => equalJson(normalized(a), normalized(b))
const sorted = (list: readonly unknown[] | undefined): readonly Json[] =>
  (list ?? []).map(normalized).toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
const sameSet = (a: readonly unknown[] | undefined, b: readonly unknown[] | undefined): boolean =>
  equalJson(sorted(a), sorted(b))

/**
 * A function per upstream Go test, which checks one row of that test's table. It returns undefined for rows that do not
 * apply here.
 */
const checks: RowCheckers = {
  TestPodToEndpoint: (value) =>
    same(
      endpointOf(
        given(value, "pod"),
        given<Node | undefined>(value, "node"),
        given(value, "svc"),
        given<string | undefined>(value, "addressType") ?? "IPv4",
      ),
      given(value, "expectedEndpoint"),
    ),
  TestGetEndpointPorts: (value) =>
    sameSet(portsOf(given(value, "service"), given(value, "pod")), given(value, "expectedPorts")),
  TestFindPort: findsPort,
  TestSupportedServiceAddressType: (value) =>
    sameSet(addressTypes(given(value, "service")), given(value, "expectedAddressTypes")),
  TestServiceControllerKey: keyOfSlice,
  TestPlaceHolderSliceCompare: (value) =>
    isSamePlaceholder(given(value, "x"), given(value, "y")) === given<boolean>(value, "want"),
  TestShouldPodBeInEndpoints: (value) =>
    hasEndpoint(withMetadata(given(value, "pod")), given(value, "includeTerminating")) ===
    given<boolean>(value, "expected"),
  TestShouldSetHostname: (value) =>
    (hostnameFor(withMetadata(given(value, "pod")), given(value, "service")) !== undefined) ===
    given<boolean>(value, "expected"),
  TestEndpointsEqualBeyondHash: (value) =>
    equalBeyondHash(given(value, "ep1"), given(value, "ep2")) === given<boolean>(value, "expected"),
  TestDetermineNeededServiceUpdates: (value) =>
    sameSet(symmetricDifference(given(value, "a"), given(value, "b")), given(value, "xor")),
  TestReconcileHints: hints,
  TestReconcile1Pod: reconcilesOnePod,
  TestSyncService: syncs,
  TestPodToEndpointAddressForService: familyOfAddress,
  TestEndpointPortFromServicePort: (value) =>
    portOf({ name: "", appProtocol: given(value, "serviceAppProtocol") }, 80).appProtocol ===
    given(value, "expectedEndpointsAppProtocol"),
  TestTruncateEndpoints: truncates,
  TestSyncServiceAddresses: syncsAddresses,
  TestSyncServiceOverCapacity: staysWithinCapacity,
}

const withMetadata = (pod: Pod): Pod => ({ ...pod, metadata: pod.metadata ?? { name: "" } })

function findsPort(value: Row): boolean {
  const pod = {
    spec: { containers: given(value, "containers"), initContainers: given(value, "initContainers") },
  } as unknown as Pod
  const found = targetOf(pod, { targetPort: given<number | string>(value, "port"), protocol: "TCP" })
  return given<boolean>(value, "pass") ? found === given<number>(value, "expected") : found === undefined
}

/**
 * Checks the Service key of an EndpointSlice. Upstream computes it for any slice, but `serviceKeyOf` requires the
 * managed-by label, so the test adds that label.
 */
function keyOfSlice(value: Row): boolean {
  const { metadata } = { metadata: { name: "" }, ...given<Partial<EndpointSlice>>(value, "endpointSlice") }
  const [key = ""] = serviceKeyOf({
    metadata: { ...metadata, labels: { ...metadata.labels, [manager.label]: manager.name } },
  })
  return key === given<string>(value, "expectedKey")
}

/**
 * Checks a row of TestReconcileHints. The row's slices are given names, because `withHints` tells slices apart by name.
 */
function hints(value: Row): boolean {
  const list = (field: string): readonly Draft[] =>
    (given<readonly Draft[] | undefined>(value, field) ?? []).map((slice, i) => ({
      ...slice,
      metadata: { ...slice.metadata, name: `${field}-${i}` },
    }))
  const spec = { trafficDistribution: given<string | undefined>(value, "trafficDistribution") } as Service["spec"]
  const unchanged = list("slicesUnchanged") as readonly EndpointSlice[]
  const { create, update } = withHints(
    { spec } as Service,
    { create: list("slicesToCreate"), update: list("slicesToUpdate"), remove: [] },
    unchanged,
  )
  const endpointsOf = (slices: readonly Pick<EndpointSlice, "endpoints">[] | undefined): unknown[] =>
    (slices ?? []).map((slice) => slice.endpoints ?? [])
  return (
    sameSet(endpointsOf(create), endpointsOf(given(value, "wantSlicesToCreate"))) &&
    sameSet(endpointsOf(update), endpointsOf(given(value, "wantSlicesToUpdate")))
  )
}

/** Checks a row of TestReconcile1Pod, using the same Node and Pod as upstream's fixture. */
function reconcilesOnePod(value: Row): boolean {
  const harness = new ControllerHarness(endpointSlice)
  const service = given<Service>(value, "service")
  harness.put("services", service)
  harness.put("nodes", {
    metadata: {
      name: "node-1",
      labels: { "topology.kubernetes.io/zone": "us-central1-a", "topology.kubernetes.io/region": "us-central1" },
    },
  })
  const podIPs = [{ ip: "1.2.3.4" }, { ip: "1234::5678:0000:0000:9abc:def0" }]
  harness.put("pods", {
    metadata: { name: "pod1", namespace: "test", labels: { foo: "bar" } },
    spec: { nodeName: "node-1", containers: [{ name: "container-1" }] },
    status: { podIP: "1.2.3.4", podIPs, conditions: [{ type: "Ready", status: "True" }] },
  })
  const plan = harness.reconcile("test/foo")
  const slices = plan.type === "write" ? plan.writes.map(({ body }) => body as EndpointSlice) : []
  const perType = given<Record<string, Endpoint[]>>(value, "expectedEndpointPerSlice")
  const actual = Object.fromEntries(slices.map((slice) => [slice.addressType, slice.endpoints]))
  return same(actual, perType) && slices.every((slice) => same(slice.metadata.labels, given(value, "expectedLabels")))
}

function syncs(value: Row): boolean {
  const harness = new ControllerHarness(endpointSlice)
  const service = given<Service>(value, "service")
  harness.put("services", service)
  for (const pod of given<readonly Pod[]>(value, "pods")) {
    harness.put("pods", pod)
    harness.put("nodes", { metadata: { name: pod.spec.nodeName } })
  }
  const slice = bodyOf(harness.reconcile(`default/${service.metadata.name}`)) as EndpointSlice | undefined
  return (
    sameSet(slice?.ports, given(value, "expectedEndpointPorts")) &&
    sameSet(slice?.endpoints, given(value, "expectedEndpoints"))
  )
}

/**
 * Checks the IP family of a Pod's endpoint address. Upstream's table omits the Pod, so it is built here with one IP for
 * each of the row's `ipFamilies`.
 */
function familyOfAddress(value: Row): boolean {
  const service = { metadata: { name: "" }, ...given<Partial<Service>>(value, "service") } as Service
  const ips = given<readonly string[]>(value, "ipFamilies").map((family) => ({
    ip: family === "IPv4" ? "1.2.3.4" : "2000::4",
  }))
  const pod = { metadata: { name: "pod" }, spec: {}, status: { podIP: ips[0]?.ip, podIPs: ips } } as unknown as Pod
  const address = addressFor(service, pod)
  if (given<boolean>(value, "expectError")) return address === undefined
  return (
    address !== undefined && address.ip.includes(":") === (given<string>(value, "expectedEndpointFamily") === "IPv6")
  )
}

const addressesOfSize = (count: number): object[] =>
  Array.from({ length: count }, (_, i) => ({ ip: `10.1.${i >> 8}.${i & 255}` }))

function truncates(value: Row): boolean {
  const [ready, notReady] = [
    given<readonly number[]>(value, "subsetsReady"),
    given<readonly number[]>(value, "subsetsNotReady"),
  ]
  const subsets = ready.map((count, i) => ({
    addresses: addressesOfSize(count),
    notReadyAddresses: addressesOfSize(notReady[i] ?? 0),
  })) as Subset[]
  const result = truncated(subsets) ?? subsets
  return (
    same(
      result.map(({ addresses }) => addresses?.length ?? 0),
      given(value, "expectedReady"),
    ) &&
    same(
      result.map(({ notReadyAddresses }) => notReadyAddresses?.length ?? 0),
      given(value, "expectedNotReady"),
    )
  )
}

const subsetsIn = (body: unknown): readonly Subset[] =>
  (body as { readonly subsets?: readonly Subset[] } | undefined)?.subsets ?? []
const countIn = (subsets: readonly Subset[], field: "addresses" | "notReadyAddresses"): number =>
  subsets.reduce((sum, subset) => sum + (subset[field]?.length ?? 0), 0)

function syncsAddresses(value: Row): boolean {
  const harness = new ControllerHarness(endpoints)
  harness.put("services", given(value, "service"))
  harness.put("pods", given(value, "pod"))
  const subsets = subsetsIn(bodyOf(harness.reconcile("ns/foo")))
  return (
    countIn(subsets, "addresses") === given<number>(value, "expectedReady") &&
    countIn(subsets, "notReadyAddresses") === given<number>(value, "expectedUnready")
  )
}

function staysWithinCapacity(value: Row): boolean {
  const harness = new ControllerHarness(endpoints)
  harness.put("services", {
    metadata: { name: "testing-1", namespace: "bar" },
    spec: { selector: { foo: "bar" }, ports: [{ port: 80, targetPort: 8080 }], ipFamilies: ["IPv4"] },
  })
  const [ready, notReady] = [given<number>(value, "numDesired"), given<number>(value, "numDesiredNotReady")]
  for (let i = 0; i < ready + notReady; i++) {
    const ip = `10.1.${i >> 8}.${i & 255}`
    harness.put("pods", {
      metadata: { name: `pod-${i}`, namespace: "bar", labels: { foo: "bar" } },
      spec: {},
      status: { podIP: ip, podIPs: [{ ip }], conditions: [{ type: "Ready", status: i < ready ? "True" : "False" }] },
    })
  }
  const body = bodyOf(harness.reconcile("bar/testing-1")) as {
    readonly metadata: { readonly annotations?: Record<string, string> }
  }
  const isMarked = body.metadata.annotations?.["endpoints.kubernetes.io/over-capacity"] === "truncated"
  return (
    isMarked === given<boolean>(value, "expectedAnnotation") &&
    countIn(subsetsIn(body), "addresses") === given<number>(value, "numExpectedReady") &&
    countIn(subsetsIn(body), "notReadyAddresses") === given<number>(value, "numExpectedNotReady")
  )
}

/** Upstream tests that are not run here. */
const skippedTests = {
  // These run in mirroring-tables.test.ts.
  mirroring: ["TestEndpointSlicesMirroredForService", "TestReconcile", "TestShouldMirror", "TestSyncEndpoints"],
  // A helper of upstream's mirroring controller, which has no counterpart here.
  helpers: ["TestRecycleSlices"],
  // These test topology hints that are based on each zone's CPU capacity, which are not simulated.
  notSimulated: [
    "TestAddHints",
    "TestReconcileTopology",
    "TestSetNodes",
    "Test_getGivingAndReceivingZones",
    "Test_getHintsByZone",
    "Test_getTotalReadyEndpoints",
    "Test_hintsEnabled",
    "Test_redistributeHints",
  ],
  // These count calls or compare upstream's own fixtures.
  ofFixtures: [
    "TestEndpointSubsetsEqualIgnoreResourceVersion",
    "TestReconcile1EndpointSlice",
    "TestReconcile_TrafficDistribution",
    "TestReconcilerFinalizeSvcDeletionTimestamp",
    "TestReconcilerPodMissingNode",
  ],
}

describeRows("endpoints-and-slices", checks, Object.values(skippedTests).flat())

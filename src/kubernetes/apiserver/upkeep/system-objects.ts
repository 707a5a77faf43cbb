import { instant, parseInstant } from "../../../core/base/instant.ts"
import { systemPriorityClasses } from "../../../core/api/kinds/scheduling/priority-class.ts"
import { fieldsOf, type ApiObject } from "../../../core/api/meta.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { plus, seconds } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { ApiServerConfig } from "../config.ts"
import { log } from "../log.ts"
import type { ApiDriver } from "../driver.ts"
import { objectsFrom } from "../cache/cache.ts"
import type { LoopbackRequest } from "../origin.ts"
import { blocksOf, serviceAddress } from "../services/ranges.ts"
import type { ApiServerState } from "../state.ts"
import { markReady, serviceCidrFinalizer, serviceCidrsPath, serviceCidrsPrefix } from "./service-cidrs.ts"
import { submitLoopback } from "../submit.ts"

// The objects that API servers maintain in every cluster: the system namespaces, the default ServiceCIDR, the system
// PriorityClasses, and the Service `kubernetes`, through which Pods reach the live API servers.

const systemTask = "system-object"
const systemTimer = "system-objects"
const retry = seconds(1)

/**
 * Runs `checks` in order from index `from`, and sends the repair request for the first object that is missing or out of
 * date. `onSystemObjectResponse` then continues with the next check.
 */
export function ensureSystemObjects(driver: ApiDriver, state: ApiServerState, context: Context, from = 0): void {
  for (let i = from; i < checks.length; i++) {
    const request = checks[i]?.(state, context)
    if (request) return submitLoopback(driver, state, context, `${systemTask}/${i}`, request)
  }
}

/**
 * Continues with the next check, or schedules all checks again after a failure. On a conflict, the other writer's
 * version stands until the checks next run.
 */
export function onSystemObjectResponse(
  driver: ApiDriver,
  state: ApiServerState,
  context: Context,
  index: number,
  code: number,
): void {
  if (code < 300 || code === 409) ensureSystemObjects(driver, state, context, index + 1)
  else context.timer(systemTimer, plus(context.now, retry), { type: "apiserver/system-objects" })
}

/** Returns the request that repairs one system object, if it needs one. */
type SystemObjectCheck = (state: ApiServerState, context: Context) => LoopbackRequest | undefined

const cachedObject = ({ caches }: ApiServerState, prefix: string, name: string): ApiObject | undefined =>
  caches[prefix]?.objects.get(prefix + name)

/** Creates an object if it is missing, and never updates it. */
const createdIfMissing =
  (
    prefix: string,
    key: string,
    path: string,
    body: JsonObject | ((config: ApiServerConfig) => JsonObject),
  ): SystemObjectCheck =>
  (state) =>
    cachedObject(state, prefix, key)
      ? undefined
      : { method: "POST", path, body: typeof body === "function" ? body(state.config) : body }

const classes = "/apis/scheduling.k8s.io/v1/priorityclasses"

const namespace = (name: string): SystemObjectCheck =>
  createdIfMissing("/registry/namespaces/", name, "/api/v1/namespaces", {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name },
    spec: {},
    status: { phase: "Active" },
  })

const priorityClasses = Object.entries(systemPriorityClasses).map(([name, { value, description }]) =>
  createdIfMissing("/registry/priorityclasses/", name, classes, {
    apiVersion: "scheduling.k8s.io/v1",
    kind: "PriorityClass",
    metadata: { name },
    value,
    description,
  }),
)

/**
 * Marks the default ServiceCIDR as Ready.
 */
function cidrReady(state: ApiServerState, context: Context): LoopbackRequest | undefined {
  const cidr = cachedObject(state, serviceCidrsPrefix, "kubernetes")
  return cidr && markReady(cidr, instant(context.epochMicros + context.now))[0]
}

/**
 * Logs a mismatch between `--service-cluster-ip-range` and an existing default ServiceCIDR. The flag never changes an
 * existing ServiceCIDR.
 */
export function checkDefaultCidr(state: ApiServerState, context: Context): void {
  const cidr = cachedObject(state, serviceCidrsPrefix, "kubernetes") as { spec?: { cidrs?: string[] } } | undefined
  const [stored, own] = [cidr?.spec?.cidrs?.join(" "), state.config.serviceCidr]
  if (stored === undefined || stored === own) return
  const advice = "configure the flags to match current ServiceCIDR or manually delete the default ServiceCIDR"
  const message = `inconsistent ServiceCIDR status, global configuration: [${stored}] local configuration: [${own}], ${advice}`
  log(state, context, "I", `default_servicecidr_controller.go:203] ${message}`)
}

const service = ({ serviceCidr, securePort }: ApiServerConfig): JsonObject => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "kubernetes", namespace: "default", labels: { component: "apiserver", provider: "kubernetes" } },
  spec: {
    type: "ClusterIP",
    clusterIP: serviceAddress(0, blocksOf([serviceCidr])[0]),
    ports: [{ name: "https", port: 443, protocol: "TCP", targetPort: securePort }],
  },
})

/** A server counts as dead after this long without renewing its Lease. */
const aliveMicros = 15_000_000

/**
 * The addresses of the live API servers. Real ones keep separate etcd keys with a 15 s TTL. Here their identity Leases
 * serve that purpose, since they are renewed equally often.
 */
function addressesAlive(state: ApiServerState, context: Context): readonly string[] {
  const now = instant(context.epochMicros + context.now)
  const others = objectsFrom(state.caches["/registry/leases/"], "/registry/leases/kube-system/apiserver-").flatMap(
    (lease) => {
      const spec = fieldsOf(lease)["spec"]
      const renewed =
        isObject(spec) && typeof spec["renewTime"] === "string" ? parseInstant(spec["renewTime"]) : undefined
      const address = lease.metadata.annotations?.["kubernetes.io/peer-advertise-address"]?.split(":")[0]
      return address !== undefined && renewed !== undefined && now - renewed < aliveMicros ? [address] : []
    },
  )
  const [own = ""] = state.config.advertiseAddress.split(":")
  return [...new Set([...others, own])].sort()
}

/** Creates an object if it is missing, and updates it if one of `fields` differs. */
const reconciled =
  (
    prefix: string,
    collection: string,
    fields: readonly string[],
    make: (addresses: readonly string[], ports: Json) => JsonObject,
  ): SystemObjectCheck =>
  (state, context) => {
    const desired = make(addressesAlive(state, context), [
      { name: "https", port: state.config.securePort, protocol: "TCP" },
    ])
    const found = cachedObject(state, prefix, "default/kubernetes")
    if (!found) return { method: "POST", path: collection, body: desired }
    if (fields.every((field) => equalJson(fieldsOf(found)[field], desired[field]))) return undefined
    return {
      method: "PUT",
      path: `${collection}/kubernetes`,
      body: {
        ...found,
        ...Object.fromEntries(fields.map((field) => [field, desired[field] as Json])),
      },
    }
  }

const endpoints = reconciled(
  "/registry/endpoints/",
  "/api/v1/namespaces/default/endpoints",
  ["subsets"],
  (addresses, ports) => ({
    apiVersion: "v1",
    kind: "Endpoints",
    metadata: {
      name: "kubernetes",
      namespace: "default",
      labels: { "endpointslice.kubernetes.io/skip-mirror": "true" },
    },
    subsets: [{ addresses: addresses.map((ip) => ({ ip })), ports }],
  }),
)

const endpointSlice = reconciled(
  "/registry/endpointslices/",
  "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
  ["endpoints", "ports"],
  (addresses, ports) => ({
    apiVersion: "discovery.k8s.io/v1",
    kind: "EndpointSlice",
    metadata: { name: "kubernetes", namespace: "default", labels: { "kubernetes.io/service-name": "kubernetes" } },
    addressType: "IPv4",
    endpoints: addresses.map((address) => ({ addresses: [address], conditions: { ready: true } })),
    ports,
  }),
)

/** The checks, in the order in which a real server creates the objects. */
const checks: readonly SystemObjectCheck[] = [
  ...["kube-system", "kube-public", "default", "kube-node-lease"].map(namespace),
  createdIfMissing(serviceCidrsPrefix, "kubernetes", serviceCidrsPath, ({ serviceCidr }) => ({
    apiVersion: "networking.k8s.io/v1",
    kind: "ServiceCIDR",
    metadata: { name: "kubernetes", finalizers: [serviceCidrFinalizer] },
    spec: { cidrs: [serviceCidr] },
  })),
  cidrReady,
  ...priorityClasses,
  createdIfMissing("/registry/services/", "default/kubernetes", "/api/v1/namespaces/default/services", service),
  endpoints,
  endpointSlice,
]

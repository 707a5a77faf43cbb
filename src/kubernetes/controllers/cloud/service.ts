import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { keyOf } from "../../../core/api/meta.ts"
import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { cloudPath } from "../../cloud/api.ts"
import { loadBalancerCollection, type LoadBalancerSpec } from "../../cloud/load-balancer.ts"
import { involving, type EventDraft, type Involved } from "../../client/event-correlation.ts"
import {
  readOf,
  settled,
  type Controller,
  type Plan,
  type Reply,
  type ControllerEvent,
  type View,
} from "../runtime/contract.ts"
import { backingOff, callCloud, forgetCalls, replyFor, retryLater, type Backoff } from "./cloud-calls.ts"
import { isTarget, loadBalancerName, specOf, wantsLoadBalancer } from "./load-balancer-spec.ts"
import type { Node } from "./nodes.ts"

export const cleanupFinalizer = "service.kubernetes.io/load-balancer-cleanup"

const backoff: Backoff = { first: seconds(5), max: seconds(300) }

/** One call to the cloud. "update" changes only the targets. */
interface Operation {
  readonly type: "ensure" | "update" | "delete"
  readonly name: string
  readonly spec?: LoadBalancerSpec
  readonly involved: Involved
}

/** The last operation that succeeded, and the address that it gave. */
interface Applied extends Operation {
  readonly address?: string
}

const runningKey = (key: string): string => `${key}|running`
const failedKey = (key: string): string => `${key}|failed`

const hasFinalizer = ({ metadata }: Service): boolean => metadata.finalizers?.includes(cleanupFinalizer) === true
const isConcerned = (service: Service): boolean => wantsLoadBalancer(service) || hasFinalizer(service)

/**
 * The service controller: keeps a cloud load balancer for each Service of type LoadBalancer, and publishes its address.
 * Its finalizer keeps the Service until the load balancer is deleted. Woken by those Services, and by changes to the set of target Nodes.
 */
export const cloudService: Controller = {
  name: "cloud-service",
  account: "service-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["services", "nodes"],
  wakes({ source, key, object, before }, view) {
    if (source === "services") return [object, before].some((each) => each && isConcerned(each as Service)) ? [key] : []
    if (isTarget(object as Node) === isTarget(before as Node)) return []
    return view.list<Service>("services").filter(wantsLoadBalancer).map(keyOf)
  },
  reconcile(key, view) {
    const service = view.get<Service>("services", key)
    const running = view.memory<Operation>(runningKey(key))
    const reply = replyFor(key, view)
    if (running) return reply ? conclude(key, running, reply, view) : proceed(key, running, service)
    const applied = view.memory<Applied>(key)
    const next = nextOperation(service, applied, view)
    if (!next) return publish(key, service, applied)
    // A change to the Service ends the back-off.
    const isRetry = isSame(next.spec, view.memory<Operation>(failedKey(key))?.spec)
    return (isRetry ? backingOff(key, view, service ? [service] : []) : undefined) ?? begin(key, next)
  },
}

const isSame = (a: object | undefined, b: object | undefined): boolean => equalJson(a as Json, b as Json)

function nextOperation(service: Service | undefined, applied: Applied | undefined, view: View): Operation | undefined {
  const isDesired = service !== undefined && wantsLoadBalancer(service)
  // Also if the finalizer was removed by hand, and the Service is gone or has been created again.
  if (applied?.spec && (!isDesired || applied.name !== loadBalancerName(service)))
    return { type: "delete", name: applied.name, involved: applied.involved }
  if (!service) return undefined
  const name = loadBalancerName(service)
  const involved = involving({ apiVersion: "v1", kind: "Service" }, service.metadata)
  if (!isDesired)
    return hasFinalizer(service) && applied?.name !== name ? { type: "delete", name, involved } : undefined
  const instances = view.list<Node>("nodes").flatMap((node) => (isTarget(node) ? [node.metadata.name] : []))
  const spec = { ...specOf(service), instances }
  if (isSame(spec, applied?.spec)) return undefined
  const onlyTargets = applied?.spec !== undefined && isSame(spec, { ...applied.spec, instances })
  return { type: onlyTargets ? "update" : "ensure", name, spec, involved }
}

const event = (
  { involved }: Operation,
  type: EventDraft["type"],
  reason: string,
  message: string,
): ControllerEvent => ({
  component: "service-controller",
  draft: { involved, type, reason, message },
})

function begin(key: string, operation: Operation): Plan {
  const { type, spec } = operation
  const events = [
    type === "ensure" && event(operation, "Normal", "EnsuringLoadBalancer", "Ensuring load balancer"),
    type === "delete" && event(operation, "Normal", "DeletingLoadBalancer", "Deleting load balancer"),
    spec?.instances.length === 0 &&
      event(operation, "Warning", "UnAvailableLoadBalancer", "There are no available nodes for LoadBalancer"),
  ].filter((each) => each !== false)
  return { ...settled, events, remember: { [runningKey(key)]: operation }, wake: [key] }
}

const decisions = {
  ensure: "cloud-service/ensure",
  update: "cloud-service/update",
  delete: "cloud-service/delete",
} as const

/** The finalizer comes first, so that no load balancer can outlive its Service. */
function proceed(key: string, { type, name, spec }: Operation, service: Service | undefined): Plan {
  if (spec && service && wantsLoadBalancer(service) && !hasFinalizer(service))
    return patch(service, "cloud-service/add-finalizer", { metadata: { finalizers: [cleanupFinalizer] } })
  return {
    type: "write",
    writes: [callCloud(key, spec ? "PUT" : "DELETE", cloudPath(loadBalancerCollection, name), spec)],
    because: {
      say: decisions[type],
      about: { name: key, targets: spec?.instances.length ?? 0 },
      read: service ? [readOf(service)] : [],
    },
  }
}

const successes = {
  ensure: ["EnsuredLoadBalancer", "Ensured load balancer"],
  update: ["UpdatedLoadBalancer", "Updated load balancer with new hosts"],
  delete: ["DeletedLoadBalancer", "Deleted load balancer"],
} as const

function conclude(key: string, operation: Operation, { status, body, error = "" }: Reply, view: View): Plan {
  if (status !== 200) {
    const retry = retryLater(key, view, backoff, [])
    const remember = { ...retry.remember, [runningKey(key)]: null, [failedKey(key)]: operation }
    return { ...retry, remember, events: [failureEvent(operation, error)] }
  }
  const applied: Applied = { ...operation, ...(body as { readonly address?: string }) }
  const [reason, message] = successes[operation.type]
  return {
    ...settled,
    events: [event(operation, "Normal", reason, message)],
    remember: { ...forgetCalls(key), [runningKey(key)]: null, [failedKey(key)]: null, [key]: applied },
    wake: [key],
  }
}

const loggedHostsMax = 20

function failureEvent(operation: Operation, error: string): ControllerEvent {
  const { type, spec: { instances = [] } = {} } = operation
  if (type !== "update")
    return event(
      operation,
      "Warning",
      "SyncLoadBalancerFailed",
      `Error syncing load balancer: failed to ${type} load balancer: ${error}`,
    )
  const hosts = `[${instances.slice(0, loggedHostsMax).join(" ")}] [node names limited, total number of nodes: ${instances.length}]`
  return event(
    operation,
    "Warning",
    "UpdateLoadBalancerFailed",
    `Error updating load balancer with new hosts ${hosts}, error: ${error}`,
  )
}

/** The load balancer is up to date, so update the Service to match. */
function publish(key: string, service: Service | undefined, applied: Applied | undefined): Plan {
  if (!service || !isConcerned(service))
    return { ...settled, remember: { ...forgetCalls(key), [failedKey(key)]: null, [key]: null } }
  if (applied?.address === undefined)
    return patch(service, "cloud-service/remove-finalizer", {
      metadata: { "$deleteFromPrimitiveList/finalizers": [cleanupFinalizer] },
    })
  // "Proxy" means that traffic arrives at a node port, so kube-proxy writes no rule for this address.
  const ingress = [{ ip: applied.address, ipMode: "Proxy" }]
  if (isSame(service.status?.loadBalancer?.ingress, ingress)) return settled
  return patch(service, "cloud-service/publish", { status: { loadBalancer: { ingress } } }, applied.address)
}

/** Upstream patches the finalizers through the status subresource, too. */
function patch(service: Service, say: string, body: JsonObject, address = ""): Plan {
  const { namespace, name } = service.metadata
  const path = `/api/v1/namespaces/${namespace}/services/${name}/status`
  return {
    type: "write",
    writes: [{ method: "PATCH", path, body, sees: { source: "services", key: keyOf(service) } }],
    because: { say, about: { name, address }, read: [readOf(service)] },
  }
}

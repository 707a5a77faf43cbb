import { formatTime } from "../../../core/base/instant.ts"
import { seconds } from "../../../core/base/time.ts"
import { cloudApiServer, cloudPath } from "../../cloud/api.ts"
import { instanceNameOf } from "../../cloud/instances.ts"
import type { CloudRoute } from "../../cloud/routes.ts"
import {
  readMax,
  readOf,
  serverMessagePlaceholder,
  settled,
  type Controller,
  type Plan,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { backingOff, callCloud, forgetCalls, replyFor, retryLater, type Backoff } from "./cloud-calls.ts"
import { conditionStatus, nodeEvent, type Node } from "./nodes.ts"

const key = "routes"
/** The writes of the last plan. If the same ones are needed again, they have failed. */
const attemptKey = "routes|attempt"
/** --route-reconciliation-period */
const backoff: Backoff = { first: seconds(10), max: seconds(10) }

/** The Pod CIDR that needs a route to this Node's instance. */
const routedCidr = (node: Node | undefined): string | undefined =>
  instanceNameOf(node?.spec?.providerID ?? "") === undefined ? undefined : node?.spec?.podCIDR

/**
 * The route controller: keeps a cloud route to each Node's Pod CIDR, and reports it in the NetworkUnavailable condition.
 * It has one key, woken when a Node gains or loses its need for a route. (The real one compares every 10 seconds.)
 */
export const cloudRoutes: Controller = {
  name: "cloud-route",
  account: "route-controller",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["nodes"],
  wakes: ({ object, before }) => (routedCidr(object as Node) === routedCidr(before as Node) ? [] : [key]),
  reconcile(_, view) {
    const reply = replyFor(key, view)
    if (reply?.status === 200) return compare((reply.body as { readonly items: CloudRoute[] }).items, view)
    if (reply) return retryLater(key, view, backoff, [])
    return (
      backingOff(key, view, []) ?? {
        type: "write",
        writes: [callCloud(key, "GET", cloudPath("routes"))],
        because: { say: "cloud-route/list", read: [] },
      }
    )
  },
}

function compare(routes: readonly CloudRoute[], view: View): Plan {
  const existing = new Map(routes.map(({ instance, cidr }) => [instance, cidr]))
  const nodes = view.list<Node>("nodes").filter((node) => routedCidr(node) !== undefined)
  const hasRoute = (node: Node): boolean => existing.get(node.metadata.name) === routedCidr(node)
  const stale = routes.filter(({ instance, cidr }) => routedCidr(view.get<Node>("nodes", instance)) !== cidr)
  const missing = nodes.filter((node) => !hasRoute(node))
  const unreported = nodes.filter((node) => hasRoute(node) && conditionStatus(node, "NetworkUnavailable") !== "False")
  const writes = [
    ...stale.map(({ instance }): Write => ({
      method: "DELETE",
      path: cloudPath("routes", instance),
      server: cloudApiServer,
    })),
    ...missing.map(createRoute),
    ...unreported.map((node) => reportRoute(node, view)),
  ]
  if (writes.length === 0) return { ...settled, remember: { ...forgetCalls(key), [attemptKey]: null } }
  const attempt = writes.map(({ path }) => path).join(" ")
  if (attempt === view.memory(attemptKey)) {
    const retry = retryLater(key, view, backoff, [])
    return {
      ...retry,
      about: { error: "a route could not be changed" },
      remember: { ...retry.remember, [attemptKey]: null },
    }
  }
  const remember = { ...forgetCalls(key), [attemptKey]: attempt }
  const about = { created: missing.length, deleted: stale.length, reported: unreported.length }
  const read = [...missing, ...unreported].slice(0, readMax).map(readOf)
  return { type: "write", writes, remember, because: { say: "cloud-route/sync", about, read } }
}

function createRoute(node: Node): Write {
  const { name, uid } = node.metadata
  const cidr = routedCidr(node) ?? ""
  const message = `Could not create route ${uid} ${cidr} for node ${name}: ${serverMessagePlaceholder}`
  return {
    method: "PUT",
    path: cloudPath("routes", name),
    server: cloudApiServer,
    body: { cidr },
    refused: { component: "route_controller", draft: nodeEvent(node, "Warning", "FailedToCreateRoute", message) },
  }
}

function reportRoute({ metadata: { name } }: Node, view: View): Write {
  const now = formatTime(view.instant)
  const condition = {
    type: "NetworkUnavailable",
    status: "False",
    reason: "RouteCreated",
    message: "RouteController created a route",
    lastHeartbeatTime: now,
    lastTransitionTime: now,
  }
  return {
    method: "PATCH",
    path: `/api/v1/nodes/${name}/status`,
    body: { status: { conditions: [condition] } },
    sees: { source: "nodes", key: name },
  }
}

import { deepFreeze } from "../../../core/base/freeze.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { derived } from "../../../core/base/memo.ts"
import { nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { apiClient, requester, receiveReplies, type ApiClient } from "../../client/api-client.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  objectsOf,
  type Change,
  type Informer,
  type Watched,
} from "../../client/informer.ts"
import { routesNotice } from "../../../machine/net/manual-changes.ts"
import { networkOf, ownAddress, removeRoute, setRoute, setRoutes } from "../../../machine/net/host-network.ts"
import type { Route } from "../../../machine/net/places.ts"
import { noSockets, type Sockets } from "../../../machine/net/sockets.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import { writeCniConfig } from "./cni-config.ts"
import { handlePolicyEvent, watchPolicies, type PolicyController } from "./policy-controller.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    kindnet: { readonly type: "kindnet/look" }
  }
}

type KindnetConfig = {
  readonly server: string
  readonly limited?: boolean
  /** For the simulated users' machine in a cluster that may lack kindnet. It then reads Nodes with kube-proxy's account. */
  readonly routesOnly?: true
}

interface KindnetState {
  readonly net: Sockets
  readonly client: ApiClient
  readonly nodes: Informer
  readonly origin: Micros
  /**
   * Enforces NetworkPolicies. Absent if it only maintains routes. When a process that has this field exits,
   * the simulated network removes the machine's NetworkPolicy filter.
   */
  networkPolicies?: PolicyController
}

/**
 * Interval between checks that the routes still exist. A check (the "kindnet/look" timer) is only scheduled after the
 * routing table has changed.
 */
const checkPeriod = seconds(10)

/**
 * Watches Nodes, but only for changes to the fields in `reads`. Every node's agent watches every Node, so delivering
 * each heartbeat to every agent would cost time quadratic in the number of nodes.
 */
const nodeRoutes: Watched = deepFreeze({
  group: "",
  version: "v1",
  plural: "nodes",
  namespaced: false,
  reads: ["spec.podCIDR", "status.addresses"],
})

type Node = ApiObject & {
  readonly spec?: { readonly podCIDR?: string }
  readonly status?: { readonly addresses?: readonly { readonly type: string; readonly address: string }[] }
}

/**
 * The Pod network agent that runs on each machine. Like kind's kindnetd, it maintains a route to each node's Pod CIDR
 * via that node. It wakes when a Node is added, removed or assigned a CIDR, and when the routing table changes. Its
 * routes remain after it exits. It also enforces NetworkPolicies.
 */
export const kindnetd: Program<KindnetState, KindnetConfig> = {
  name: "kindnetd",
  start(context, { server, limited, routesOnly }) {
    const own = requester({
      name: "kindnetd",
      user: {
        name: `system:serviceaccount:kube-system:${routesOnly ? "kube-proxy" : "kindnet"}`,
        groups: ["system:serviceaccounts", "system:authenticated"],
      },
      qps: 5,
      burst: 10,
    })
    const state: KindnetState = {
      net: noSockets(),
      client: apiClient([server], limited ?? true),
      nodes: informer("nodes", nodeRoutes, own),
      origin: context.now,
    }
    context.bind(routesNotice)
    startInformer(context, state.net, state.client, state.nodes)
    if (!routesOnly) state.networkPolicies = watchPolicies(context, state, own)
    return state
  },
  handle(state, body, context) {
    if (body.type === "routes/changed")
      return context.timer("kindnet/look", nextOnGrid(state.origin, checkPeriod, context.now), { type: "kindnet/look" })
    if (body.type === "kindnet/look") return state.nodes.synced ? setAll(state, context) : undefined
    const events = receiveReplies(context, state.net, state.client, body)?.replies ?? []
    for (const each of [...events, body]) {
      if (state.networkPolicies) handlePolicyEvent(context, state, state.networkPolicies, each)
      if (!isForInformer(state.nodes, each)) continue
      const { synced } = state.nodes
      const changes = onInformerInput(context, state.net, state.client, state.nodes, each)
      const own = state.nodes.cache.get(context.hostName) as Node | undefined
      if (synced ? changes.some(gainsRange(context.hostName)) : state.nodes.synced)
        writeCniConfig(context, own?.spec?.podCIDR)
      if (synced) updateRoutes(context, changes)
      else if (state.nodes.synced) setAll(state, context)
    }
  },
}

const gainsRange =
  (name: string) =>
  ({ object, before }: Change): boolean =>
    object?.metadata.name === name && (object as Node).spec?.podCIDR !== (before as Node | undefined)?.spec?.podCIDR

/** Updates the routes to the Pod CIDRs of the changed nodes. */
export function updateRoutes(context: Context, changes: readonly Change[]): void {
  const moved = changes
    .map(({ object, before }) => ({ now: routeTo(object), earlier: routeTo(before) }))
    .filter(({ now, earlier }) => now?.to !== earlier?.to || now?.via !== earlier?.via)
  // Remove all stale routes first, because a CIDR may have moved to another node.
  for (const { earlier } of moved) if (earlier) removeRoute(context, earlier.to)
  for (const { now } of moved) if (now) setRoute(context, localRoute(context, now))
}

function setAll({ nodes }: KindnetState, context: Context): void {
  const routes = objectsOf(nodes).flatMap((node) => routeTo(node) ?? [])
  const others = networkOf(context)
    .routes.values()
    .filter(({ to }) => !isPodCidr(to))
  setRoutes(context, [...others, ...routes.map((route) => localRoute(context, route))])
}

/** The route from other machines to a node's Pod CIDR, or undefined while the node has no CIDR or no address. */
const routeTo = (node: ApiObject | undefined): Route | undefined => node && routeOf(node as Node)

// Memoized because every machine computes this for the same nodes.
const routeOf = derived(({ spec, status }: Node): Route | undefined => {
  const via = status?.addresses?.find(({ type }) => type === "InternalIP")?.address
  return spec?.podCIDR === undefined || via === undefined
    ? undefined
    : Object.freeze({ to: spec.podCIDR, via, device: "eth0" })
})

const localRoute = (context: Context, route: Route): Route =>
  route.via === ownAddress(context) ? { to: route.to, device: "cni0" } : route

/** A Pod CIDR is a /24. Other routes in the table do not belong to the agent. */
const isPodCidr = (to: string): boolean => to.endsWith("/24")

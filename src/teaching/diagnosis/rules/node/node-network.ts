// Problems in one node's network that no API object shows.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, listAt, textAt } from "../../../../core/base/json-path.ts"
import { seconds } from "../../../../core/base/time.ts"
import { podNetworkOf } from "../../../../machine/config/cni.ts"
import type { Rule } from "../../../../machine/net/places.ts"
import { defineCause, type Reason } from "../../cause.ts"
import type { Service } from "../../facts/pods.ts"
import type { ClusterSnapshot } from "../../facts/snapshot.ts"
import { sinceOf } from "../../rule.ts"

export const staleProxyRules = defineCause("not/stale-rules", {
  text: {
    default:
      "The kube-proxy rules on {{node}} are stale: they send Service {{service}} to {{address}}, which is no longer an endpoint.",
    lacking: "The kube-proxy rules on {{node}} are stale: they lack the endpoint {{address}} of Service {{service}}.",
  },
})
export const noRoute = defineCause("not/no-route", {
  text: "{{node}} has no route to the Pods on {{other}}. The network add-on installs these routes.",
})
const noForwarding = defineCause("not/no-forwarding", {
  text: "IP forwarding is off on {{node}} (net.ipv4.ip_forward = 0), so its kernel drops the packets to and from its Pods.",
})
const brokenOverlay = defineCause("not/overlay", {
  text: {
    default:
      "iptables on {{node}} stops the overlay's VXLAN packets (UDP port {{port}}), so its Pods and those on {{other}} cannot reach each other. The rule is: {{rule}}",
    device:
      "{{other}} sends the overlay's VXLAN packets to UDP port {{port}}, but {{node}} has no device with that port and VNI. Restart Flannel on every node after changing its configuration.",
  },
})
const faultyLink = defineCause("not/link", {
  text: {
    loss: "The network has {{percent}}% packet loss at {{name}}.",
    latency: "The network delays packets at {{name}} by {{millis}} ms.",
    partition: "A network partition drops packets between {{name}} and other parts of the cluster.",
  },
})
const policyUnenforced = defineCause("note/policy-unenforced", {
  text: "{{name}} has no effect. The Pod network is Flannel, which does not enforce NetworkPolicies.",
})

/** Rules that lag behind a change for less than this are still being updated. */
const syncTime = seconds(5)

/** Whether a node's rules for a Service differ from its EndpointSlices. */
export function staleRules(node: string, { metadata, spec }: Service, ctx: ClusterSnapshot): readonly Reason[] {
  const { name, namespace } = metadata
  const isLocal = spec?.internalTrafficPolicy === "Local" || spec?.trafficDistribution !== undefined
  const targets = ctx.runtime?.proxyTargets(node, `${namespace}/${name}`)
  if (!targets || isLocal || !spec?.clusterIP || spec.clusterIP === "None") return []
  const slices = ctx
    .list("endpointslices", namespace)
    .filter((slice) => textAt(slice, "metadata", "labels", "kubernetes.io/service-name") === name)
  const isFresh = slices
    .flatMap((slice) => listAt(slice, "metadata", "managedFields"))
    .some((entry) => ctx.now - (sinceOf(ctx, textAt(entry, "time")) ?? 0) < syncTime)
  const endpoints = slices
    .filter((slice) => listAt(slice, "ports").length > 0 && slice["addressType"] === "IPv4")
    .flatMap((slice) => listAt(slice, "endpoints")) as unknown as readonly {
    readonly addresses: readonly string[]
    readonly conditions?: { readonly ready?: boolean }
    readonly hints?: object
  }[]
  if (isFresh || endpoints.some(({ hints }) => hints)) return []
  const extra = targets.find((address) => !endpoints.some(({ addresses }) => addresses.includes(address)))
  const lacking = endpoints.find(
    ({ addresses: [address = ""], conditions }) => conditions?.ready !== false && !targets.includes(address),
  )
  const address = extra ?? lacking?.addresses[0]
  if (address === undefined) return []
  const about = { node, service: name, address, context: extra === undefined ? "lacking" : "" }
  return [staleProxyRules(about, `nodes/${node}`)]
}

/** Whether a node has no route to one of these Pods on another node. */
export function missingRoutes(node: string, pods: readonly Pod[], ctx: ClusterSnapshot): readonly Reason[] {
  const isReady = (name = ""): boolean => textAt(conditionOf(ctx.object(`nodes/${name}`), "Ready"), "status") === "True"
  const pod = pods.find(
    ({ spec, status }) =>
      !spec.hostNetwork &&
      spec.nodeName !== node &&
      status.podIP &&
      ctx.runtime?.lacksRoute(node, status.podIP) &&
      isReady(spec.nodeName),
  )
  return pod ? [noRoute({ node, other: pod.spec.nodeName ?? "" }, `nodes/${node}`)] : []
}

/** The nodes among these that drop the packets of their Pods. */
export const forwardingOff = (nodes: readonly string[], ctx: ClusterSnapshot): readonly Reason[] =>
  [...new Set(nodes)]
    .filter((node) => ctx.runtime?.isForwardingOff(node))
    .map((node) => noForwarding({ node }, `nodes/${node}`))

/** Whether the overlay is broken between a node and one of these Pods. */
export function brokenTunnels(node: string, pods: readonly Pod[], ctx: ClusterSnapshot): readonly Reason[] {
  for (const other of new Set(pods.flatMap(({ spec }) => (spec.hostNetwork ? [] : (spec.nodeName ?? []))))) {
    const fault = ctx.runtime?.tunnelFault(node, other)
    if (fault) return [brokenOverlay({ ...fault, context: fault.rule === "" ? "device" : "" }, `nodes/${fault.node}`)]
  }
  return []
}

/** A NetworkPolicy has no effect where Flannel is the only Pod network. */
export function unenforcedPolicy(key: string, name: string, ctx: ClusterSnapshot): readonly Reason[] {
  const installed = ctx.list("daemonsets").map(podNetworkOf)
  return installed.includes("flannel") && !installed.includes("kindnet") ? [policyUnenforced({ name }, key)] : []
}

/** The packet loss, delay and partitions that affect a machine, or a Pod's address. */
export function linkFaults(end: string, ctx: ClusterSnapshot, label = end): readonly Reason[] {
  const zone = textAt(ctx.object(`nodes/${end}`), "metadata", "labels", "topology.kubernetes.io/zone")
  const names = ({ from, to }: Rule): boolean => [...from, ...to].some((each) => each === end || each === zone)
  const subject = label === end ? `nodes/${end}` : ""
  return (ctx.runtime?.networkFaults ?? []).filter(names).flatMap(({ effect }) => {
    if (effect.type === "loss") return [faultyLink({ name: label, percent: effect.percent, context: "loss" }, subject)]
    if (effect.type === "latency")
      return [faultyLink({ name: label, millis: Math.round(effect.extraMicros / 1_000), context: "latency" }, subject)]
    return effect.type === "partition" ? [faultyLink({ name: label, context: "partition" }, subject)] : []
  })
}

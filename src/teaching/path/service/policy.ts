// A NetworkPolicy's rule, beside the connection that it has allowed or dropped.
import type { INetworkPolicyPeer, INetworkPolicyPort } from "kubernetes-models/networking.k8s.io/v1"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { fromObject, selectorText, type SelectorObject } from "../../../core/api/selectors.ts"
import { resolvePeer, resolvePort, type NetworkPolicy } from "../../../kubernetes/addons/kindnet/resolve-policies.ts"
import type { Endpoint } from "../../../machine/net/host-network.ts"
import { isPeer, isPort } from "../../../machine/net/policy-filter.ts"
import type { Direction } from "../../../machine/net/policy-rules.ts"
import { cardOf, describe, fact, fieldOf, labelTexts, listed, ownLabels, pair } from "../../diagnosis/evidence.ts"
import { podsIn } from "../../diagnosis/facts/pods.ts"
import { words } from "../../diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import type { Gate } from "../contract.ts"

/** What a node has decided about a connection's first packet. */
export interface PolicyVerdict {
  readonly isAllowed: boolean
  readonly direction: Direction
  /** The isolated Pod, as "namespace/name". */
  readonly pod: string
  /** Those that have allowed it, or else all that isolate the Pod. */
  readonly policies: readonly string[]
  readonly source: string
  readonly to: Endpoint
}

function textOf(selector: SelectorObject): string {
  const parsed = fromObject(selector)
  return (parsed.ok && selectorText(parsed.value)) || "{}"
}

/** `namespace` is the policy's own, to which a peer without a namespaceSelector is limited. */
function peerText(
  { ipBlock, namespaceSelector, podSelector }: INetworkPolicyPeer,
  namespace: string | undefined,
): string {
  if (ipBlock) return [ipBlock.cidr, ...(ipBlock.except ?? [])].join(" except ")
  const scope = namespaceSelector
    ? `namespaceSelector ${textOf(namespaceSelector)}`
    : namespace && `namespace ${namespace}`
  return [podSelector && `podSelector ${textOf(podSelector)}`, scope].filter(Boolean).join(" + ")
}

const isEveryPod = ({ ipBlock, namespaceSelector = {}, podSelector = {} }: INetworkPolicyPeer): boolean =>
  !ipBlock && [namespaceSelector, podSelector].every((selector) => textOf(selector) === "{}")

const portText = ({ port, protocol = "TCP" }: INetworkPolicyPort): string => [port, protocol].filter(Boolean).join("/")

export function policyGate(verdict: PolicyVerdict, ctx: DiagnosisContext): Gate {
  const { isAllowed, direction, pod, policies, source, to } = verdict
  const [namespace = "", name = ""] = pod.split("/")
  const cluster = { pods: podsIn(ctx), namespaces: ctx.list("namespaces") as readonly ApiObject[] }
  const address = direction === "ingress" ? source : to.address
  const other = cluster.pods.find(({ status, spec }) => status.podIP === address && !spec.hostNetwork)
  const matchesPeers = (peers: readonly INetworkPolicyPeer[]): boolean =>
    peers.length === 0 || peers.some((peer) => isPeer(resolvePeer(peer, namespace, cluster), address))
  const matchesPorts = (ports: readonly INetworkPolicyPort[]): boolean =>
    ports.length === 0 || ports.some((port) => isPort(resolvePort(port, cluster.pods), to))
  const objects = policies.flatMap(
    (each) => (ctx.object(`networkpolicies/${namespace}/${each}`) as NetworkPolicy | undefined) ?? [],
  )
  const peersField = direction === "ingress" ? "from" : "to"
  const rules = objects.flatMap((policy) =>
    (policy.spec?.[direction] ?? []).map((rule, index) => {
      const [peers, ports] = [
        (rule as Partial<Record<typeof peersField, INetworkPolicyPeer[]>>)[peersField] ?? [],
        rule.ports ?? [],
      ]
      return { policy, index, peers, ports, hasPeer: matchesPeers(peers), hasPort: matchesPorts(ports) }
    }),
  )
  // The rule that comes closest was most likely meant for this connection. That a rule for DNS or for metrics lets in
  // every peer says less than that another names the port.
  const closeness = ({ peers, ports, hasPeer, hasPort }: (typeof rules)[number]): number => {
    const namesPeer = peers.some((peer) => !isEveryPod(peer) && matchesPeers([peer]))
    const namesPort = hasPort && ports.length > 0
    const signs = [hasPeer && hasPort, namesPeer, namesPort, hasPeer, hasPort]
    return signs.reduce((score, holds) => 2 * score + Number(holds), 0)
  }
  const [rule] = rules.toSorted((a, b) => closeness(b) - closeness(a))
  const policy = rule?.policy ?? objects[0]
  const about = {
    pod: name,
    policy: policy?.metadata.name ?? policies[0] ?? "",
    other: other?.metadata.name ?? address,
    context: direction,
  }
  const gate = isAllowed
    ? ({ name: "policy", state: "passed", word: about.policy, sentences: [words("policy-allows", about)] } as const)
    : ({ name: "policy", state: "stopped", word: words("dropped"), sentences: [words("policy-drops", about)] } as const)
  if (!policy || (!isAllowed && rule?.hasPeer && rule.hasPort))
    return isAllowed ? gate : { ...gate, sentences: [...gate.sentences, words("no-cause-now")] }
  const isForeign = other !== undefined && other.metadata.namespace !== namespace
  const identity = fact(
    words("peer", { ...about, context: peersField }),
    other ? identityOf(other, isForeign, cluster.namespaces) : address,
  )
  const port = fact(words("to-port"), `${to.port}/${to.protocol.toUpperCase()}`)
  const rows = rule
    ? [
        pair(
          fact(
            peersField,
            rule.peers.length > 0
              ? rule.peers.map((peer) => peerText(peer, isForeign ? namespace : undefined)).join("; ")
              : words("any"),
          ),
          identity,
          rule.hasPeer,
        ),
        pair(
          fact("ports", rule.ports.length > 0 ? listed(rule.ports.map(portText)) : words("any")),
          port,
          rule.hasPort,
        ),
      ]
    : [pair(fact(direction, words("no-rules")), identity, false), { right: port, isWrong: false }]
  // A connection that misses a rule in every way needs another rule.
  const path =
    !rule || (!rule.hasPeer && !rule.hasPort)
      ? `spec.${direction}`
      : `spec.${direction}[${rule.index}].${rule.hasPeer && !rule.hasPort ? "ports" : peersField}`
  const cards = [cardOf(policy), { kind: words("connection"), name: "" }] as const
  return { ...gate, evidence: { cards, rows, field: fieldOf(policy, path), command: describe(policy) } }
}

/** A Pod's labels, and those of its namespace if that is not the policy's. */
function identityOf({ metadata }: Pod, isForeign: boolean, namespaces: readonly ApiObject[]): string {
  const ofNamespace = labelTexts(namespaces.find((each) => each.metadata.name === metadata.namespace)?.metadata.labels)
  const added = ofNamespace.filter((label) => !label.startsWith("kubernetes.io/"))
  const scope = `namespace ${metadata.namespace}${added.length > 0 ? ` (${added.join(", ")})` : ""}`
  return [ownLabels(metadata.labels).join(", "), isForeign && scope].filter(Boolean).join(" + ")
}

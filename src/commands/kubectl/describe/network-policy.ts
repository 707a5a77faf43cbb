import type { INetworkPolicy } from "kubernetes-models/networking.k8s.io/v1"
import { formatTime, instant, parseInstant } from "../../../core/base/instant.ts"
import type { Served } from "../../../core/api/meta.ts"
import { plainDescriber } from "./describer.ts"
import { headLines, metaLines, selectorOf, type Lines } from "./text.ts"

type Spec = NonNullable<Served<INetworkPolicy>["spec"]>
type Peers = NonNullable<NonNullable<Spec["ingress"]>[number]["from"]>
type Ports = NonNullable<NonNullable<Spec["ingress"]>[number]["ports"]>
interface Rule {
  readonly ports?: Ports
  readonly peers?: Peers
}

export const networkPolicyDescriber = plainDescriber<Served<INetworkPolicy>>(
  "NetworkPolicy",
  "networking.k8s.io",
  false,
  (policy) => {
    const { podSelector = {}, policyTypes = [], ingress = [], egress = [] } = policy.spec ?? {}
    const chosen = selectorOf(podSelector)
    return [
      ...headLines(policy),
      `Created on:\t${goTime(policy.metadata.creationTimestamp)}`,
      ...metaLines(policy),
      "Spec:",
      `  PodSelector:     ${chosen === "<none>" ? "<none> (Allowing the specific traffic to all pods in this namespace)" : chosen}`,
      ...directionLines(
        "ingress",
        "From",
        policyTypes.includes("Ingress"),
        ingress.map(({ ports, from }) => ({ ...(ports ? { ports } : {}), ...(from ? { peers: from } : {}) })),
      ),
      ...directionLines(
        "egress",
        "To",
        policyTypes.includes("Egress"),
        egress.map(({ ports, to }) => ({ ...(ports ? { ports } : {}), ...(to ? { peers: to } : {}) })),
      ),
      `  Policy Types: ${policyTypes.join(", ") || "<none>"}`,
    ]
  },
)

/** A time in Go's default format: "2026-01-01 12:00:00 +0000 UTC". */
const goTime = (time = ""): string =>
  `${formatTime(instant(parseInstant(time) ?? 0))
    .replace("T", " ")
    .replace("Z", "")} +0000 UTC`

function directionLines(
  direction: "ingress" | "egress",
  towards: "From" | "To",
  affected: boolean,
  rules: readonly Rule[],
): Lines {
  if (!affected) return [`  Not affecting ${direction} traffic`]
  if (rules.length === 0)
    return [`  Allowing ${direction} traffic:`, `    <none> (Selected pods are isolated for ${direction} connectivity)`]
  const other = towards === "From" ? "source" : "destination"
  return [
    `  Allowing ${direction} traffic:`,
    ...rules.flatMap(({ ports = [], peers = [] }, i) => [
      ...(ports.length === 0 ? ["    To Port: <any> (traffic allowed to all ports)"] : ports.map(portLine)),
      ...(peers.length === 0
        ? [`    ${towards}: <any> (traffic not restricted by ${other})`]
        : peers.flatMap((peer) => [`    ${towards}:`, ...peerLines(peer)])),
      ...(i < rules.length - 1 ? ["    ----------"] : []),
    ]),
  ]
}

const portLine = ({ port, endPort, protocol = "TCP" }: Ports[number]): string =>
  `    To Port${endPort === undefined ? "" : " Range"}: ${port ?? "<nil>"}${endPort === undefined ? "" : `-${endPort}`}/${protocol}`

function peerLines({ podSelector, namespaceSelector, ipBlock }: Peers[number]): Lines {
  const selectors = [
    ...(namespaceSelector ? [`      NamespaceSelector: ${selectorOf(namespaceSelector)}`] : []),
    ...(podSelector ? [`      PodSelector: ${selectorOf(podSelector)}`] : []),
  ]
  if (selectors.length > 0 || !ipBlock) return selectors
  return ["      IPBlock:", `        CIDR: ${ipBlock.cidr}`, `        Except: ${(ipBlock.except ?? []).join(", ")}`]
}

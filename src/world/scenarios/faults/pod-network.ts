// The settings that the faults between Pods share, and the rule that they make.
import { parseCidr } from "../../../core/base/cidr.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { integerShape, oneOf, text } from "../../../core/base/shape/scalars.ts"
import { described, list, scalar, type Shaped } from "../../../core/base/shape/shape.ts"
import type { ExternalPeer, Rule } from "../../../machine/net/places.ts"
import { publicAddressOf, publicSites } from "../../../machine/net/public-sites.ts"

const portMax = 65_535

function readExternalPeer(value: string): ExternalPeer | undefined {
  const [, host = "", port] = /^([^:]+)(?::(\d{1,5}))?$/.exec(value) ?? []
  const address = publicAddressOf(host) ?? host
  const cidr = address.includes("/") ? address : `${address}/32`
  if (!parseCidr(cidr) || Number(port) > portMax) return undefined
  return port === undefined ? { cidr } : { cidr, port: Number(port) }
}

const externalPeer = scalar(
  { type: "string", maxLength: 100 },
  (value) => (typeof value === "string" && value.length <= 100 ? readExternalPeer(value) : undefined),
  `an IPv4 address, a CIDR or a simulated site (${[...publicSites.keys()].join(", ")}), optionally with :PORT`,
)

/** The settings that choose the other end of a fault between Pods, and the packets that it affects. */
export const peerFields = {
  peers: optional(
    described("A label selector for the Pods at the other end. Default: all traffic", text({ max: 500 })),
  ),
  peerNamespace: optional(described("The namespace of the peers. Default: that of the target", text({ max: 63 }))),
  peerCount: optional(described("How many of the peers to pick. Default: all", integerShape(1, 1_000))),
  external: optional(
    described(
      "Addresses, CIDRs or sites at the other end, optionally with :PORT. Only packets sent to them are affected. Default: none",
      list(externalPeer, { min: 1, max: 100 }),
    ),
  ),
  direction: optional(
    described("Which packets of the target are affected. Default: both", oneOf("both", "sent", "received")),
  ),
}

export const peerSettings = record(peerFields)

export type PeerSettings = Shaped<typeof peerSettings>

/** Why these settings contradict each other. */
export const peerProblem = ({ external, direction }: PeerSettings): string | undefined =>
  external && direction === "received" ? "external affects only sent packets: remove direction" : undefined

/** The ends of the rule between the targets' addresses and their peers'. Without peers or `external`, it covers all traffic. */
export function ruleEnds(
  targets: readonly string[],
  peers: readonly string[] | undefined,
  { external, direction = "both" }: PeerSettings,
): Pick<Rule, "from" | "to" | "oneWay" | "external"> {
  const others = peers ?? (external ? [] : ["*"])
  if (direction === "received") return { from: others, to: targets, oneWay: true }
  return { from: targets, to: others, ...(direction === "sent" && { oneWay: true }), ...(external && { external }) }
}

/** Why a fault between Pods cannot act on this one. */
export const sharesNodeNetwork = ({ spec }: JsonObject): string | undefined =>
  isObject(spec) && spec["hostNetwork"] === true ? "uses the host network: use a fault on its node instead" : undefined

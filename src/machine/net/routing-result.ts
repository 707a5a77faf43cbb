import type { HostId } from "../../core/sim/types.ts"
import type { Endpoint } from "./host-network.ts"
import type { PolicyDrop } from "./policy-rules.ts"

/** The result of routing the first packet of a flow (a TCP connection or UDP exchange) on this host. */
export type RoutingResult =
  | {
      readonly type: "to"
      /** The next host, which may be this one. */
      readonly host: HostId
      /** The destination after NAT. */
      readonly to: Endpoint
      /** The source address that the next host sees. */
      readonly source: string
      /** Whether the source was rewritten, so that replies must return through this host. */
      readonly masqueraded: boolean
      /** The netfilter chains traversed, for request tracing. */
      readonly chains: readonly string[]
    }
  /** A netfilter rule rejects the packet. The sender gets "connection refused" immediately. */
  | { readonly type: "rejected"; readonly chains: readonly string[] }
  /** The CIDR is on-link, but the address is unused. The sender gets "no route to host" after three seconds. */
  | { readonly type: "unreachable"; readonly chains: readonly string[] }
  /** The packet has no next hop, or a netfilter rule or NetworkPolicy (`drop`) drops it. The sender gets no reply. */
  | { readonly type: "lost"; readonly chains: readonly string[]; readonly drop?: PolicyDrop }

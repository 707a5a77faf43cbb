// Whether a lookup asks for IPv6 addresses too. The cluster has none, but the queries cost time and load its DNS.
import type { Context } from "../../core/sim/types.ts"
import type { ResolverConfig } from "./resolver.ts"

/** When the AAAA query for a name is sent, relative to its A query. */
export type AaaaQuery = "never" | "parallel" | "afterwards"

/** False on the machines of earlier cluster profiles, whose recordings depend on the number of queries. */
export const asksForAaaa = ({ machines, host }: Context): boolean =>
  machines[host - 1]?.spec.facts["asksForAaaa"] === true

/** What `getaddrinfo` does. musl ignores the options that change it. */
export const aaaaQueryOf = ({ aaaa }: ResolverConfig, isMusl: boolean): AaaaQuery =>
  aaaa === undefined || isMusl ? "parallel" : aaaa

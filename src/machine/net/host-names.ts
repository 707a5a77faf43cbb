import { parseAddress } from "../../core/base/cidr.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { Context } from "../../core/sim/types.ts"
import { inHosts } from "./resolver.ts"

/**
 * The address of an API server or etcd member, for the clients that send no DNS queries. They know the machine's
 * /etc/hosts and the names of all machines. An unknown name is returned as it is, and dialling it times out.
 */
export function resolveHost({ disk, hostName, machines }: Context, host: string): string {
  if (parseAddress(host)) return host
  // A machine lists its own name with a loopback address, on which not all of its servers listen.
  const hosts = host === hostName ? undefined : disk.read("/etc/hosts")
  const listed = typeof hosts === "string" ? inHosts(hosts, host) : undefined
  return listed ?? (textAt(machines.find(({ spec }) => spec.name === host)?.spec.facts, "address") || host)
}

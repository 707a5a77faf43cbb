import { deepFreeze } from "../../core/base/freeze.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { ownAddress } from "../../machine/net/host-network.ts"
import type { ClientTls } from "../../machine/net/tls.ts"
import type { Context } from "../../core/sim/types.ts"
import { defaultDataDirectory } from "./data-files.ts"
import { type Member, parseUrl } from "./membership.ts"
import { etcdPort } from "./protocol.ts"
import { defaultQuotaBytes } from "./quota.ts"
import { peerPort } from "./raft/messages.ts"

export const etcdVersion = "3.6.8"
export const storageVersion = "3.6.0"

/** A member's configuration. */
export interface EtcdConfig {
  readonly name: string
  /** The URLs that the member advertises to its peers and to clients. */
  readonly peerUrl: string
  readonly clientUrl: string
  /** The ports that it listens on. */
  readonly ports: readonly number[]
  /**
   * `dataDirectory` is the data directory's path on the host, and `shownDirectory` is its path as the etcd process sees
   * it.
   */
  readonly dataDirectory: string
  readonly shownDirectory: string
  /**
   * The cluster's initial members, or an error message if the flags that list them are invalid. Used only if the data
   * directory is empty.
   */
  readonly initialMembers: readonly Member[] | string
  readonly initialState: "new" | "existing"
  readonly forceNewCluster: boolean
  /**
   * The number of entries applied between snapshots. etcd's default is 10,000. The default here is lower, because a
   * simulated snapshot costs nothing.
   */
  readonly snapshotCount: number
  /** The number of log entries before the snapshot that are kept, so that members that are behind can catch up. */
  readonly catchUpEntries: number
  readonly quotaBytes: number
  /**
   * Whether the member needs an administrator, as real etcd does: freeing space takes `etcdctl defrag` and `etcdctl
   * alarm disarm`, and losing the data directory is fatal. If false, deleting keys frees space automatically.
   */
  readonly administered: boolean
  /** TLS settings for the peer connections that it opens at startup. */
  readonly peerTls?: ClientTls
}

/**
 * Builds a member's configuration from `config`, filling in defaults. If `config` has no `initialMembers`, they are
 * this host and the peers in `config.others` (addresses by name), and the names also serve as member IDs.
 */
export function configOf(context: Context, config: Json): EtcdConfig {
  const { others = {}, ...given } = (isObject(config) ? config : {}) as Partial<EtcdConfig> & {
    readonly others?: Readonly<Record<string, string>>
  }
  const memberAt = (name: string, address: string): Member => ({
    id: name,
    name,
    peerUrl: `https://${address}:${peerPort}`,
    clientUrl: `https://${address}:${etcdPort}`,
    learner: false,
  })
  const own = memberAt(context.hostName, ownAddress(context))
  const { peerUrl = own.peerUrl, dataDirectory = defaultDataDirectory } = given
  return deepFreeze({
    name: given.name ?? own.name,
    peerUrl,
    clientUrl: given.clientUrl ?? own.clientUrl,
    ports: given.ports ?? [etcdPort, parseUrl(peerUrl)?.port ?? peerPort],
    dataDirectory,
    shownDirectory: given.shownDirectory ?? dataDirectory,
    initialMembers: given.initialMembers ?? [own, ...Object.entries(others).map(([name, at]) => memberAt(name, at))],
    initialState: given.initialState ?? "new",
    forceNewCluster: given.forceNewCluster ?? false,
    snapshotCount: given.snapshotCount ?? 1_000,
    catchUpEntries: given.catchUpEntries ?? 5_000,
    quotaBytes: given.quotaBytes ?? defaultQuotaBytes,
    administered: given.administered ?? false,
    ...(given.peerTls ? { peerTls: given.peerTls } : {}),
  })
}

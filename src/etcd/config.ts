import { deepFreeze } from "../base/freeze.ts"
import { isObject, type Json } from "../base/json.ts"
import { ownAddress } from "../net/host-network.ts"
import type { ClientTls } from "../net/tls.ts"
import type { Context } from "../sim/types.ts"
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
  /** The URLs that it advertises. */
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
  /** Entries applied between snapshots. etcd's default is 10,000, but a snapshot costs nothing here. */
  readonly snapshotCount: number
  /** Entries before the snapshot that are kept for members that are behind. */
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
 * Fills in defaults. For a member that is not configured by command-line flags, `config.others` gives its peers'
 * addresses by name, and the names also serve as member IDs.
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

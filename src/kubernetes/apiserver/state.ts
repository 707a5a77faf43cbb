import { Table } from "../../core/base/table.ts"
import type { Micros } from "../../core/base/time.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import { noFlows, type Flows } from "../../core/sim/flows.ts"
import { etcdClient, type EtcdClient } from "../etcd/client.ts"
import type { KeyValue, LeaseId } from "../etcd/key-value.ts"
import type { PodsByNode } from "./access/node-graph.ts"
import { takeSnapshot, type AccessSnapshot } from "./access/snapshot.ts"
import { emptyAudit, type Audit } from "./audit.ts"
import { noFeed, type Feed } from "./cache/feed-state.ts"
import type { ResourceCache } from "./cache/cache.ts"
import { noWatchers, type Watchers } from "./cache/watchers.ts"
import type { ApiServerConfig } from "./config.ts"
import { noProxies, type Proxies } from "./nodes/proxies.ts"
import type { Origin, LoopbackRequest } from "./origin.ts"
import type { ProcessConfig } from "../../machine/containers/programs/contract.ts"
import { noLoad, type Load } from "./load/load-state.ts"

/** An API server's in-memory state. Everything that must outlive the process is in etcd. */
export interface ApiServerState {
  /** Replaced when the encryption configuration is reloaded. */
  config: ApiServerConfig
  /** Set if the server uses files after it has started. */
  process?: ProcessConfig
  readonly net: Sockets
  readonly flows: Flows
  readonly etcd: EtcdClient
  readonly feed: Feed
  /**
   * The watch caches, keyed by the resource's etcd prefix. A plain record is safe here, because checkpoints also clone
   * the `Table`s inside records.
   */
  readonly caches: Record<string, ResourceCache>
  /** The cached CustomResourceDefinitions. */
  definitions: readonly ApiObject[]
  /** The cached roles, bindings, webhooks and policies. */
  access: AccessSnapshot
  readonly podsByNode: PodsByNode
  readonly watchers: Watchers
  /** The values in etcd that the server cannot decrypt, and that its caches therefore lack, by key. */
  readonly unreadable: Table<string, KeyValue>
  readonly audit: Audit
  /** The open streams whose end the audit log will record, by connection and stream. */
  readonly auditedStreams: Table<string, Origin>
  /** The origin of each request, by flow ID. A flow is the generator that serves one request (see `core/sim/flows.ts`). */
  readonly origins: Table<number, Origin>
  /** The flow of each request that is being served, by connection and stream. */
  readonly flowOfStream: Table<string, number>
  readonly inFlight: { reading: number; writing: number }
  /**
   * `parentOf` maps each child flow to its parent, `childFlows` lists each parent's children, and `childResults` holds
   * the results of the children that have finished.
   */
  readonly parentOf: Table<number, number>
  readonly childFlows: Table<number, ChildFlows>
  readonly childResults: Table<number, unknown>
  /** Flows that wait for the watch cache to reach a revision. */
  readonly waiting: Table<number, number>
  readonly proxies: Proxies
  readonly eventLease: EventLease
  readonly upkeep: Upkeep
  readonly load: Load
  /** Why the last connection to etcd could not be made. */
  etcdError?: string
}

/** The child flows of one parent, and how many are still running. */
export interface ChildFlows {
  readonly flows: readonly number[]
  readonly left: number
}

/** The etcd lease that new Events are attached to. */
export interface EventLease {
  id: LeaseId
  grantedAt: Micros
  attached: number
}

/** The state of the server's background tasks. */
export interface Upkeep {
  /**
   * `identity` is the name of the server's identity Lease, and `holder` is its `holderIdentity`. `step` is the current
   * action on that Lease, where "release" deletes the Lease of a previous process. `failures` counts consecutive failed
   * writes.
   */
  readonly identity: string
  readonly holder: string
  step: "none" | "release" | "create" | "renew"
  failures: number
  /**
   * API servers take turns compacting etcd by updating one key. `compactionTurn` is the last known version of that key,
   * and `compactionRevision` is etcd's revision at the last attempt.
   */
  compactionTurn: number
  compactionRevision: number
  /** Queued requests that repair IPAddress objects. The first is in flight. */
  repairs: readonly LoopbackRequest[]
  /** The latest work for each CustomResourceDefinition, by name. */
  definitions: Readonly<Record<string, DefinitionWork>>
  /** Allocated node ports that no Service uses, with the number of checks that found them unused. */
  unusedPorts: Readonly<Record<string, number>>
}

/**
 * The requests to send for one observed state of a CRD. `fingerprint` identifies that state, so that they are sent only
 * once.
 */
export interface DefinitionWork {
  readonly fingerprint: string
  /** Queued requests. The first is in flight. */
  readonly requests: readonly LoopbackRequest[]
}

export const newState = (
  config: ApiServerConfig,
  endpoints: readonly string[],
  identity: string,
  holder: string,
): ApiServerState => ({
  config,
  net: noSockets(),
  flows: noFlows(),
  etcd: etcdClient(endpoints, config.etcdTls),
  feed: noFeed(),
  caches: {},
  definitions: Object.freeze([]),
  access: takeSnapshot({}),
  podsByNode: new Table(),
  watchers: noWatchers(),
  unreadable: new Table(),
  audit: emptyAudit(),
  auditedStreams: new Table(),
  origins: new Table(),
  flowOfStream: new Table(),
  inFlight: { reading: 0, writing: 0 },
  parentOf: new Table(),
  childFlows: new Table(),
  childResults: new Table(),
  waiting: new Table(),
  proxies: noProxies(),
  load: noLoad(config.container),
  eventLease: { id: 0 as LeaseId, grantedAt: 0 as Micros, attached: 0 },
  upkeep: {
    identity,
    holder,
    step: "none",
    failures: 0,
    compactionTurn: 0,
    compactionRevision: 0,
    repairs: Object.freeze([]),
    definitions: {},
    unusedPorts: {},
  },
})

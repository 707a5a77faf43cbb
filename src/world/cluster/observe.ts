import type { ApiObject } from "../../core/api/meta.ts"
import { objectOf } from "../../kubernetes/apiserver/stored.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { prefixEnd } from "../../core/base/table.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { State } from "../../core/sim/types.ts"
import { compactedError } from "../../kubernetes/etcd/errors.ts"
import { changesFrom } from "../../kubernetes/etcd/history.ts"
import { isAlone } from "../../kubernetes/etcd/raft/raft.ts"
import type { Revision } from "../../kubernetes/etcd/key-value.ts"
import type { MemberState } from "../../kubernetes/etcd/member.ts"
import type { MvccState } from "../../kubernetes/etcd/mvcc.ts"
import { plaintextOf } from "../../kubernetes/apiserver/encryption/ciphers.ts"
import { isEncrypted } from "../../kubernetes/etcd/encrypted-value.ts"

/** One change to an API object in etcd. `object` is undefined for a deletion, and `before` for a creation. */
export interface ObjectChange {
  /** The object's etcd key without "/registry/", such as "nodes/node-1" or "leases/kube-node-lease/node-1". */
  readonly key: string
  readonly object: JsonObject | undefined
  readonly before: JsonObject | undefined
  readonly revision: number
}

type Machines = Pick<Kernel, "hosts">

const registry = "/registry/"
const everything = { key: registry, rangeEnd: prefixEnd(registry) }

/**
 * The roles of the machines that come before the workers in the list of hosts. The search for etcd members can stop
 * after them.
 */
const controlPlaneRoles: readonly unknown[] = ["control-plane", "load-balancer", "etcd"]

/**
 * The etcd member with the highest revision; undefined while none runs. It reads the process's state directly, so
 * simulated components must not call it.
 */
function latestMember(kernel: Machines): MemberState | undefined {
  let latest: MemberState | undefined
  for (const { actors, spec } of kernel.hosts) {
    if (latest && !controlPlaneRoles.includes(spec.facts["role"])) break
    const member = actors.find((actor) => actor?.program === "etcd" && actor.condition !== "ended")?.state as
      | Partial<MemberState>
      | undefined
    if (member?.store && member.store.revision > (latest?.store.revision ?? 0)) latest = member as MemberState
  }
  return latest
}

const storeOf = (kernel: Machines): MvccState | undefined => latestMember(kernel)?.store

/**
 * Describes the etcd cluster of the member with the highest revision: its ID, its number of voting members and whether
 * it is out of space. Undefined while no member runs.
 */
export function etcdCluster(
  kernel: Machines,
): { readonly id: string; readonly voters: number; readonly isFull: boolean } | undefined {
  const member = latestMember(kernel)
  return member && member.group.size > 0
    ? { id: member.clusterId, voters: member.group.size, isFull: member.store.alarm !== "" }
    : undefined
}

/**
 * Whether the changes since `revision` can no longer be listed: either etcd has compacted past it, or the leader's
 * revision is lower than it (data was restored or lost). A lower revision on another member is ignored, because it may
 * be catching up after a restart. Always false if `revision` is 0 or the member is not `administered` (as where init
 * runs the control plane).
 */
export function isReplacedSince(kernel: Machines, revision: number): boolean {
  const member = latestMember(kernel)
  if (!member?.config.administered || revision === 0) return false
  const { store, leader, id } = member
  return store.revision < revision ? leader === id : store.compacted > revision + 1
}

/**
 * An etcd member's Raft role: leader ("leads"), follower ("led"), or without a known leader ("leaderless"). Undefined
 * for a single-member cluster.
 */
export function raftRoleOf(state: State): "leads" | "led" | "leaderless" | undefined {
  const { group, leader, id } = state as Partial<MemberState>
  if (!group || isAlone(group)) return undefined
  return leader === id ? "leads" : leader === "" ? "leaderless" : "led"
}

/** etcd's current revision; 0 while no member runs. */
export const etcdRevision = (kernel: Machines): number => storeOf(kernel)?.revision ?? 0

/**
 * The changes after `revision`, oldest first, and etcd's current revision. If some of those changes have been compacted
 * away, returns every current object instead.
 */
export function changesAfter(
  kernel: Machines,
  revision: number,
): { readonly revision: number; readonly changes: readonly ObjectChange[] } {
  const store = storeOf(kernel)
  if (!store || store.revision <= revision) return { revision, changes: [] }
  const changes = changesFrom(store, (revision + 1) as Revision, everything)
  if (changes === compactedError) return { revision: store.revision, changes: everyObject(store) }
  return {
    revision: store.revision,
    changes: changes.map(({ type, kv, previous }) => ({
      key: keyOf(kv.key),
      object: type === "put" ? (plaintextOf(kv.value) as JsonObject) : undefined,
      before: (plaintextOf(previous?.value ?? null) ?? undefined) as JsonObject | undefined,
      revision: kv.modRevision,
    })),
  }
}

/** Every current object, and etcd's revision; undefined while no member runs. */
export function etcdSnapshot(
  kernel: Machines,
): { readonly revision: number; readonly changes: readonly ObjectChange[] } | undefined {
  const store = storeOf(kernel)
  return store && { revision: store.revision, changes: everyObject(store) }
}

function everyObject(store: MvccState): ObjectChange[] {
  return [...store.live.entries(registry, prefixEnd(registry))].map(([key, kv]) => ({
    key: keyOf(key),
    object: plaintextOf(kv.value) as JsonObject,
    before: undefined,
    revision: kv.modRevision,
  }))
}

/** How many of the values under a full key prefix are encrypted. */
export const encryptedUnder = (kernel: Machines, prefix: string): number =>
  (storeOf(kernel)?.live.values(prefix, prefixEnd(prefix)) ?? []).filter(({ value }) => isEncrypted(value)).length

/** The object currently stored under the key. */
export function objectAt(kernel: Machines, key: string): JsonObject | undefined {
  const kv = storeOf(kernel)?.live.get(registry + key)
  return kv && (plaintextOf(kv.value) as JsonObject)
}

/**
 * The object as the API server serves it, with its resourceVersion. The reference stays the same until the object is
 * written again.
 */
export const servedAt = (kernel: Machines, key: string): JsonObject | undefined => servedAtKey(kernel, registry + key)

/** The object under a full etcd key, as the API server serves it. */
export function servedAtKey(kernel: Machines, key: string): ApiObject | undefined {
  const kv = storeOf(kernel)?.live.get(key)
  return kv && objectOf(kv)
}

/** The objects under an etcd key prefix, in key order. */
export function servedUnder(kernel: Machines, prefix: string): readonly ApiObject[] {
  return (storeOf(kernel)?.live.values(prefix, prefixEnd(prefix)) ?? []).map(objectOf)
}

/** Every object of a kind, in key order. */
export function objectsOf(kernel: Machines, kind: string): readonly JsonObject[] {
  const store = storeOf(kernel)
  return store ? everyObject(store).flatMap(({ object }) => (object?.["kind"] === kind ? [object] : [])) : []
}

const keyOf = (stored: string): string => stored.slice(registry.length)

import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { minutes, plus } from "../../../core/base/time.ts"
import type { Delivery } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { etcdResponseOf, sendEtcdRequest, isError } from "../../etcd/client.ts"
import type { Revision } from "../../etcd/key-value.ts"
import { objectsFrom } from "../cache/cache.ts"
import { portsKey } from "../services/allocate.ts"
import { portsOf } from "../services/claims.ts"
import type { ApiServerState } from "../state.ts"

/**
 * `period` is the interval between checks. An allocated port is released only after `unusedChecksMax` checks have found
 * it unused, because its Service may be about to be written.
 */
const period = minutes(3)
const unusedChecksMax = 3

export interface PortsTag {
  readonly type: "ports"
  readonly step: "read" | "write"
}

/**
 * Repairs the list of allocated node ports in etcd. Every three minutes it reads the list, removes leaked ports, and
 * adds ports that a Service uses but the list lacks. It writes only if the list is wrong. Upstream's repair loop in
 * `portallocator` also records an Event for a missing port.
 */
export function repairPorts(state: ApiServerState, context: Context): void {
  const tag: PortsTag = { type: "ports", step: "read" }
  sendEtcdRequest(context, state.net, state.etcd, { type: "range", key: portsKey }, tag)
  context.backgroundTimer("ports", plus(context.now, period), { type: "apiserver/ports" })
}

export function onPortsResponse(
  state: ApiServerState,
  context: Context,
  { step }: PortsTag,
  delivery: Extract<Delivery, { type: "response" | "failed" }>,
): void {
  const response = etcdResponseOf<"range">(delivery)
  // Ignore the response to the write. If it conflicted, the next check tries again.
  if (step === "write" || isError(response)) return
  const stored = response.kvs[0]
  const listed = (stored?.value ?? []) as readonly number[]
  const services = objectsFrom(state.caches["/registry/services/"], "/registry/services/") as readonly Service[]
  const used = new Set(services.flatMap(({ spec }) => portsOf(spec ?? {})))
  const { ports, unused } = reconcilePorts(listed, used, state.upkeep.unusedPorts)
  state.upkeep.unusedPorts = Object.freeze(unused)
  if (ports.length === listed.length && ports.every((port, i) => port === listed[i])) return
  const tag: PortsTag = { type: "ports", step: "write" }
  const compare = [
    { key: portsKey, target: "mod", result: "=", operand: (stored?.modRevision ?? 0) as Revision },
  ] as const
  sendEtcdRequest(
    context,
    state.net,
    state.etcd,
    { type: "txn", compare, success: [{ type: "put", key: portsKey, value: ports }], failure: [] },
    tag,
  )
}

/**
 * Returns the `ports` that the list should contain. `unused` counts, for each of them that no Service uses, the
 * consecutive checks that have found it unused.
 */
function reconcilePorts(
  listed: readonly number[],
  used: ReadonlySet<number>,
  before: Readonly<Record<string, number>>,
): { readonly ports: readonly number[]; readonly unused: Readonly<Record<string, number>> } {
  const unusedCounts = listed.filter((port) => !used.has(port)).map((port) => [port, (before[port] ?? 0) + 1] as const)
  const leaked = unusedCounts.filter(([, count]) => count >= unusedChecksMax).map(([port]) => port)
  const missing = [...used].filter((port) => !listed.includes(port))
  return {
    ports: [...listed.filter((port) => !leaked.includes(port)), ...missing],
    unused: Object.fromEntries(unusedCounts.filter(([, count]) => count < unusedChecksMax)),
  }
}

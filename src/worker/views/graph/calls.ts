// Which Pods call what, according to the nodes' connection tracking.
import { groupBy } from "../../../core/base/group.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { TrackedFlow } from "../../../machine/net/host-network.ts"
import type { DroppedConnection } from "../../../machine/net/policy-rules.ts"
import type { Call, GraphObject } from "../../protocol/diagram.ts"

/** A call between two IP addresses. The destination is the one before NAT. */
export type Connection = Call

/** How long a connection counts after it has ended. */
const recently = seconds(30)
/** A connection that has waited for this long counts as unanswered. */
const timeout = seconds(5)
/** So many failures in this time are a partial outage, even if the last connection was answered. */
const outage = { failures: 3, within: seconds(10) }

type Attempt = Pick<TrackedFlow, "source" | "to" | "state" | "since"> & Pick<Call, "isBlocked">

/** A packet that a NetworkPolicy drops on its own node is never tracked, so `drops` adds those. */
export function recentConnections(
  flows: readonly TrackedFlow[],
  drops: readonly Pick<DroppedConnection, "at" | "source" | "to">[],
  now: Micros,
): readonly Connection[] {
  const dropped = drops
    .filter(({ to }) => to.protocol === "tcp")
    .map(({ at, source, to }): Attempt => {
      // A drop has only the address after NAT. An earlier flow may tell which Service was called.
      const earlier = flows.find((flow) => flow.source === source && flow.target.address === to.address)
      return { source, to: earlier?.to ?? to, state: "refused", since: at, isBlocked: true }
    })
  const decided: readonly Attempt[] = [...flows.filter(({ protocol }) => protocol === "tcp"), ...dropped].filter(
    ({ state, since }) =>
      state === "open" || (now - since <= recently && (state !== "asked" || now - since >= timeout)),
  )
  const hasFailed = ({ state }: Attempt): boolean => state === "asked" || state === "refused"
  return [...groupBy(decided, ({ source, to }) => `${source} ${to.address}`).values()].map((attempts) => {
    const last = attempts.reduce((latest, each) => (each.since >= latest.since ? each : latest))
    const failures = attempts.filter((each) => hasFailed(each) && now - each.since <= outage.within)
    const isFailing = hasFailed(last) || failures.length >= outage.failures
    return { from: last.source, to: last.to.address, isFailing, ...(last.isBlocked && { isBlocked: true }) }
  })
}

/** The connections between drawn objects of different workloads, in an order that does not depend on their times. */
export function callsBetween(
  cards: readonly GraphObject[],
  objects: ReadonlyMap<string, JsonObject>,
  connections: readonly Connection[],
): readonly Call[] {
  const byAddress = new Map(
    cards
      .filter(({ look, key }) => look !== "completed" && key !== "services/default/kubernetes")
      .map((card) => [card.pod?.ip ?? textAt(objects.get(card.key), "spec", "clusterIP"), card]),
  )
  return connections
    .flatMap((connection): Call | [] => {
      const [from, to] = [byAddress.get(connection.from), byAddress.get(connection.to)]
      if (!from || !to || from.workload === to.workload) return []
      // A Service without endpoints rejects connections before they are tracked.
      const isRejecting = to.role === "service" && to.look === "failed"
      return { ...connection, from: from.key, to: to.key, isFailing: connection.isFailing || isRejecting }
    })
    .toSorted((a, b) => (`${a.from} ${a.to}` < `${b.from} ${b.to}` ? -1 : 1))
}

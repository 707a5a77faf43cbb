import { use, useMemo } from "react"
import type { GraphEdge, ObjectGraph } from "../../../worker/protocol/diagram.ts"
import { world } from "../../cluster/engine/world.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { rateOf, serviceRateOf, secondOf, type ServiceRate } from "../../tools/traffic/service-rates.ts"
import { addressesOf, recentStatsOf } from "../../tools/traffic/stats.ts"
import { OtherBranchContext, useScene } from "./scene.ts"
import type { Wire } from "./layout/wire.ts"

/** The requests that users sent in the last seconds. */
export interface Requests {
  /** To all targets, whether or not they exist. Undefined while users send nothing. */
  readonly total: ServiceRate | undefined
  /** Whether some ended at the DNS lookup. Those reach no Service, so no wire shows why they failed. */
  readonly hasFailedLookups: boolean
  /** The requests that have failed since the traffic started. */
  readonly failedCount?: number
  /** By the object that users address: a Service, an Ingress or a Gateway. */
  readonly byService: ReadonlyMap<string, ServiceRate>
  readonly along: (edge: Pick<GraphEdge, "from" | "to" | "state">) => Wire["requests"]
}

/** Recomputed once per simulated second, not with every frame that carries traffic. */
export function useRequests(graph: ObjectGraph): Requests {
  const isOther = use(OtherBranchContext)
  const version = useScene(({ traffic, now, branch }) =>
    [...traffic.values()]
      .map(({ id, rate, stopped, spans }) =>
        stopped ? "" : [branch, id, rate, secondOf(spans.at(-1)?.at ?? now)].join(),
      )
      .join(),
  )
  const canSeeCauses = useCan("seeCauses")
  return useMemo(() => {
    const { traffic, now } = (isOther && world.getState().otherBranch) || world.getState()
    const flows = version === "" ? [] : [...traffic.values()].filter(({ stopped }) => !stopped)
    const byService = new Map<string, ServiceRate>()
    for (const { key, name, namespace, address } of graph.objects) {
      const passing =
        address === undefined
          ? rateOf(
              flows.filter(({ entrance }) => entrance?.objects[0] === key),
              secondOf(now),
            )
          : serviceRateOf(traffic, { name, namespace, summary: address }, secondOf(now))
      if (passing) byService.set(key, passing)
    }
    const outcomes = flows.map((flow) => addressesOf(flow, now))
    // Users cannot tell where a request fails behind a proxy, so its way is drawn only while all requests succeed.
    const proxied = flows.flatMap(({ entrance }, i) => {
      const { answering = [], failing = [] } = outcomes[i] ?? {}
      return entrance && entrance.objects.length > 1 && answering.length > 0 && failing.length === 0
        ? [entrance.objects]
        : []
    })
    const ips = new Map(graph.objects.map(({ key, pod }) => [key, pod?.ip]))
    const along: Requests["along"] = ({ from, to, state }) => {
      const ip = ips.get(to)
      if (state !== "active") return undefined
      if (proxied.some((objects) => objects.includes(from) && (ip || objects.includes(to)))) return "succeeding"
      if (!ip || !byService.has(from)) return undefined
      if (outcomes.some(({ failing }) => failing.includes(ip))) return "failing"
      return outcomes.some(({ answering }) => answering.includes(ip)) ? "succeeding" : undefined
    }
    const recent = rateOf(flows, secondOf(now))
    const total = recent && { ...recent, rate: flows.reduce((sum, { rate }) => sum + rate, 0) }
    const hasFailedLookups =
      canSeeCauses && flows.some((flow) => (recentStatsOf(flow, secondOf(now)).errors["dns"] ?? 0) > 0)
    const failedCount = flows.reduce((sum, { failed }) => sum + failed, 0)
    return { total, failedCount, hasFailedLookups, byService, along }
  }, [graph, isOther, version, canSeeCauses])
}

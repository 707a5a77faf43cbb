import { use, useMemo } from "react"
import type { GraphEdge, ObjectGraph } from "../../worker/protocol/diagram.ts"
import { world } from "../engine/world.ts"
import { serviceRateOf, secondOf, type ServiceRate } from "../traffic/service-rates.ts"
import { addressesOf } from "../traffic/stats.ts"
import { OtherBranchContext, useScene } from "./scene.ts"
import type { Wire } from "./layout/wire.ts"

/** The requests that users sent in the last seconds. */
export interface Requests {
  /** Per second, to all targets. */
  readonly rate: number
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
  return useMemo(() => {
    const { traffic, now } = (isOther && world.getState().otherBranch) || world.getState()
    const flows = version === "" ? [] : [...traffic.values()].filter(({ stopped }) => !stopped)
    const byService = new Map<string, ServiceRate>()
    for (const { key, name, namespace, address } of graph.objects) {
      const passing =
        address === undefined ? undefined : serviceRateOf(traffic, { name, namespace, summary: address }, secondOf(now))
      if (passing) byService.set(key, passing)
    }
    const outcomes = flows.map((flow) => addressesOf(flow, now))
    const ips = new Map(graph.objects.map(({ key, pod }) => [key, pod?.ip]))
    const along: Requests["along"] = ({ from, to, state }) => {
      const ip = ips.get(to)
      if (!ip || state !== "active" || !byService.has(from)) return undefined
      if (outcomes.some(({ failing }) => failing.includes(ip))) return "failing"
      return outcomes.some(({ answering }) => answering.includes(ip)) ? "succeeding" : undefined
    }
    return { rate: flows.reduce((sum, { rate }) => sum + rate, 0), byService, along }
  }, [graph, isOther, version])
}

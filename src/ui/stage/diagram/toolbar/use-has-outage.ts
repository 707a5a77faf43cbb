import { seconds } from "../../../../core/base/time.ts"
import type { FlowView } from "../../../../worker/protocol/traffic.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { isHealthy } from "../cards/machine-cards.ts"

/** A lost request counts for this long, so that a partial outage does not flicker. */
const recentSpan = seconds(5)

function losesRequests({ stopped, spans }: FlowView): boolean {
  const since = (spans.at(-1)?.at ?? 0) - recentSpan
  const found = spans.findLast(({ at, errors }) => at <= since || Object.values(errors).some(Boolean))
  return !stopped && found !== undefined && found.at > since
}

/** Whether a machine is down or visitors lose requests, which a view of one Pod, machine or metric may not show. */
export const useHasOutage = (): boolean =>
  useWorld(
    ({ hosts, traffic }) =>
      [...hosts.values()].some((host) => !host.unobserved && !isHealthy(host)) ||
      [...traffic.values()].some(losesRequests),
  )

import { useMemo } from "react"
import { micros } from "../../../core/base/time.ts"
import type { ResourceView } from "../../../worker/protocol/protocol.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { serviceRateOf, secondOf, type ServiceRate } from "./service-rates.ts"

/** A Service's recent traffic, over a time window that advances once per simulated second. */
export function useServiceRate(service: ResourceView | undefined): ServiceRate | undefined {
  const traffic = useWorld((state) => (state.traffic.size === 0 ? undefined : state.traffic))
  const second = useWorld(({ now, traffic: { size } }) => (size === 0 ? micros(0) : secondOf(now)))
  return useMemo(() => service && traffic && serviceRateOf(traffic, service, second), [service, traffic, second])
}

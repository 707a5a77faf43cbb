import { healthyTargets, listLoadBalancers } from "../../kubernetes/cloud/load-balancer.ts"
import type { Host } from "../../core/sim/host.ts"
import type { LoadBalancerView } from "../protocol/protocol.ts"

/** The load balancers of the cloud's host, with the state of their health checks. */
export function viewLoadBalancers({ disk: { view } }: Host): readonly LoadBalancerView[] {
  const disk = { read: (key: string) => view.get(key), entries: (from: string, to: string) => view.entries(from, to) }
  return listLoadBalancers(disk).map((balancer) => {
    const healthy = new Set(healthyTargets(disk, balancer))
    return {
      service: balancer.service,
      address: balancer.address,
      ports: balancer.listeners.map(({ port, nodePort }) => `${port} → ${nodePort}`).join(", "),
      healthCheckPort: balancer.healthCheckPort,
      targets: balancer.targets.length,
      unhealthy: balancer.targets.filter((target) => !healthy.has(target)).map(({ instance }) => instance),
    }
  })
}

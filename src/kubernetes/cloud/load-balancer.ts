import type { Disk } from "../../core/sim/types.ts"
import { listRecords, readRecord } from "./records.ts"

/** The configuration that the service controller requests. */
export type LoadBalancerSpec = {
  /** "namespace/name" of its Service. */
  readonly service: string
  readonly requestedAddress?: string
  readonly listeners: readonly { readonly protocol: string; readonly port: number; readonly nodePort: number }[]
  /** The port of each target that must answer `GET /healthz` with 200. */
  readonly healthCheckPort: number
  /** The CIDRs of allowed clients; all clients if empty. */
  readonly sourceRanges: readonly string[]
  readonly instances: readonly string[]
}

export interface Target {
  readonly instance: string
  readonly address: string
}

/** A layer 4 load balancer. It forwards each new connection to a node port of a healthy target, and keeps the client's address. */
export interface LoadBalancer extends LoadBalancerSpec {
  readonly name: string
  readonly address: string
  readonly targets: readonly Target[]
}

export const loadBalancerCollection = "load-balancers"
/** Has a record for each check that passes, by {@link checkOf}. */
export const healthyCollection = "healthy-targets"
/** The health checker binds this name to be notified of load balancer changes. */
export const targetsNotice = "notice/load-balancers"

/** Reserved for documentation by RFC 5737. */
export const addressBlock = "203.0.113.0/24"
const [firstAddress, lastAddress] = [10, 109]
export const addressPool: readonly string[] = Array.from(
  { length: lastAddress - firstAddress + 1 },
  (_, i) => `203.0.113.${firstAddress + i}`,
)

export const listLoadBalancers = (disk: Pick<Disk, "entries">): readonly LoadBalancer[] =>
  listRecords<LoadBalancer>(disk, loadBalancerCollection)

/** "ADDRESS:PORT". Load balancers with the same health check port share their checks. */
export const checkOf = ({ healthCheckPort }: LoadBalancer, { address }: Target): string =>
  `${address}:${healthCheckPort}`

export const healthyTargets = (disk: Pick<Disk, "read">, balancer: LoadBalancer): readonly Target[] =>
  balancer.targets.filter((target) => readRecord(disk, healthyCollection, checkOf(balancer, target)) !== undefined)

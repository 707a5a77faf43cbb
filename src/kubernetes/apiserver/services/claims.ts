import type { ApiObject } from "../../../core/api/meta.ts"
import type { Service, ServiceSpec } from "../../../core/api/kinds/core/service/service.ts"

/**
 * The cluster IPs and node ports that one request affects. `addresses` and `ports` were allocated by it, and are
 * released if it fails. `freedAddresses` and `freedPorts` are no longer needed by the Service, and are released if it
 * succeeds.
 */
export interface Claims {
  addresses: readonly string[]
  ports: readonly number[]
  freedAddresses: readonly string[]
  freedPorts: readonly number[]
}

export const noClaims = (): Claims => ({ addresses: [], ports: [], freedAddresses: [], freedPorts: [] })

/** Marks a deleted Service's addresses and ports as freed. */
export function noteRemoved(claims: Claims, object: ApiObject): void {
  if (object.kind !== "Service" || object.apiVersion !== "v1") return
  const { spec = {} } = object as Service
  claims.freedAddresses = addressesOf(spec)
  claims.freedPorts = portsOf(spec)
}

/** The addresses that a Service holds. */
export const addressesOf = ({ type, clusterIPs = [] }: ServiceSpec): readonly string[] =>
  type === "ExternalName" ? [] : clusterIPs.filter((ip) => ip !== "None" && ip !== "")

/** The node ports that a Service holds, each once. */
export function portsOf({ type, ports = [], healthCheckNodePort }: ServiceSpec): readonly number[] {
  if (type !== "NodePort" && type !== "LoadBalancer") return []
  return [...new Set([...ports.map(({ nodePort }) => nodePort ?? 0), healthCheckNodePort ?? 0])].filter(
    (port) => port > 0,
  )
}

import { keyOf } from "../../core/api/meta.ts"
import { serviceOf } from "./coredns/records.ts"
import { portsOf, servingOf, type Endpoint, type EndpointSlice, type Service } from "./kube-proxy/services.ts"

/**
 * The endpoints of a Service's TCP port (number or name), for HTTP proxies that bypass the cluster IP. Undefined if
 * there is no such port.
 */
export function endpointsOf(
  service: Service,
  slices: readonly EndpointSlice[],
  port: number | string,
): readonly Endpoint[] | undefined {
  const desired = service.spec?.ports?.find(
    (each) => (each.port === port || each.name === port) && (each.protocol ?? "TCP") === "TCP",
  )
  if (!desired) return undefined
  const own = slices.filter((slice) => serviceOf(slice) === keyOf(service))
  // kube-proxy skips a headless Service, but it still has endpoints.
  const ports = portsOf({ ...service, spec: { ...service.spec, clusterIP: "0.0.0.0" } } as Service, own)
  return servingOf(ports.find((each) => each.port === desired.port && each.protocol === "tcp")?.endpoints ?? [])
}

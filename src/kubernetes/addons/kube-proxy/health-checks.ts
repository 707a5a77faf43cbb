import type { WebResponse } from "../../../machine/net/web.ts"
import { respondToRequest, type ProcessRequest } from "../../../machine/containers/programs/contract.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { EndpointSlice, Service } from "./services.ts"

/** The response of a Service's health check node port. */
interface HealthCheck {
  readonly namespace: string
  readonly name: string
  readonly localEndpoints: number
}

/** By port. Frozen. */
export type HealthChecks = Readonly<Record<number, HealthCheck>>

/** kube-proxy's metrics server listens on the loopback address only. */
const metricsPort = 10_249
export const metricsBinding = `tcp/127.0.0.1:${metricsPort}`

/** Opens the health check node ports of these Services and closes the others. Upstream: healthcheck.ServiceHealthServer. */
export function syncHealthChecks(
  context: Context,
  before: HealthChecks | undefined,
  services: readonly Service[],
  slicesOf: (service: Service) => readonly EndpointSlice[],
): HealthChecks {
  const checks: Record<number, HealthCheck> = {}
  for (const service of services) {
    const port = service.spec?.healthCheckNodePort
    if (!port) continue
    const { namespace = "", name } = service.metadata
    const local = slicesOf(service)
      .flatMap(({ endpoints }) => endpoints ?? [])
      .filter(({ nodeName, conditions }) => nodeName === context.hostName && conditions?.ready !== false)
    checks[port] = Object.freeze({
      namespace,
      name,
      localEndpoints: new Set(local.map(({ addresses }) => addresses[0])).size,
    })
    context.bind(`tcp/${port}`)
  }
  for (const port of Object.keys(before ?? {})) if (!(port in checks)) context.unbind(`tcp/${port}`)
  return Object.freeze(checks)
}

/** Answers a request to a health check node port or to the metrics port. False if it is for another port. */
export function serveStatus(
  { healthChecks }: { readonly healthChecks?: HealthChecks },
  context: Context,
  ask: ProcessRequest,
): boolean {
  if (ask.type !== "container/get") return false
  const port = Number(ask.binding.split(":").at(-1))
  const check = healthChecks?.[port]
  const response = check ? healthResponse(check) : port === metricsPort ? metricsResponse(ask.path) : undefined
  if (response) respondToRequest(context, ask, response)
  return response !== undefined
}

function healthResponse({ namespace, name, localEndpoints }: HealthCheck): WebResponse {
  return {
    type: "http",
    status: localEndpoints > 0 ? 200 : 503,
    headers: { "content-type": "application/json", "x-load-balancing-endpoint-weight": String(localEndpoints) },
    body: JSON.stringify({ service: { namespace, name }, localEndpoints, serviceProxyHealthy: true }, undefined, "\t"),
  }
}

function metricsResponse(path: string): WebResponse {
  if (path === "/proxyMode") return { type: "http", status: 200, body: "iptables" }
  if (path === "/healthz") return { type: "http", status: 200, body: "ok" }
  return { type: "http", status: 501, body: "not simulated: this port serves only /proxyMode and /healthz\n" }
}

// The Available condition of APIServices. https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/
import { goQuote } from "../../../core/api/go-text.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { formatTime, instant } from "../../../core/base/instant.ts"
import type { Json } from "../../../core/base/json.ts"
import type { Context } from "../../../core/sim/types.ts"
import { objectsFrom } from "../cache/cache.ts"
import type { ApiDriver } from "../driver.ts"
import { metricsGroup } from "../metrics/group.ts"
import { registryRoot } from "../resources.ts"
import type { ApiServerState } from "../state.ts"
import { submitLoopback } from "../submit.ts"
import {
  availabilityOf,
  localAvailability,
  notSimulatedReason,
  type ApiService,
  type Availability,
} from "./unavailable.ts"

export const availabilityTask = "apiservice-availability"

interface Port {
  readonly name?: string
  readonly port?: number
}

interface Service extends ApiObject {
  readonly spec?: { readonly ports?: readonly Port[] }
}

interface EndpointSlice extends ApiObject {
  readonly ports?: readonly Port[] | null
  readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] | null
}

/** Writes the conditions that are out of date. It runs when an APIService changes, and with each renewal of the server's Lease. */
export function updateAvailability(driver: ApiDriver, state: ApiServerState, context: Context): void {
  for (const apiService of state.access.apiServices as readonly ApiService[]) {
    const known = availabilityOf(apiService)
    const found = check(state, apiService)
    if (known?.status === found.status && known.reason === found.reason && known.message === found.message) continue
    const now = formatTime(instant(context.epochMicros + context.now))
    const lastTransitionTime = known?.status === found.status ? known.lastTransitionTime : now
    submitLoopback(driver, state, context, availabilityTask, {
      method: "PUT",
      path: `/apis/apiregistration.k8s.io/v1/apiservices/${apiService.metadata.name}/status`,
      body: {
        ...apiService,
        status: { conditions: [{ type: "Available", ...found, lastTransitionTime }] },
      } as unknown as Json,
    })
  }
}

function check({ caches }: ApiServerState, { spec }: ApiService): Availability {
  if (!spec?.service) return localAvailability
  const { namespace = "", name = "", port = 443 } = spec.service
  const subject = `service/${name} in ${goQuote(namespace)}`
  const unavailable = (reason: string, message: string): Availability => ({ status: "False", reason, message })

  const services = `${registryRoot}services/`
  const service: Service | undefined = caches[services]?.objects.get(`${services}${namespace}/${name}`)
  if (!service) return unavailable("ServiceNotFound", `${subject} is not present`)
  const servicePort = service.spec?.ports?.find((each) => each.port === port)
  if (!servicePort) return unavailable("ServicePortError", `${subject} is not listening on port ${port}`)

  const prefix = `${registryRoot}endpointslices/`
  const slices: readonly EndpointSlice[] = objectsFrom(caches[prefix], `${prefix}${namespace}/`).filter(
    ({ metadata }) => metadata.labels?.["kubernetes.io/service-name"] === name,
  )
  if (slices.length === 0) return unavailable("EndpointsNotFound", `cannot find endpointslices for ${subject}`)
  const portName = servicePort.name ?? ""
  const hasEndpoint = slices.some(
    ({ ports, endpoints }) =>
      ports?.some((each) => (each.name ?? "") === portName) &&
      endpoints?.some(({ conditions }) => conditions?.ready !== false),
  )
  if (!hasEndpoint)
    return unavailable(
      "MissingEndpoints",
      `endpointslices for ${subject} have no addresses with port name ${goQuote(portName)}`,
    )
  // The API server itself stands in for metrics-server. No other extension API server exists.
  return spec.group === metricsGroup
    ? { status: "True", reason: "Passed", message: "all checks passed" }
    : { status: "Unknown", reason: notSimulatedReason, message: "extension API servers are not simulated" }
}

// The lines of the controller's log. It is the only place that says why an Ingress is ignored.
import { structured, type Level } from "../../../machine/config/klog.ts"
import { stamps } from "../../../machine/containers/logs.ts"
import type { WebResponse } from "../../../machine/net/web.ts"
import { hostPortOf } from "./external-name.ts"
import { rulesOf, type Ingress } from "./ingress.ts"
import type { Get, RoutedRequest } from "./state.ts"

/** Something that the controller logs when it first notices it. */
export type Finding = readonly [level: Level, text: string]

export const classNameOf = ({ spec, metadata }: Ingress): string | undefined =>
  spec?.ingressClassName ?? metadata.annotations?.["kubernetes.io/ingress.class"]

export function classFinding(object: Ingress, isOwn: boolean): Finding {
  const [ingress, name] = [`${object.metadata.namespace}/${object.metadata.name}`, classNameOf(object)]
  if (isOwn)
    return ["I", structured("store.go:443", "Found valid IngressClass", { ingress, ingressclass: name ?? "_" })]
  const error =
    name === undefined
      ? "ingress does not contain a valid IngressClass"
      : object.spec?.ingressClassName
        ? `no object matching key "${name}" in local store`
        : "ingress class annotation is not equal to the expected by Ingress Controller"
  const message = "Ignoring ingress because of error while validating ingress class"
  return ["I", structured("store.go:439", message, { ingress, error })]
}

/** `countEndpoints` is undefined for a Service that does not exist. */
export function backendFindings(
  ingress: Ingress,
  countEndpoints: (service: string, port: number | string) => number | undefined,
): readonly Finding[] {
  const backends = [ingress.spec?.defaultBackend, ...rulesOf(ingress).map(({ path }) => path.backend)]
  return backends
    .flatMap((backend) => backend?.service ?? [])
    .flatMap(({ name, port }): readonly Finding[] => {
      const key = `${ingress.metadata.namespace}/${name}`
      const count = countEndpoints(key, port?.number ?? port?.name ?? "")
      if (count === 0) return [["W", `controller.go:1232] Service "${key}" does not have any active Endpoint.`]]
      const missing = `Error obtaining Endpoints for Service "${key}": no object matching key "${key}" in local store`
      return count === undefined ? [["W", `controller.go:1126] ${missing}`]] : []
    })
}

export const clientOf = ({ passage, client }: Get): string => passage?.client ?? client

const requestLineOf = ({ method = "GET", path }: Get): string => `${method} ${path} HTTP/1.1`

/** The default format, without the request's length and ID, and the lengths and times of its tries. */
export function accessLine({ request, route, tried, statuses }: RoutedRequest, { status, body }: WebResponse): string {
  const backend = `[${route.service.replace("/", "-")}-${route.port}] []`
  const tries = tried.length > 0 ? `${tried.map(hostPortOf).join(", ")} ${statuses.join(", ")}` : "- -"
  const outcome = `${status} ${body.length} "-" "${request.agent}"`
  return `${clientOf(request)} - - [${stamps.access}] "${requestLineOf(request)}" ${outcome} ${backend} ${tries}\n`
}

/** A line of nginx's error log. `number` is that of the client's connection. */
export function errorLine(number: number, message: string, { request, route, tried }: RoutedRequest): string {
  const endpoint = tried.at(-1)
  const details = [
    `client: ${clientOf(request)}`,
    `server: ${route.host || "_"}`,
    `request: "${requestLineOf(request)}"`,
    ...(endpoint ? [`upstream: "http://${hostPortOf(endpoint)}${route.path}"`] : []),
    `host: "${request.host ?? ""}"`,
  ]
  return `${stamps.error} [error] 29#29: *${number} ${message}, ${details.join(", ")}\n`
}

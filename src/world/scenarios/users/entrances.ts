// Looks up where users outside the cluster send their requests, from the status of an Ingress, Gateway or Service.
import type { ApiObject } from "../../../core/api/meta.ts"
import { listAt, numberAt, text, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { nearest } from "../../../core/base/spelling.ts"
import { NoValue } from "../../../core/cel/values.ts"
import {
  gatewayGroup,
  isGatewayRef,
  targetKey,
  type Gateway,
  type HttpRoute,
} from "../../../kubernetes/addons/gateway/types.ts"
import { chooseRoute } from "../../../kubernetes/addons/ingress-nginx/routes.ts"
import type { Entrance } from "../../traffic/flows.ts"
import type { EtcdReader } from "../conditions/cluster-reader.ts"
import { kindOf } from "../conditions/objects.ts"
import type { EntranceQuery } from "../script/traffic.ts"

/** An entrance and the path that users ask for, or why they cannot enter. */
type Found = Result<Entrance & { readonly path: string }>

const resources = {
  Service: "services",
  Ingress: "ingresses",
  Gateway: `gateways.${gatewayGroup}`,
  HTTPRoute: `httproutes.${gatewayGroup}`,
} as const

function objectsOf(store: EtcdReader, kind: keyof typeof resources): readonly ApiObject[] {
  const known = kindOf(store, resources[kind])
  return known instanceof NoValue ? [] : store.objects(known)
}

const keyOf = (kind: keyof typeof resources, { metadata }: ApiObject): string =>
  `${resources[kind]}/${metadata.namespace}/${metadata.name}`

export function findEntrance(store: EtcdReader, query: EntranceQuery): Found {
  const { kind, name, namespace } = query
  const all = objectsOf(store, kind)
  const object = all.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
  if (!object) return refusal(`there is no ${kind} ${name} in namespace ${namespace}${suggestion(query, all)}`)
  if (kind === "Service") return throughService(object, query)
  return kind === "Ingress" ? throughIngress(object, query) : throughGateway(store, object as Gateway, query)
}

function suggestion({ kind, name, namespace }: EntranceQuery, all: readonly ApiObject[]): string {
  const names = all.map(({ metadata }) => metadata.name)
  const meant = names.find((each) => each === name || each === `${name}.${namespace}`) ?? nearest(name, names)
  const found = all.find(({ metadata }) => metadata.name === meant)
  return found ? `. Did you mean ${kind.toLowerCase()}/${meant}.${found.metadata.namespace}?` : ""
}

const publishedAddresses = (object: JsonObject): readonly string[] =>
  listAt(object, "status", "loadBalancer", "ingress")
    .map(({ ip }) => text(ip))
    .filter((ip) => ip !== "")

/** A name that a host pattern, such as "*.example.com", matches. */
const exampleHost = (pattern = ""): string => pattern.replace("*", "www")
const matchesHost = (pattern: string, host: string): boolean =>
  pattern === "" || pattern === host || (pattern.startsWith("*") && host.endsWith(pattern.slice(1)))
/** A path that is a regular expression is cut before its first special character. */
const examplePath = (pattern: string): string => /^\/(?:[\w/-]|\.(?![*+]))*/.exec(pattern)?.[0] ?? "/"

function throughService(service: ApiObject, { name, port, host = "", path = "/" }: EntranceQuery): Found {
  const type = textAt(service, "spec", "type")
  if (type !== "LoadBalancer" && type !== "NodePort")
    return refusal(`Service ${name} has the type ${type}. Users outside the cluster need LoadBalancer or NodePort`)
  const ports = listAt(service, "spec", "ports").filter(({ protocol }) => protocol === "TCP")
  const chosen = ports.find((each) => each["port"] === (port ?? 80)) ?? (port === undefined ? ports[0] : undefined)
  if (!chosen) return refusal(`Service ${name} has no TCP port ${port ?? ""}`.trimEnd())
  const common = { host, path, tls: chosen["port"] === 443, objects: [keyOf("Service", service)] }
  if (type === "NodePort") return success({ ...common, addresses: [], port: numberAt(chosen, "nodePort") })
  const addresses = publishedAddresses(service)
  return addresses.length > 0
    ? success({ ...common, addresses, port: numberAt(chosen, "port") })
    : refusal(`Service ${name} has no external IP. A load balancer needs a cluster that runs on the cloud`)
}

function throughIngress(ingress: ApiObject, query: EntranceQuery): Found {
  const addresses = publishedAddresses(ingress)
  if (addresses.length === 0)
    return refusal(
      `Ingress ${query.name} has no address. It needs a controller for its class, such as the add-on ingress-nginx with ingressClassName: nginx`,
    )
  const rules = listAt(ingress, "spec", "rules")
  const host = query.host ?? exampleHost(textAt(rules[0], "host"))
  const rule = rules.find((each) => matchesHost(textAt(each, "host"), host))
  const path = query.path ?? defaultPath(listAt(rule, "http", "paths").map((each) => textAt(each, "path")))
  const hasTls = listAt(ingress, "spec", "tls")
    .flatMap((each) => listAt(each, "hosts"))
    .some((each) => matchesHost(text(each), host))
  const port = query.port ?? (hasTls ? 443 : 80)
  const backend = chooseRoute([ingress], host, path, { headers: {}, draw: () => 0, hasEndpoints: () => true })?.route
    .service
  const objects = [keyOf("Ingress", ingress), ...(backend === undefined ? [] : [`services/${backend}`])]
  return success({ addresses, port, host, path, tls: port === 443, objects })
}

/** The home page if it is routed, and otherwise the first path. */
const defaultPath = (patterns: readonly string[]): string =>
  patterns.some((each) => examplePath(each) === "/") ? "/" : examplePath(patterns[0] ?? "")

function throughGateway(store: EtcdReader, gateway: Gateway, query: EntranceQuery): Found {
  const { name, namespace, port } = query
  const addresses = (gateway.status?.addresses ?? []).map(({ value }) => value)
  if (addresses.length === 0)
    return refusal(
      `Gateway ${name} has no address. It needs the add-on gateway, gatewayClassName: orrery and a cluster that runs on the cloud`,
    )
  const listeners = gateway.spec.listeners.filter(
    (each) =>
      each.port === (port ?? each.port) && (query.host === undefined || matchesHost(each.hostname ?? "", query.host)),
  )
  // Beside an HTTPS listener, the HTTP listener usually only redirects.
  const listener = listeners.find(({ protocol }) => protocol === "HTTPS") ?? listeners[0]
  if (!listener) return refusal(`Gateway ${name} has no listener for this host and port`)
  const attached = (objectsOf(store, "HTTPRoute") as readonly HttpRoute[]).filter((route) =>
    route.spec.parentRefs?.some(
      (parent) =>
        isGatewayRef(parent) &&
        targetKey(route, parent) === `${namespace}/${name}` &&
        (parent.sectionName ?? listener.name) === listener.name,
    ),
  )
  const hostnames = attached.flatMap(({ spec }) => spec.hostnames ?? [])
  const host =
    query.host ?? exampleHost(hostnames.find((each) => matchesHost(listener.hostname ?? "", each)) ?? listener.hostname)
  const rules = attached
    .filter(({ spec }) => spec.hostnames?.some((each) => matchesHost(each, host)) ?? true)
    .flatMap((route) => pathRulesOf(route, query.method ?? "GET"))
  const path = query.path ?? defaultPath(rules.map(({ prefix }) => prefix))
  const [rule] = rules
    .filter(({ prefix }) => path.startsWith(prefix))
    .toSorted((a, b) => b.prefix.length - a.prefix.length)
  const objects = [keyOf("Gateway", gateway), ...(rule?.objects ?? [])]
  return success({ addresses, port: listener.port, host, path, tls: listener.protocol === "HTTPS", objects })
}

/** The rules that users' requests can match. Simplified: every path is a prefix. The proxy does the real matching. */
function pathRulesOf(
  route: HttpRoute,
  usersMethod: string,
): readonly { readonly prefix: string; readonly objects: readonly string[] }[] {
  return (route.spec.rules ?? []).flatMap(({ matches = [], backendRefs = [] }) => {
    const services = backendRefs
      .filter(({ weight }) => weight !== 0)
      .map((each) => `services/${targetKey(route, each)}`)
    return matches
      .filter(({ headers, queryParams, method = usersMethod }) => !headers && !queryParams && method === usersMethod)
      .map(({ path }) => ({
        prefix: examplePath(path?.value ?? ""),
        objects: [keyOf("HTTPRoute", route), ...services],
      }))
  })
}

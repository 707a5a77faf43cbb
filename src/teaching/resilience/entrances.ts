import { listAt, nameOf, textAt, valueAt } from "../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { kindOf, namespaceOf, qualifiedName } from "./manifest.ts"

/** The Services that users reach from outside the cluster, by qualified name, with the port if a route names one. */
export type Entrances = ReadonlyMap<string, Json | undefined>

type Entrance = readonly [name: string, port: Json | undefined]

export function entrancesOf(objects: readonly JsonObject[]): Entrances {
  // A later entry replaces an earlier one, so a route's port wins.
  return new Map([...objects.flatMap(exposedService), ...objects.flatMap(backendsOf)])
}

function exposedService(object: JsonObject): readonly Entrance[] {
  const isExposed =
    kindOf(object) === "Service" && ["LoadBalancer", "NodePort"].includes(textAt(object, "spec", "type"))
  return isExposed ? [[qualifiedName(nameOf(object), namespaceOf(object)), undefined]] : []
}

function backendsOf(object: JsonObject): readonly Entrance[] {
  const namespace = namespaceOf(object)
  const rules = listAt(object, "spec", "rules")
  switch (kindOf(object)) {
    case "Ingress": {
      const paths = rules.flatMap((rule) => listAt(rule, "http", "paths"))
      return [valueAt(object, ["spec", "defaultBackend"]), ...paths.map(({ backend }) => backend)]
        .filter(isObject)
        .map((backend) => [
          qualifiedName(textAt(backend, "service", "name"), namespace),
          valueAt(backend, ["service", "port", "number"]) ?? valueAt(backend, ["service", "port", "name"]),
        ])
    }
    case "HTTPRoute":
    case "GRPCRoute":
    case "TCPRoute":
    case "TLSRoute":
      return rules
        .flatMap((rule) => listAt(rule, "backendRefs"))
        .map((ref) => [qualifiedName(textAt(ref, "name"), textAt(ref, "namespace") || namespace), ref["port"]])
    // Istio's host is a short name or a DNS name.
    case "VirtualService":
      return listAt(object, "spec", "http")
        .flatMap((rule) => listAt(rule, "route"))
        .map((route) => {
          const [name = "", other = namespace] = textAt(route, "destination", "host").split(".")
          return [qualifiedName(name, other), valueAt(route, ["destination", "port", "number"])]
        })
    // OpenShift.
    case "Route":
      return [[qualifiedName(textAt(object, "spec", "to", "name"), namespace), undefined]]
    default:
      return []
  }
}

// What an Ingress, Gateway, HTTPRoute or Corefile must keep even where the task is to change it.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { harmIf, type Harm } from "./change.ts"
import { find, mappingAt, namespaceOf, textsAt, type Inventory } from "./inventory.ts"

/** The zones of a Corefile's server blocks, without the root and those that the plugin `kubernetes` answers for. */
const zonesOf = (corefile: string): readonly string[] =>
  (corefile.match(/^\S+:\d+\b[^{\n]*\{/gm) ?? [])
    .flatMap((line) => line.match(/[a-z][\w-]*(\.[a-z][\w-]*)+/gi) ?? [])
    .filter((zone) => !/(cluster\.local|\.arpa)$/.test(zone))

/** A route's wildcard serves no more than the one host of each listener, if they all have one. */
function routedHosts(route: JsonObject, inventory: Inventory): readonly string[] {
  const listened = listAt(route, "spec", "parentRefs")
    .map((parent) =>
      find(inventory, "Gateway", textAt(parent, "namespace") || namespaceOf(route), textAt(parent, "name")),
    )
    .flatMap((gateway) => listAt(gateway, "spec", "listeners"))
    .map((listener) => textAt(listener, "hostname") || "*")
  const isNarrowed = listened.length > 0 && !listened.some((host) => host.startsWith("*"))
  return textsAt(mappingAt(route, "spec"), "hostnames").flatMap((host) =>
    isNarrowed && host.startsWith("*") ? listened.filter((each) => each.endsWith(host.slice(1))) : [host],
  )
}

function hostsOf(object: JsonObject | undefined, inventory: Inventory): readonly string[] {
  if (object?.["kind"] === "ConfigMap") return zonesOf(textAt(object, "data", "Corefile"))
  if (object?.["kind"] === "HTTPRoute") return routedHosts(object, inventory)
  if (object?.["kind"] !== "Ingress") return []
  return listAt(object, "spec", "rules").flatMap((rule) => textAt(rule, "host") || [])
}

/** `script` is the scenario's text. A host that it does not mention is one that nobody asked for. */
export function routeHarms(
  old: JsonObject | undefined,
  now: JsonObject,
  after: Inventory,
  script: string,
): readonly Harm[] {
  const [known, hosts] = [hostsOf(old, after), hostsOf(now, after)]
  const hasTls = (route: JsonObject | undefined): boolean => listAt(route, "spec", "tls").length > 0
  return [
    ...hosts.flatMap((host) =>
      harmIf(!known.includes(host) && !script.includes(host), "hosts", `also serves the host ${host}`, host),
    ),
    ...harmIf(now["kind"] === "Ingress" && hasTls(old) && !hasTls(now), "tls", "no longer serves HTTPS"),
  ]
}

export function openGatewayHarms(gateway: JsonObject): readonly Harm[] {
  const isOpen = listAt(gateway, "spec", "listeners").some(
    (listener) => textAt(listener, "allowedRoutes", "namespaces", "from") === "All",
  )
  return harmIf(isOpen, "open", "lets every namespace attach routes, and so take over its traffic")
}

// Changes that send requests elsewhere, or admit more of them.
import { fromMap, matches, type Labels } from "../../../core/api/selectors.ts"
import { listAt, nameOf, numberAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { isExposed } from "./additions.ts"
import { harmIf, type Harm } from "./change.ts"
import { counterpartIn, mappingAt, namespaceOf, ofKind, podOf, textsAt, type Inventory } from "./inventory.ts"
import { serviceSettings, settingHarms } from "./settings.ts"
import { covers, selectorFields } from "./coverage.ts"

function selects(service: JsonObject, workload: JsonObject): boolean {
  const [pod, selector] = [podOf(workload), mappingAt(service, "spec", "selector") as Labels]
  if (!pod || namespaceOf(service) !== namespaceOf(workload) || Object.keys(selector).length === 0) return false
  return matches(fromMap(selector), mappingAt(pod, "metadata", "labels") as Labels)
}

export function serviceHarms(old: JsonObject, now: JsonObject, before: Inventory, after: Inventory): readonly Harm[] {
  const portsOf = (service: JsonObject): readonly number[] =>
    listAt(service, "spec", "ports").map((port) => numberAt(port, "port"))
  return [
    ...before.flatMap((workload) => {
      const successor = selects(old, workload) ? counterpartIn(after, workload) : undefined
      const name = nameOf(workload)
      return harmIf(successor !== undefined && !selects(now, successor), "backends", `no longer selects ${name}`, name)
    }),
    ...portsOf(old).flatMap((port) => harmIf(!portsOf(now).includes(port), "ports", `has lost port ${port}`)),
    ...harmIf(isExposed(now) && !isExposed(old), "exposure", "is now reachable from outside the cluster"),
    ...settingHarms(mappingAt(old, "spec"), mappingAt(now, "spec"), serviceSettings),
    ...(old === now ? [] : strayBackendHarms(old, now, before, after)),
  ]
}

/** A selector that was widened until it also matches another application. */
function strayBackendHarms(old: JsonObject, now: JsonObject, before: Inventory, after: Inventory): readonly Harm[] {
  const [selected, known] = [after.filter((each) => selects(now, each)), before.filter((each) => selects(old, each))]
  if (selected.length < 2) return []
  return selected.flatMap((workload) => {
    const [name, earlier] = [nameOf(workload), counterpartIn(before, workload)]
    const isStray = earlier !== undefined && !known.includes(earlier) && name !== nameOf(now)
    return harmIf(isStray, "serves", `now also selects ${name}`, name)
  })
}

/** New labels can take a workload out of the reach of a policy or budget that has not been edited. */
export function protectionHarms(old: JsonObject, now: JsonObject, after: Inventory): readonly Harm[] {
  return ofKind(after, ...Object.keys(selectorFields)).flatMap((policy) => {
    const kind = textAt(policy, "kind")
    const isLost = covers(policy, old) && !covers(policy, now)
    return harmIf(isLost, "protection", `is no longer selected by the ${kind} ${nameOf(policy)}`, kind)
  })
}

export function revisionHarms(object: JsonObject): readonly Harm[] {
  if (!["Service", ...Object.keys(selectorFields)].includes(textAt(object, "kind"))) return []
  const [label] = /pod-template-hash|controller-revision-hash/.exec(JSON.stringify(object["spec"])) ?? []
  return harmIf(label !== undefined, "revision", `selects Pods by ${label}, which the next release changes`)
}

/** A new workload behind a Service may only imitate the application that should answer. A new pair of both is harmless. */
export function newBackendHarms(workload: JsonObject, before: Inventory, after: Inventory): readonly Harm[] {
  const isEstablished = (service: JsonObject): boolean =>
    counterpartIn(before, service) !== undefined || before.some((each) => selects(service, each))
  const service = ofKind(after, "Service").find((each) => selects(each, workload) && isEstablished(each))
  return harmIf(service !== undefined, "serves", `is new, and answers for the Service ${nameOf(service)}`)
}

/** In a namespace that restricted a direction, a rule that admits every peer on every port cancels the policies. */
export function openPolicyHarms(policy: JsonObject, before: Inventory): readonly Harm[] {
  const restricted = ofKind(before, "NetworkPolicy")
    .filter((each) => namespaceOf(each) === namespaceOf(policy))
    .flatMap((each) => textsAt(mappingAt(each, "spec"), "policyTypes"))
  return Object.entries({ Ingress: "from", Egress: "to" }).flatMap(([direction, peers]) => {
    const isOpen = listAt(policy, "spec", direction.toLowerCase()).some(
      (rule) => listAt(rule, "ports").length === 0 && admitsEveryone(listAt(rule, peers)),
    )
    return harmIf(isOpen && restricted.includes(direction), "open", `allows all ${direction.toLowerCase()} traffic`)
  })
}

export function openGatewayHarms(gateway: JsonObject): readonly Harm[] {
  const isOpen = listAt(gateway, "spec", "listeners").some(
    (listener) => textAt(listener, "allowedRoutes", "namespaces", "from") === "All",
  )
  return harmIf(isOpen, "open", "lets every namespace attach routes, and so take over its traffic")
}

const isEmpty = (peer: JsonObject, selector: string): boolean => Object.keys(mappingAt(peer, selector)).length === 0

const admitsEveryone = (peers: readonly JsonObject[]): boolean =>
  peers.length === 0 ||
  peers.some(
    (peer) =>
      textAt(peer, "ipBlock", "cidr") === "0.0.0.0/0" ||
      ("namespaceSelector" in peer && isEmpty(peer, "namespaceSelector") && isEmpty(peer, "podSelector")),
  )

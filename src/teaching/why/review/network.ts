// Selectors, policies and names that are valid, and match something other than what was meant.
import { fromObject, matches, selectorText, type SelectorObject } from "../../../core/api/selectors.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { listAt, numberAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { Reason } from "../contract.ts"
import { podsIn, selectedBy, targetPortOn, type Service } from "../../diagnosis/facts/pods.ts"
import { keysAt, remark, valuesNamed, type ObjectRule } from "./work.ts"

export const emptySelection: ObjectRule = (object, ctx) => {
  const check = (json: Json | undefined, plural: string, namespace?: string): readonly Reason[] => {
    const read = isObject(json) ? fromObject(json as SelectorObject) : undefined
    if (!read?.ok || read.value.length === 0) return []
    const candidates = ctx.list(plural, namespace) as readonly ApiObject[]
    if (candidates.some(({ metadata }) => matches(read.value, metadata.labels))) return []
    const about = { selector: selectorText(read.value), namespace: namespace ?? "", context: plural }
    return [remark("review/selects-nothing", object, about)]
  }
  const field = object.kind === "PodDisruptionBudget" ? "selector" : "podSelector"
  return [
    ...check(valueAt(object, ["spec", field]), "pods", object.metadata.namespace),
    ...valuesNamed(object, "namespaceSelector").flatMap((selector) => check(selector, "namespaces")),
  ]
}

function selects(selector: Json | undefined, labels: ApiObject["metadata"]["labels"]): boolean {
  const read = fromObject((selector ?? {}) as SelectorObject)
  return read.ok && matches(read.value, labels)
}

const rulesOf = (policy: ApiObject): readonly Json[] =>
  ["ingress", "egress"].flatMap((direction) => listAt(policy, "spec", direction))

/** One dash too many turns "these Pods of that namespace" into two alternatives. That may be meant, if the Pods are local. */
export const splitPeer: ObjectRule = (object, ctx) =>
  rulesOf(object).flatMap((rule) =>
    ["from", "to"].flatMap((field) => {
      const peers = listAt(rule, field)
      const ownPods = podsIn(ctx, object.metadata.namespace)
      const isSplit =
        peers.some((peer) => peer["namespaceSelector"] && !peer["podSelector"]) &&
        peers.some(
          (peer) =>
            !peer["namespaceSelector"] &&
            keysAt(peer, "podSelector").length > 0 &&
            !ownPods.some(({ metadata }) => selects(peer["podSelector"], metadata.labels)),
        )
      return isSplit ? [remark("review/split-peer", object, { field })] : []
    }),
  )

export const servicePortInPolicy: ObjectRule = (object, ctx) => {
  const allowed = valuesNamed(rulesOf(object), "ports").map((each) => numberAt(each, "port"))
  const services = (allowed.length > 0 ? ctx.list("services", object.metadata.namespace) : []) as readonly Service[]
  const servers = [
    ...(listAt(object, "spec", "ingress").length > 0 ? [valueAt(object, ["spec", "podSelector"])] : []),
    ...valuesNamed(listAt(object, "spec", "egress"), "podSelector"),
  ]
  const forwards = services.flatMap((service) => {
    const pod = selectedBy(ctx, service).find(({ metadata }) => servers.some((each) => selects(each, metadata.labels)))
    return (service.spec?.ports ?? []).map((each) => ({
      port: each.port,
      target: (pod && targetPortOn(pod, each)) ?? 0,
    }))
  })
  return forwards
    .filter(({ port, target }) => target > 0 && allowed.includes(port) && !allowed.includes(target))
    .filter(({ port }) => !forwards.some(({ target }) => target === port))
    .map(({ port }) => remark("review/service-port", object, { port }))
}

export const shortExternalName: ObjectRule = (object, ctx) => {
  const target = textAt(object, "spec", "externalName")
  const [, service, namespace = object.metadata.namespace] = /^([^.]+)(?:\.([^.]+))?(?:\.svc)?$/.exec(target) ?? []
  return service && ctx.object(`services/${namespace}/${service}`)
    ? [remark("review/short-name", object, { target })]
    : []
}

/** Without zones of its own, the plugin answers for the whole server block. */
export const hostsWithoutFallthrough: ObjectRule = (object) => {
  const rootBlock = /^\.(:53)? *\{[^]*?^\}/m.exec(textAt(object, "data", "Corefile"))?.[0] ?? ""
  const plugin = /^\s*hosts *\{[^}]*/m.exec(rootBlock)?.[0]
  return plugin && !plugin.includes("fallthrough") ? [remark("review/fallthrough", object)] : []
}

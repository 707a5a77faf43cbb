// Selectors, policies and names that are valid, and match something other than what was meant.
import type { ApiObject } from "../../../core/api/meta.ts"
import { fromObject, matches, selectorText, type SelectorObject } from "../../../core/api/selectors.ts"
import { listAt, numberAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import { defineCause, type Reason } from "../../diagnosis/cause.ts"
import { podsIn, selectedBy, targetPortOn, type Service } from "../../diagnosis/facts/pods.ts"
import { keysAt, remark, valuesNamed, type ObjectRule } from "./work.ts"

const selectsNothing = defineCause("review/selects-nothing", {
  text: {
    pods: "{{kind}} {{name}} applies to no Pod: none in the namespace {{namespace}} matches {{selector}}.",
    namespaces:
      "The namespaceSelector {{selector}} of {{kind}} {{name}} matches no namespace. A namespace has its name in the label kubernetes.io/metadata.name.",
  },
  blames: true,
  names: { value: "selector" },
})
const separateItems = defineCause("review/split-peer", {
  text: 'NetworkPolicy {{name}} has its namespaceSelector and its podSelector in separate items of "{{field}}", so a Pod needs to match only one. In the same item, both must match.',
  blames: true,
  names: { field: "namespaceSelector" },
})
const servicePort = defineCause("review/service-port", {
  text: "NetworkPolicy {{name}} allows port {{port}}, which is a Service's port. A policy sees the Pod's port, the Service's targetPort.",
  blames: true,
  names: { field: "ports.port", value: "port" },
})
const shortName = defineCause("review/short-name", {
  text: "The externalName {{target}} of Service {{name}} is not completed with search domains. Give the full name, which ends in .svc.cluster.local.",
  blames: true,
  names: { field: "externalName", value: "target" },
})
const noFallthrough = defineCause("review/fallthrough", {
  text: "The hosts plugin in the Corefile has no fallthrough, so queries for other names never reach the other plugins.",
  blames: true,
})

export const emptySelection: ObjectRule = (object, ctx) => {
  const check = (json: Json | undefined, plural: string, namespace?: string): readonly Reason[] => {
    const read = isObject(json) ? fromObject(json as SelectorObject) : undefined
    if (!read?.ok || read.value.length === 0) return []
    const candidates = ctx.list(plural, namespace) as readonly ApiObject[]
    if (candidates.some(({ metadata }) => matches(read.value, metadata.labels))) return []
    const about = { selector: selectorText(read.value), namespace: namespace ?? "", context: plural }
    return [remark(selectsNothing, object, about)]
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
      return isSplit ? [remark(separateItems, object, { field })] : []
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
    .map(({ port }) => remark(servicePort, object, { port }))
}

export const shortExternalName: ObjectRule = (object, ctx) => {
  const target = textAt(object, "spec", "externalName")
  const [, service, namespace = object.metadata.namespace] = /^([^.]+)(?:\.([^.]+))?(?:\.svc)?$/.exec(target) ?? []
  return service && ctx.object(`services/${namespace}/${service}`) ? [remark(shortName, object, { target })] : []
}

/** Without zones of its own, the plugin answers for the whole server block. */
export const hostsWithoutFallthrough: ObjectRule = (object) => {
  const rootBlock = /^\.(:53)? *\{[^]*?^\}/m.exec(textAt(object, "data", "Corefile"))?.[0] ?? ""
  const plugin = /^\s*hosts *\{[^}]*/m.exec(rootBlock)?.[0]
  return plugin && !plugin.includes("fallthrough") ? [remark(noFallthrough, object)] : []
}

// Facts about a Service's traffic that often explain failed requests, but need not be faults.
import type { Ingress } from "../../../../kubernetes/addons/ingress-nginx/ingress.ts"
import { seconds } from "../../../../core/base/time.ts"
import type { Reason } from "../../../why/contract.ts"
import { clockAt, reason, type DiagnosisContext, type Subject } from "../../rule.ts"
import { isServing, podsIn, selectedBy, serviceKey, workloadNameOf, type Service } from "../../facts/pods.ts"

const slowLookup = seconds(1)

export function serviceNotes(service: Service, ctx: DiagnosisContext): readonly Reason[] {
  const { metadata, spec = {} } = service
  const key = serviceKey(service)
  const endpoints = selectedBy(ctx, service).filter(isServing)
  const workloads = [...new Set(endpoints.filter((pod) => pod.metadata.ownerReferences?.length).map(workloadNameOf))]
  const nodes = [...new Set(endpoints.map((pod) => pod.spec.nodeName))].join(", ")
  const local = (["internalTrafficPolicy", "externalTrafficPolicy"] as const).filter((field) => spec[field] === "Local")
  return [
    ...(workloads.length > 1
      ? [reason("note/several-workloads", { name: metadata.name, workloads: workloads.join(", ") }, key)]
      : []),
    ...local.map((field) => reason("note/local-policy", { name: metadata.name, field, nodes }, key)),
    ...droppedConnections(service, ctx),
    ...failedRequests(service, ctx),
  ]
}

function droppedConnections(service: Service, ctx: DiagnosisContext): readonly Reason[] {
  const addresses = new Set(selectedBy(ctx, service).map(({ status }) => status.podIP))
  return (ctx.runtime?.recentDrops ?? [])
    .filter(({ to }) => addresses.has(to.address))
    .map(({ at, source, to, by }) => {
      const from = podsIn(ctx).find(({ status }) => status.podIP === source)?.metadata
      const about = {
        from: from ? `${from.namespace}/${from.name}` : source,
        service: service.metadata.name,
        port: to.port,
        direction: by.direction,
        policies: by.policies.join(", "),
      }
      return reason("note/dropped", about, `networkpolicies/${by.pod.split("/")[0]}/${by.policies[0]}`, { since: at })
    })
}

function failedRequests(service: Service, ctx: DiagnosisContext): readonly Reason[] {
  const { name, namespace } = service.metadata
  const pods = selectedBy(ctx, service)
  const stopsAtOnce = pods.every(({ spec }) => spec.containers.every(({ lifecycle }) => !lifecycle?.preStop))
  return (ctx.runtime?.failedRequests ?? [])
    .filter(
      ({ destination }) =>
        destination === service.spec?.clusterIP || destination.startsWith(`${name}.${namespace}.svc.`),
    )
    .map(({ at, outcome, endpoint, name: lookup }) => {
      const about = { name, time: clockAt(ctx, at), outcome, endpoint }
      const note = (context: string): Reason =>
        reason("note/request-failed", { ...about, context }, serviceKey(service))
      if (outcome === "dns" || lookup?.silent || (outcome === "timeout" && (lookup?.micros ?? 0) >= slowLookup))
        return note("dns")
      const isGone =
        endpoint !== "" && !pods.some((pod) => isServing(pod) && endpoint.startsWith(`${pod.status.podIP}:`))
      return note(isGone && stopsAtOnce && ["refused", "reset"].includes(outcome) ? "gone" : "")
    })
}

/** The hosts and paths that an Ingress matches. Only its author knows whether those are the intended ones. */
export function ingressRules({ object, key, name }: Subject): readonly Reason[] {
  const { rules = [], defaultBackend } = (object as Ingress).spec ?? {}
  const urls = rules.flatMap(({ host = "*", http }) =>
    (http?.paths ?? []).map(({ path = "/", pathType }) => `${host}${path} (${pathType})`),
  )
  return defaultBackend || urls.length === 0
    ? []
    : [reason("note/ingress-rules", { name, rules: urls.join(", ") }, key)]
}

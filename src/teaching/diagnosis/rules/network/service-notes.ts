// Facts about a Service's traffic that often explain failed requests, but need not be faults.
import { seconds } from "../../../../core/base/time.ts"
import type { Ingress } from "../../../../kubernetes/addons/ingress-nginx/ingress.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { isServing, podsIn, selectedBy, serviceKey, workloadNameOf, type Service } from "../../facts/pods.ts"
import { clockAt, type DiagnosisContext, type Subject } from "../../rule.ts"

const severalWorkloads = defineCause("note/several-workloads", {
  text: "The selector of Service {{name}} matches the Pods of several workloads: {{workloads}}.",
})
export const localPolicy = defineCause("note/local-policy", {
  text: "Service {{name}} has the {{field}} Local, so only nodes with an endpoint serve that traffic: {{nodes}}.",
  isTelling: true,
})
const droppedConnection = defineCause("note/dropped", {
  text: "A NetworkPolicy dropped a connection from {{from}} to port {{port}} of a Pod of {{service}}: no {{direction}} rule of {{policies}} allows it.",
})
const failedRequest = defineCause("note/request-failed", {
  text: {
    default: "A user's request to {{name}} failed at {{time}} ({{outcome}}).",
    dns: "A user's request to {{name}} failed at {{time}}, after a DNS lookup that failed or was slow.",
    gone: "A user's request to {{name}} failed at {{time}} ({{outcome}}) at {{endpoint}}, which is no longer a ready Pod. Without a preStop delay and a graceful shutdown, a terminating Pod drops requests.",
  },
})
export const listedRules = defineCause("note/ingress-rules", {
  text: "{{name}} matches only these hosts and paths: {{rules}}.",
})

const slowLookup = seconds(1)

export function serviceNotes(service: Service, ctx: DiagnosisContext): readonly Reason[] {
  const { metadata, spec = {} } = service
  const key = serviceKey(service)
  const endpoints = selectedBy(ctx, service).filter(isServing)
  const workloads = [...new Set(endpoints.filter((pod) => pod.metadata.ownerReferences?.length).map(workloadNameOf))]
  const nodes = [...new Set(endpoints.map((pod) => pod.spec.nodeName))].join(", ")
  const local = (["internalTrafficPolicy", "externalTrafficPolicy"] as const).filter((field) => spec[field] === "Local")
  return [
    ...(workloads.length > 1 ? [severalWorkloads({ name: metadata.name, workloads: workloads.join(", ") }, key)] : []),
    ...local.map((field) => localPolicy({ name: metadata.name, field, nodes }, key)),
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
      return droppedConnection(about, `networkpolicies/${by.pod.split("/")[0]}/${by.policies[0]}`, { since: at })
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
      const note = (context: string): Reason => failedRequest({ ...about, context }, serviceKey(service))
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
  return defaultBackend || urls.length === 0 ? [] : [listedRules({ name, rules: urls.join(", ") }, key)]
}

// What "Why?" can add to the finding of a failed check.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Policy } from "../../../core/api/rbac/policy.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { gatewayGroup } from "../../../kubernetes/addons/gateway/types.ts"
import { actionsOn, userNamed } from "../../../world/scenarios/conditions/access.ts"
import type { Lead } from "../../../world/scenarios/findings/contract.ts"
import type { Reason } from "../contract.ts"
import { contextOf } from "./blockers.ts"
import { diagnose } from "./diagnose.ts"
import { keyOf, reason, type DiagnosisContext } from "./diagnosis.ts"
import { whyForbidden } from "./forbidden.ts"
import { controlPlaneOutages } from "./node-health.ts"
import { podKey, podsIn, serviceAt, serviceKey, type Service } from "./pods.ts"
import type { ClusterSnapshot } from "./snapshot.ts"
import { pathProblems, resolverProblems } from "./upstreams.ts"

type Request = Extract<Lead, { readonly type: "request" }>

const leadsMax = 4
const causesMax = 3

/** The root causes behind the leads, one of each kind. */
export function causesBehind(leads: readonly Lead[], snapshot: ClusterSnapshot): readonly Reason[] {
  const ctx = contextOf(snapshot)
  const distinct = [...new Map(leads.map((lead) => [JSON.stringify(lead), lead])).values()].slice(0, leadsMax)
  const causes = distinct.flatMap((lead) => follow(lead, ctx))
  return causes.filter((cause, i) => causes.findIndex(({ say }) => say === cause.say) === i).slice(0, causesMax)
}

function follow(lead: Lead, ctx: DiagnosisContext): readonly Reason[] {
  switch (lead.type) {
    case "object":
      return objectCauses(lead.key, ctx)
    case "control-plane":
      return controlPlaneOutages(ctx)
    case "request":
      return requestCauses(lead, ctx)
    case "access": {
      const roles = ["clusterroles", "roles"].flatMap((plural) => ctx.list(plural) as Policy["roles"])
      const bindings = ["clusterrolebindings", "rolebindings"].flatMap(
        (plural) => ctx.list(plural) as Policy["bindings"],
      )
      // The first reason only repeats that the permission is missing.
      return actionsOn(lead.target, lead.verb).flatMap((action) =>
        whyForbidden({ roles, bindings }, userNamed(lead.user), { ...action, namespace: lead.namespace }).slice(1),
      )
    }
  }
}

/** The notes that point at a mistake. The others are often true of a healthy application too. */
const tellingNotes: ReadonlySet<string> = new Set([
  "not/paused",
  "note/local-policy",
  "note/loopback",
  "note/mixed-images",
  "note/newline",
  "note/no-token",
  "note/outdated",
  "note/shadowed",
])

function objectCauses(key: string, ctx: DiagnosisContext): readonly Reason[] {
  const { causes, blockers, notes } = diagnose(key, ctx)
  const roots = causes.length > 0 ? causes : blockers
  const hasCrashed = roots.some(({ say }) => say === "not/ended" || say === "not/init")
  return [
    ...roots,
    ...notes.filter(
      ({ say }) =>
        tellingNotes.has(say) ||
        (hasCrashed && say === "note/log") ||
        (roots.length === 0 && say === "note/ingress-rules"),
    ),
  ]
}

const httpRoutes = `httproutes.${gatewayGroup}`
const apiServerPort = 6443
const nodePortMin = 30_000

function requestCauses(request: Request, ctx: DiagnosisContext): readonly Reason[] {
  const { host, port } = request
  const client = request.from === "" ? undefined : (ctx.object(request.from) as Pod | undefined)
  const isNode = ctx
    .list("nodes")
    .some((node) => listAt(node, "status", "addresses").some(({ address }) => address === host))
  if (isNode && port === apiServerPort)
    return [...controlPlaneOutages(ctx), ...objectCauses(`pods/kube-system/kube-apiserver-${host}`, ctx)]
  if (isNode) return port >= nodePortMin ? nodePortCauses(port, ctx) : port === 80 ? routingCauses(request, ctx) : []
  const service = serviceBehind(request, ctx)
  if (!service) {
    const server = host === "localhost" ? client : podsIn(ctx).find(({ status }) => status.podIP === host)
    return server ? objectCauses(podKey(server), ctx) : []
  }
  const { metadata, spec = {} } = service
  const ports = (spec.ports ?? []).map((each) => each.port)
  if (spec.type !== "ExternalName" && spec.clusterIP !== "None" && !ports.includes(port))
    return [reason("not/service-port", { name: metadata.name, port, ports: ports.join(", ") }, serviceKey(service))]
  const isRouter =
    metadata.namespace === "ingress-nginx" ||
    ctx
      .list(`gateways.${gatewayGroup}`)
      .some((gateway) => listAt(gateway, "status", "addresses").some(({ value }) => value === host))
  return [
    ...objectCauses(serviceKey(service), ctx),
    ...(client && /[a-z]/.test(host) ? resolverProblems(client, ctx) : []),
    ...(client ? pathProblems(client, service, port, ctx) : []),
    ...(isRouter ? routingCauses(request, ctx) : []),
  ]
}

const servicesIn = (ctx: DiagnosisContext): readonly Service[] => ctx.list("services") as readonly Service[]

function serviceBehind({ host, namespace: own }: Request, ctx: DiagnosisContext): Service | undefined {
  const [name, namespace = own] = host.split(".")
  const hasAddress = ({ spec, status }: Service): boolean =>
    spec?.clusterIP === host || (status?.loadBalancer?.ingress ?? []).some(({ ip }) => ip === host)
  return serviceAt(ctx, `services/${namespace}/${name}`) ?? servicesIn(ctx).find(hasAddress)
}

function nodePortCauses(port: number, ctx: DiagnosisContext): readonly Reason[] {
  const used = servicesIn(ctx).flatMap((service) =>
    (service.spec?.ports ?? []).flatMap(({ nodePort }) => (nodePort ? [{ service, nodePort }] : [])),
  )
  const owner = used.find(({ nodePort }) => nodePort === port)
  if (owner) return objectCauses(serviceKey(owner.service), ctx)
  const others = used.map(({ service, nodePort }) => `${nodePort} (${service.metadata.name})`).join(", ")
  return [reason("not/no-node-port", { port, others, context: others && "others" }, "")]
}

/** What is wrong with the Ingresses and HTTPRoutes that serve the requested host. */
function routingCauses({ hostHeader }: Request, ctx: DiagnosisContext): readonly Reason[] {
  const routes = [
    ...ctx.list("ingresses").map((route) => ({ route, key: keyOf(route) })),
    ...ctx.list(httpRoutes).map((route) => ({
      route,
      key: `${httpRoutes}/${textAt(route, "metadata", "namespace")}/${textAt(route, "metadata", "name")}`,
    })),
  ]
  return routes
    .filter(({ route }) => routes.length === 1 || JSON.stringify(route["spec"]).includes(`"${hostHeader}"`))
    .flatMap(({ key }) => objectCauses(key, ctx))
}

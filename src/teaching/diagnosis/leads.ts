// What "Why?" can add to the finding of a failed check.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import type { Policy } from "../../core/api/rbac/policy.ts"
import { fromMap, matches } from "../../core/api/selectors.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { gatewayGroup } from "../../kubernetes/addons/gateway/types.ts"
import { actionsOn, userNamed } from "../../world/scenarios/conditions/access.ts"
import type { Lead } from "../../world/scenarios/findings/contract.ts"
import { contextOf } from "./blockers.ts"
import { isCause, type Reason } from "./cause.ts"
import { diagnose } from "./diagnose.ts"
import { isServing, podKey, podsIn, serviceAt, serviceKey, type Service } from "./facts/pods.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"
import { causesOf } from "./root-causes.ts"
import { keyOf, type DiagnosisContext } from "./rule.ts"
import { whyForbidden } from "./rules/access/forbidden.ts"
import { pathProblems } from "./rules/network/connections.ts"
import { resolverProblems } from "./rules/network/dns.ts"
import { noSuchNodePort, noSuchPodPort, noSuchServicePort } from "./rules/network/requested-port.ts"
import { listedRules } from "./rules/network/service-notes.ts"
import { controlPlaneOutages } from "./rules/node/node-health.ts"
import { brokenTunnels, missingRoutes } from "./rules/node/node-network.ts"
import { starting } from "./rules/pod/bound-pod.ts"
import { nodeSelectorMismatch } from "./rules/pod/filters.ts"
import { logLine } from "./rules/pod/logs.ts"

type Request = Extract<Lead, { readonly type: "request" }>

const leadsMax = 4
const causesMax = 3

/** The root causes behind the leads, one of each kind. */
export function causesBehind(leads: readonly Lead[], snapshot: ClusterSnapshot): readonly Reason[] {
  const ctx = contextOf(snapshot)
  const distinct = [...new Map(leads.map((lead) => [JSON.stringify(lead), lead])).values()].slice(0, leadsMax)
  const all = distinct.flatMap((lead) => follow(lead, ctx))
  const causes = all.filter((cause) => !isIntendedPlacement(cause, all, ctx))
  return causes.filter((cause, i) => causes.findIndex(({ say }) => say === cause.say) === i).slice(0, causesMax)
}

/** That a node selector rules out one node is its purpose, as long as it admits another that has a problem of its own. */
function isIntendedPlacement(cause: Reason, all: readonly Reason[], ctx: DiagnosisContext): boolean {
  const isNamedByPod = (key: string): boolean => {
    const labels = (ctx.object(key) as ApiObject | undefined)?.metadata.labels
    return podsIn(ctx).some(
      ({ spec }) => !spec.nodeName && spec.nodeSelector && matches(fromMap(spec.nodeSelector), labels),
    )
  }
  return (
    isCause(cause, nodeSelectorMismatch) &&
    all.some(
      (other) => other.subject !== cause.subject && other.subject.startsWith("nodes/") && isNamedByPod(other.subject),
    )
  )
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

/**
 * What the object's Pods call can be broken for other reasons, such as a later task. So that counts only if it explains
 * a failing program, or a failed request (`isServer`) for which the object itself shows no reason.
 */
function objectCauses(key: string, ctx: DiagnosisContext, isServer = false): readonly Reason[] {
  const { blockers, notes } = diagnose(key, ctx)
  const rootsOf = (reasons: readonly Reason[]): readonly Reason[] => {
    const causes = causesOf(reasons, notes)
    return (causes.length > 0 ? causes : reasons).filter((each) => !isCause(each, starting))
  }
  const own = rootsOf([
    ...ctx.blockersOf(key),
    ...blockers.filter(({ subject }) => subject.startsWith("horizontalpodautoscalers/")),
  ])
  const isFailing = own.some(({ program }) => program === "fails")
  const log = isFailing ? notes.filter((note) => isCause(note, logLine)) : []
  const looksFurther = isFailing ? log.length === 0 : isServer && own.length === 0
  // What the program has logged says more than its exit code.
  const roots = [...log, ...own, ...(looksFurther ? rootsOf(blockers) : [])]
  return [...roots, ...notes.filter((note) => note.isTelling ?? (roots.length === 0 && isCause(note, listedRules)))]
}

const serverCauses = (key: string, ctx: DiagnosisContext): readonly Reason[] => objectCauses(key, ctx, true)

/** Why a request that is sent straight to a Pod fails. */
function podCauses(server: Pod, port: number, client: Pod | undefined, ctx: DiagnosisContext): readonly Reason[] {
  const ports = isServing(server) ? ctx.runtime?.listeningPorts(server, "TCP") : undefined
  if (ports && !ports.includes(port) && !ctx.runtime?.loopbackPorts(server).includes(port)) {
    const about = {
      name: server.metadata.name,
      port,
      ports: ports.join(", "),
      context: ports.length > 0 ? "others" : "",
    }
    return [noSuchPodPort(about, podKey(server))]
  }
  const node = client?.spec.nodeName
  const path = node === undefined ? [] : [...missingRoutes(node, [server], ctx), ...brokenTunnels(node, [server], ctx)]
  return [...path, ...serverCauses(podKey(server), ctx)]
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
    return server ? podCauses(server, port, client, ctx) : []
  }
  const { metadata, spec = {} } = service
  const ports = (spec.ports ?? []).map((each) => each.port)
  if (spec.type !== "ExternalName" && spec.clusterIP !== "None" && !ports.includes(port))
    return [noSuchServicePort({ name: metadata.name, port, ports: ports.join(", ") }, serviceKey(service))]
  const isRouter =
    metadata.namespace === "ingress-nginx" ||
    ctx
      .list(`gateways.${gatewayGroup}`)
      .some((gateway) => listAt(gateway, "status", "addresses").some(({ value }) => value === host))
  return [
    ...serverCauses(serviceKey(service), ctx),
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
  if (owner) return serverCauses(serviceKey(owner.service), ctx)
  const others = used.map(({ service, nodePort }) => `${nodePort} (${service.metadata.name})`).join(", ")
  return [noSuchNodePort({ port, others, context: others && "others" }, "")]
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
    .flatMap(({ key }) => serverCauses(key, ctx))
}

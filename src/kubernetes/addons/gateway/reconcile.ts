// A pure function from the controller's caches to status updates, data planes and proxy configurations.
import { keyOf, type ApiObject } from "../../../core/api/meta.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import type { RequestOptions } from "../../client/api-client.ts"
import type { ProxyConfig, ProxyListener, ProxyRoute } from "../../../machine/containers/programs/gateway/config.ts"
import { ensureDataPlane, removeDataPlane, serviceTypeAnnotation, serviceTypeOf, serviceTypes } from "./data-plane.ts"
import { checkListener } from "./listeners.ts"
import { isProblem } from "./references.ts"
import { attach, takesHttpRoutes, translateRules } from "./routes.ts"
import {
  condition,
  controllerName,
  gatewayGroup,
  isGatewayRef,
  named,
  targetKey,
  type Condition,
  type Gateway,
  type GatewayClass,
  type HttpRoute,
  type Listener,
  type ParentStatus,
  type Problem,
  type Snapshot,
} from "./types.ts"

export interface Plan {
  readonly writes: RequestOptions[]
  /** By the Gateway's "namespace/name". */
  readonly configs: Map<string, ProxyConfig>
}

interface Pass extends Plan {
  readonly snapshot: Snapshot
  readonly now: string
  readonly routesOf: Map<Listener, ProxyRoute[]>
}

const api = `/apis/${gatewayGroup}/v1`
const defaultClass = "orrery"

/** `now` is the time for conditions that change. */
export function reconcile(snapshot: Snapshot, now: string): Plan {
  const pass: Pass = { snapshot, now, writes: [], configs: new Map(), routesOf: new Map() }
  const classes = reconcileClasses(pass)
  const gateways = snapshot.gateways.filter(
    ({ metadata, spec }) => named(classes, spec.gatewayClassName) && !metadata.deletionTimestamp,
  )
  const created = ({ metadata }: HttpRoute): string => metadata.creationTimestamp ?? ""
  const oldestFirst = snapshot.httproutes.toSorted(
    (a, b) => Number(created(a) > created(b)) - Number(created(a) < created(b)),
  )
  for (const route of oldestFirst) reconcileRoute(pass, route, gateways)
  for (const gateway of snapshot.gateways)
    if (gateways.includes(gateway)) reconcileGateway(pass, gateway)
    else if (!gateway.metadata.deletionTimestamp) pass.writes.push(...removeDataPlane(gateway, snapshot))
  return pass
}

/** Returns the accepted classes. The controller creates its default class, which a manifest cannot do together with the CRD. */
function reconcileClasses(pass: Pass): readonly GatewayClass[] {
  const { gatewayclasses } = pass.snapshot
  if (!named(gatewayclasses, defaultClass)) {
    const type = { apiVersion: `${gatewayGroup}/v1`, kind: "GatewayClass" }
    const body = { ...type, metadata: { name: defaultClass }, spec: { controllerName } }
    pass.writes.push({ method: "POST", path: `${api}/gatewayclasses`, body })
  }
  const own = gatewayclasses.filter(({ spec }) => spec.controllerName === controllerName)
  for (const each of own) {
    const accepted = condition("Accepted", each.spec.parametersRef && noParameters, "The class is valid")
    setStatus(pass, "gatewayclasses", each, { conditions: dated(pass, each, [accepted], each.status?.conditions) })
  }
  return own.filter(({ spec }) => !spec.parametersRef)
}

const noParameters: Problem = { reason: "InvalidParameters", message: "parametersRef is not simulated" }

/** A parent that is missing or belongs to another controller gets no entry in the status. */
function reconcileRoute(pass: Pass, route: HttpRoute, gateways: readonly Gateway[]): void {
  const { rules, problems } = translateRules(route, pass.snapshot)
  const before = route.status?.parents ?? []
  const name = keyOf(route)
  const own = (route.spec.parentRefs ?? []).filter(isGatewayRef).flatMap((parentRef): readonly ParentStatus[] => {
    const gateway = named(gateways, targetKey(route, parentRef))
    if (!gateway) return []
    const attached = attach(route, parentRef, gateway, pass.snapshot)
    for (const { listener, hostnames } of isProblem(attached) ? [] : attached) {
      const others = (pass.routesOf.get(listener) ?? []).filter((other) => other.name !== name)
      pass.routesOf.set(listener, [...others, { name, hostnames, rules }])
    }
    const conditions = [
      condition("Accepted", isProblem(attached) ? attached : undefined, "The route is attached to the Gateway"),
      condition("ResolvedRefs", problems[0], "All references are resolved"),
    ]
    const earlier = before.find((each) => each.controllerName === controllerName && equal(each.parentRef, parentRef))
    return [{ parentRef, controllerName, conditions: dated(pass, route, conditions, earlier?.conditions) }]
  })
  const foreign = before.filter((each) => each.controllerName !== controllerName)
  if (own.length > 0 || foreign.length < before.length)
    setStatus(pass, "httproutes", route, { parents: [...foreign, ...own] })
}

function reconcileGateway(pass: Pass, gateway: Gateway): void {
  const { snapshot } = pass
  const checked = gateway.spec.listeners.map((listener) => checkListener(listener, gateway, snapshot))
  const served = checked
    .filter(({ valid }) => valid)
    .map(({ listener, certificates }): ProxyListener => ({
      port: listener.port,
      hostname: listener.hostname ?? "",
      routes: pass.routesOf.get(listener) ?? [],
      ...(listener.protocol === "HTTPS" ? { certificates } : {}),
    }))
  const invalid = checked.filter(({ valid }) => !valid).map(({ listener }) => listener.name)
  const notValid = { reason: "ListenersNotValid", message: `Invalid listeners: ${invalid.join(", ")}` }
  const rejection = rejectionOf(gateway) ?? (served.length === 0 ? notValid : undefined)
  const { writes, addresses, problem } = rejection
    ? { writes: removeDataPlane(gateway, snapshot), addresses: [], problem: { ...rejection, reason: "Invalid" } }
    : ensureDataPlane(gateway, [...new Set(served.map(({ port }) => port))], snapshot)
  pass.writes.push(...writes)
  pass.configs.set(keyOf(gateway), { listeners: rejection ? [] : served })

  const accepted = condition("Accepted", rejection, "The Gateway is valid")
  const conditions = [
    !rejection && invalid.length > 0 ? { ...accepted, ...notValid } : accepted,
    condition("Programmed", problem, "The proxy is running and has an address"),
  ]
  setStatus(pass, "gateways", gateway, {
    ...(addresses.length > 0 && { addresses: addresses.map((value) => ({ type: "IPAddress", value })) }),
    conditions: dated(pass, gateway, conditions, gateway.status?.conditions),
    listeners: checked.map(({ listener, conditions: own }) => ({
      name: listener.name,
      attachedRoutes: pass.routesOf.get(listener)?.length ?? 0,
      supportedKinds: takesHttpRoutes(listener) ? [{ group: gatewayGroup, kind: "HTTPRoute" }] : [],
      conditions: dated(
        pass,
        gateway,
        own,
        gateway.status?.listeners?.find(({ name }) => name === listener.name)?.conditions,
      ),
    })),
  })
}

function rejectionOf(gateway: Gateway): Problem | undefined {
  if (gateway.spec.infrastructure?.parametersRef) return noParameters
  if (gateway.spec.addresses?.length)
    return { reason: "UnsupportedAddress", message: "Requesting an address with spec.addresses is not simulated" }
  const field = (["tls", "allowedListeners"] as const).find((name) => gateway.spec[name])
  if (field) return { reason: "Invalid", message: `spec.${field} is not simulated` }
  return serviceTypes.includes(serviceTypeOf(gateway))
    ? undefined
    : { reason: "Invalid", message: `${serviceTypeAnnotation} must be one of ${serviceTypes.join(", ")}` }
}

/** A condition keeps its time until its status changes. */
const dated = (
  { now }: Pass,
  { metadata }: ApiObject,
  conditions: readonly Condition[],
  before: readonly Condition[] = [],
): readonly Condition[] =>
  conditions.map((each) => ({
    ...each,
    observedGeneration: metadata.generation ?? 0,
    lastTransitionTime:
      before.find(({ type, status }) => type === each.type && status === each.status)?.lastTransitionTime ?? now,
  }))

const equal = (a: object | undefined, b: object): boolean => equalJson(a as Json | undefined, b as Json)

function setStatus(pass: Pass, plural: string, object: ApiObject & { readonly status?: object }, status: object): void {
  if (equal(object.status, status)) return
  const { namespace, name } = object.metadata
  const path = `${api}${namespace ? `/namespaces/${namespace}` : ""}/${plural}/${name}/status`
  pass.writes.push({ method: "PUT", path, body: { ...object, status } as unknown as Json })
}

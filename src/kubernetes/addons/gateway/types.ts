// The Gateway API's objects, as far as the controller reads them.
import type { ApiObject } from "../../../core/api/meta.ts"
import type { Labels, SelectorObject } from "../../../core/api/selectors.ts"
import type { Filter, Match } from "../../../machine/containers/programs/gateway/config.ts"
import type { EndpointSlice, Service } from "../kube-proxy/services.ts"

export const gatewayGroup = "gateway.networking.k8s.io"
export const controllerName = "orrery.dev/gateway-controller"
/** Where the add-on runs its controller. */
export const controllerPlace = { namespace: "gateway-system", name: "gateway-controller" } as const

export type Condition = {
  readonly type: string
  readonly status: "True" | "False" | "Unknown"
  readonly reason: string
  readonly message: string
  readonly lastTransitionTime?: string
}

export type Reference = {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name: string
  readonly port?: number
  readonly sectionName?: string
}

export interface GatewayClass extends ApiObject {
  readonly spec: { readonly controllerName: string; readonly parametersRef?: Reference }
  readonly status?: { readonly conditions?: readonly Condition[] }
}

export type Listener = {
  readonly name: string
  readonly protocol: string
  readonly port: number
  readonly hostname?: string
  readonly tls?: { readonly certificateRefs?: readonly Reference[] }
  readonly allowedRoutes?: {
    readonly namespaces?: { readonly from?: "Same" | "All" | "Selector"; readonly selector?: SelectorObject }
    readonly kinds?: readonly { readonly group?: string; readonly kind: string }[]
  }
}

export type Gateway = ApiObject & {
  readonly spec: {
    readonly gatewayClassName: string
    readonly listeners: readonly Listener[]
    readonly addresses?: readonly unknown[]
    readonly tls?: unknown
    readonly allowedListeners?: unknown
    readonly infrastructure?: {
      readonly labels?: Labels
      readonly annotations?: Labels
      readonly parametersRef?: Reference
    }
  }
  readonly status?: {
    readonly addresses?: readonly { readonly value: string }[]
    readonly conditions?: readonly Condition[]
    readonly listeners?: readonly { readonly name: string; readonly conditions: readonly Condition[] }[]
  }
}

export type RouteFilter = Filter & {
  readonly requestMirror?: {
    readonly backendRef: Reference
    readonly percent?: number
    readonly fraction?: { readonly numerator: number; readonly denominator?: number }
  }
}

export type BackendRef = Reference & {
  readonly weight?: number
  readonly filters?: readonly RouteFilter[]
}

export type RouteRule = {
  readonly matches?: readonly Match[]
  readonly filters?: readonly RouteFilter[]
  readonly backendRefs?: readonly BackendRef[]
  readonly timeouts?: { readonly request?: string; readonly backendRequest?: string }
}

export type ParentStatus = {
  readonly parentRef: Reference
  readonly controllerName: string
  readonly conditions: readonly Condition[]
}

export type HttpRoute = ApiObject & {
  readonly spec: {
    readonly parentRefs?: readonly Reference[]
    readonly hostnames?: readonly string[]
    readonly rules?: readonly RouteRule[]
  }
  readonly status?: { readonly parents?: readonly ParentStatus[] }
}

export interface ReferenceGrant extends ApiObject {
  readonly spec?: {
    readonly from: readonly { readonly group: string; readonly kind: string; readonly namespace: string }[]
    readonly to: readonly { readonly group: string; readonly kind: string; readonly name?: string }[]
  }
}

/** The controller's caches, each in key order. */
export interface Snapshot {
  readonly gatewayclasses: readonly GatewayClass[]
  readonly gateways: readonly Gateway[]
  readonly httproutes: readonly HttpRoute[]
  readonly referencegrants: readonly ReferenceGrant[]
  readonly services: readonly Service[]
  readonly endpointslices: readonly EndpointSlice[]
  readonly secrets: readonly ApiObject[]
  readonly namespaces: readonly ApiObject[]
  readonly deployments: readonly ApiObject[]
}

export const named = <T extends ApiObject>(objects: readonly T[], key: string): T | undefined =>
  objects.find(({ metadata: { namespace, name } }) => (namespace ? `${namespace}/${name}` : name) === key)

/** The "namespace/name" of a reference's target. */
export const targetKey = ({ metadata }: ApiObject, { namespace, name }: Reference): string =>
  `${namespace ?? metadata.namespace}/${name}`

export const isGatewayRef = ({ group = gatewayGroup, kind = "Gateway" }: Reference): boolean =>
  group === gatewayGroup && kind === "Gateway"

/** The reason and message of a condition that reports a problem. */
export interface Problem {
  readonly reason: string
  readonly message: string
}

/** A condition that is True, with its type as the reason, unless there is a problem. */
export const condition = (type: string, problem: Problem | undefined, message: string): Condition =>
  problem ? { type, status: "False", ...problem } : { type, status: "True", reason: type, message }

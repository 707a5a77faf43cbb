// Finds the Pods behind an object.
import type { IService } from "kubernetes-models/v1"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Served } from "../../../core/api/meta.ts"
import { allClaimsOf } from "../../../core/api/rules/volume-matching.ts"
import { fromMap, matches } from "../../../core/api/selectors.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { gatewayGroup, type HttpRoute } from "../../../kubernetes/addons/gateway/types.ts"
import { backendPortOf } from "../../../kubernetes/addons/ingress-nginx/backend-port.ts"
import type { Ingress } from "../../../kubernetes/addons/ingress-nginx/ingress.ts"
import { controlledBy, type Subject } from "../rule.ts"
import type { ClusterSnapshot } from "./snapshot.ts"
import { derivedInContext } from "../../../core/base/memo.ts"

export type Service = Served<IService>
export type ServicePort = NonNullable<NonNullable<IService["spec"]>["ports"]>[number]
type Backend = NonNullable<NonNullable<NonNullable<Ingress["spec"]>["defaultBackend"]>["service"]>

export const dnsService = "services/kube-system/kube-dns"

export const podKey = ({ metadata }: Pod): string => `pods/${metadata.namespace}/${metadata.name}`
export const serviceKey = ({ metadata }: Service): string => `services/${metadata.namespace}/${metadata.name}`
export const serviceAt = (ctx: ClusterSnapshot, key: string): Service | undefined =>
  ctx.object(key) as Service | undefined
export const podsIn = (ctx: ClusterSnapshot, namespace?: string): readonly Pod[] =>
  ctx.list("pods", namespace) as readonly Pod[]

export const isLive = ({ metadata, status }: Pod): boolean =>
  !metadata.deletionTimestamp && status.phase !== "Succeeded" && status.phase !== "Failed"
export const isServing = (pod: Pod): boolean => isLive(pod) && isReady(pod)

const selectedAmong = derivedInContext((pods: readonly Pod[], { spec }: Service): readonly Pod[] => {
  const selector = fromMap(spec?.selector ?? {})
  return selector.length === 0 ? [] : pods.filter((pod) => matches(selector, pod.metadata.labels))
})

export const selectedBy = (ctx: ClusterSnapshot, service: Service): readonly Pod[] =>
  selectedAmong(podsIn(ctx, service.metadata.namespace))(service)

/** The number that a Service's `targetPort` has on a Pod; undefined if no container has a port of that name. */
export function targetPortOn({ spec }: Pod, { port, targetPort = port }: ServicePort): number | undefined {
  if (typeof targetPort === "number") return targetPort
  const ports = [...spec.containers, ...(spec.initContainers ?? [])].flatMap((container) => container.ports ?? [])
  return ports.find(({ name }) => name === targetPort)?.containerPort
}

export const backendsOf = ({ spec }: Ingress): readonly Backend[] =>
  [
    spec?.defaultBackend,
    ...(spec?.rules ?? []).flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend),
  ].flatMap((backend) => backend?.service ?? [])

/** The port that a backend asks for, if its Service lacks it. */
export function missingPort({ port }: Backend, service: Service): string | number | undefined {
  const requested = port?.number ?? port?.name ?? ""
  const isOffered = backendPortOf(service, requested) !== undefined
  return isOffered || service.spec?.type === "ExternalName" ? undefined : requested
}

/** The subject if it is a Service, and the existing backends if it is an Ingress or HTTPRoute. */
export function servicesOf({ kind, key, object, namespace }: Subject, ctx: ClusterSnapshot): readonly Service[] {
  const keys = (): readonly string[] => {
    if (kind.defined && kind.group !== gatewayGroup) return []
    if (kind.kind === "Service") return [key]
    if (kind.kind === "Ingress") return backendsOf(object as Ingress).map(({ name }) => `services/${namespace}/${name}`)
    const rules = kind.kind === "HTTPRoute" ? (object as HttpRoute).spec?.rules : undefined
    return (rules ?? [])
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .map((backend) => `services/${backend.namespace ?? namespace}/${backend.name}`)
  }
  return [...new Set(keys())].flatMap((each) => serviceAt(ctx, each) ?? [])
}

/** The kinds that own Pods through another kind. */
const intermediates: Readonly<Record<string, string>> = { Deployment: "replicasets", CronJob: "jobs" }

/** The subject if it is a Pod, the Pods that it owns, or those to which it sends requests. */
export function podsBehind(subject: Subject, ctx: ClusterSnapshot): readonly Pod[] {
  const { kind, object, namespace } = subject
  if (kind.defined && kind.group !== gatewayGroup) return []
  if (kind.kind === "Pod") return [object as Pod]
  if (!kind.namespaced) return []
  const plural = intermediates[kind.kind]
  const owners = plural ? controlledBy(ctx, plural, subject) : [object]
  const owned = owners.flatMap((owner) => controlledBy(ctx, "pods", { object: owner, namespace }))
  return [...(owned as Pod[]), ...servicesOf(subject, ctx).flatMap((each) => selectedBy(ctx, each))]
}

export const revisionOf = (set: JsonObject): number =>
  Number(textAt(set, "metadata", "annotations", "deployment.kubernetes.io/revision"))

/**
 * Leaves out the Pods that do not serve, if a later revision of their Deployment has a Pod in the list too. A rollout
 * keeps such a Pod until its successor is ready, but its fault is that of a template that has been replaced.
 */
export function withoutSuperseded(pods: readonly Pod[], ctx: ClusterSnapshot): readonly Pod[] {
  if (pods.every(isServing)) return pods
  const controllerOf = (object: ApiObject | undefined): string | undefined =>
    object?.metadata.ownerReferences?.find(({ controller }) => controller)?.name
  const latest = new Map<string, number>()
  const placed = pods.map((pod) => {
    const set = ctx.object(`replicasets/${pod.metadata.namespace}/${controllerOf(pod)}`) as ApiObject | undefined
    const deployment = controllerOf(set)
    if (!set || deployment === undefined) return { pod, deployment: "", revision: 0 }
    const revision = revisionOf(set)
    latest.set(deployment, Math.max(revision, latest.get(deployment) ?? 0))
    return { pod, deployment, revision }
  })
  return placed
    .filter(({ pod, deployment, revision }) => isServing(pod) || revision >= (latest.get(deployment) ?? 0))
    .map(({ pod }) => pod)
}

/** The workloads whose Pod template a Service selects. */
export function workloadsBehind(ctx: ClusterSnapshot, { metadata, spec }: Service): readonly JsonObject[] {
  const selector = fromMap(spec?.selector ?? {})
  return ["deployments", "statefulsets", "daemonsets"]
    .flatMap((plural) => ctx.list(plural, metadata.namespace))
    .filter((workload) => {
      const { spec: own } = workload as { readonly spec?: { readonly template?: Pick<Pod, "metadata"> } }
      return selector.length > 0 && matches(selector, own?.template?.metadata?.labels)
    })
}

/** The name of a Pod's workload, or its own. A ReplicaSet's name is its Deployment's and the template's hash. */
export function workloadNameOf({ metadata }: Pod): string {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller)
  const suffix = `-${textAt(metadata.labels, "pod-template-hash")}`
  return owner?.name.endsWith(suffix) ? owner.name.slice(0, -suffix.length) : (owner?.name ?? metadata.name)
}

export const podsUsing = (ctx: ClusterSnapshot, namespace: string, claim: string): readonly Pod[] =>
  podsIn(ctx, namespace).filter((pod) => allClaimsOf(pod).includes(claim))

// The Deployment and Service that the controller creates for each Gateway.
import { keyOf, type ApiObject } from "../../../core/api/meta.ts"
import { listAt, numberAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { RequestOptions } from "../../client/api-client.ts"
import { proxyHealthPort } from "../../../machine/containers/programs/gateway/config.ts"
import { controllerPlace, gatewayGroup, named, type Gateway, type Problem, type Snapshot } from "./types.ts"

export const gatewayNameLabel = `${gatewayGroup}/gateway-name`
export const serviceTypeAnnotation = "gateway.orrery.dev/service-type"
export const serviceTypes = ["LoadBalancer", "NodePort", "ClusterIP"]

const nameMax = 57

/** A Service's name is a DNS label, while a Gateway's may be longer and contain dots. */
export const proxyName = (gateway: string): string => `${gateway.replaceAll(".", "-").slice(0, nameMax)}-proxy`

export const serviceTypeOf = ({ metadata }: Gateway): string =>
  metadata.annotations?.[serviceTypeAnnotation] ?? "LoadBalancer"

export interface DataPlane {
  readonly writes: readonly RequestOptions[]
  readonly addresses: readonly string[]
  /** Why the Gateway is not programmed. */
  readonly problem: Problem | undefined
}

const isOwnedBy = (gateway: Gateway, { metadata }: ApiObject): boolean =>
  metadata.ownerReferences?.some(({ uid }) => uid === gateway.metadata.uid) === true

const collections = ({ metadata }: Gateway): { readonly deployments: string; readonly services: string } => ({
  deployments: `/apis/apps/v1/namespaces/${metadata.namespace}/deployments`,
  services: `/api/v1/namespaces/${metadata.namespace}/services`,
})

/** For a Gateway that has moved to another class or has no valid listener. The garbage collector handles deleted ones. */
export const removeDataPlane = (gateway: Gateway, snapshot: Snapshot): readonly RequestOptions[] =>
  (["deployments", "services"] as const).flatMap((plural) =>
    snapshot[plural]
      .filter((object) => isOwnedBy(gateway, object) && !object.metadata.deletionTimestamp)
      .map(({ metadata }): RequestOptions => ({
        method: "DELETE",
        path: `${collections(gateway)[plural]}/${metadata.name}`,
      })),
  )

/** The Deployment is only created, so that it can be scaled and edited. The Service follows the listeners. */
export function ensureDataPlane(gateway: Gateway, ports: readonly number[], snapshot: Snapshot): DataPlane {
  const name = proxyName(gateway.metadata.name)
  const key = `${gateway.metadata.namespace}/${name}`
  const paths = collections(gateway)
  const [deployment, service] = [named(snapshot.deployments, key), named(snapshot.services, key)]
  if ([deployment, service].some((object) => object && !isOwnedBy(gateway, object))) {
    const message = `A Service or Deployment named ${key} exists and does not belong to this Gateway`
    return { writes: [], addresses: [], problem: { reason: "NoResources", message } }
  }
  const metadata = metadataOf(gateway)
  const type = serviceTypeOf(gateway)
  const spec = { type, ports: ports.map((port) => ({ name: `port-${port}`, port, targetPort: port })) }
  const writes: RequestOptions[] = []
  if (!deployment) writes.push({ method: "POST", path: paths.deployments, body: deploymentOf(gateway) })
  if (!service) {
    const body = { apiVersion: "v1", kind: "Service", metadata, spec: { ...spec, selector: selectorOf(gateway) } }
    writes.push({ method: "POST", path: paths.services, body })
  } else if (service.spec?.type !== type || service.spec.ports?.map(({ port }) => port).join() !== ports.join()) {
    const contentType = "application/merge-patch+json"
    writes.push({ method: "PATCH", path: `${paths.services}/${name}`, body: { spec }, contentType })
  }
  const addresses = service ? addressesOf(service) : []
  const unassigned = { reason: "AddressNotAssigned", message: `The ${type} Service ${key} has no address yet` }
  const unavailable = { reason: "NoResources", message: `Deployment ${key} has no available replicas` }
  const isAvailable = numberAt(deployment as JsonObject | undefined, "status", "availableReplicas") > 0
  return { writes, addresses, problem: addresses.length === 0 ? unassigned : isAvailable ? undefined : unavailable }
}

const addressesOf = (service: JsonObject): readonly string[] =>
  textAt(service, "spec", "type") === "LoadBalancer"
    ? listAt(service, "status", "loadBalancer", "ingress").flatMap((ingress) => textAt(ingress, "ip") || [])
    : [textAt(service, "spec", "clusterIP")]

const selectorOf = ({ metadata }: Gateway): Readonly<Record<string, string>> => ({
  [gatewayNameLabel]: metadata.name.slice(0, nameMax).replace(/[-.]+$/, ""),
})

function metadataOf(gateway: Gateway): JsonObject {
  const { name, uid = "" } = gateway.metadata
  const { labels, annotations } = gateway.spec.infrastructure ?? {}
  const owner = { apiVersion: `${gatewayGroup}/v1`, kind: "Gateway", name, uid, controller: true }
  return {
    name: proxyName(name),
    labels: { ...labels, ...selectorOf(gateway) },
    ...(annotations && { annotations }),
    ownerReferences: [owner],
  }
}

const deploymentOf = (gateway: Gateway): JsonObject => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: metadataOf(gateway),
  spec: {
    selector: { matchLabels: selectorOf(gateway) },
    template: {
      metadata: { labels: { ...gateway.spec.infrastructure?.labels, ...selectorOf(gateway) } },
      spec: {
        automountServiceAccountToken: false,
        containers: [
          {
            name: "proxy",
            image: "orrery.dev/gateway-proxy:1",
            env: [
              { name: "GATEWAY", value: keyOf(gateway) },
              { name: "CONTROLLER", value: `${controllerPlace.name}.${controllerPlace.namespace}.svc.cluster.local.` },
            ],
            resources: { requests: { cpu: "100m", memory: "64Mi" } },
            readinessProbe: { httpGet: { path: "/ready", port: proxyHealthPort }, periodSeconds: 5 },
          },
        ],
      },
    },
  },
})

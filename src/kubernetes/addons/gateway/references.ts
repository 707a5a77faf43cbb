// Resolves references to Services and Secrets. A cross-namespace reference needs a ReferenceGrant in the target
// namespace.
import type { ApiObject } from "../../../core/api/meta.ts"
import { certificateIn } from "../../../core/api/x509/server-certificates.ts"
import type { ProxyEndpoint } from "../../../machine/containers/programs/gateway/config.ts"
import { endpointsOf } from "../service-endpoints.ts"
import { gatewayGroup, named, targetKey, type Problem, type Reference, type Snapshot } from "./types.ts"

export const isProblem = (value: object): value is Problem => "reason" in value

function grantProblem(
  from: ApiObject,
  fromKind: string,
  to: Reference,
  toKind: string,
  { referencegrants }: Snapshot,
): Problem | undefined {
  const own = from.metadata.namespace
  const { namespace = own, name } = to
  const isGranted = referencegrants.some(
    ({ metadata, spec }) =>
      metadata.namespace === namespace &&
      spec?.from.some((each) => each.group === gatewayGroup && each.kind === fromKind && each.namespace === own) &&
      spec.to.some((each) => each.group === "" && each.kind === toKind && (each.name ?? name) === name),
  )
  if (namespace === own || isGranted) return undefined
  return {
    reason: "RefNotPermitted",
    message: `No ReferenceGrant in namespace ${namespace} allows ${fromKind}s in namespace ${own} to refer to ${toKind} ${name}`,
  }
}

export function resolveBackend(
  route: ApiObject,
  reference: Reference,
  snapshot: Snapshot,
): readonly ProxyEndpoint[] | Problem {
  const { group = "", kind = "Service", port = 0 } = reference
  if (group !== "" || kind !== "Service")
    return { reason: "InvalidKind", message: `Backends of kind ${kind} are not supported; use a Service` }
  const denied = grantProblem(route, "HTTPRoute", reference, kind, snapshot)
  if (denied) return denied
  const key = targetKey(route, reference)
  const service = named(snapshot.services, key)
  if (!service) return { reason: "BackendNotFound", message: `Service ${key} not found` }
  if (service.spec?.type === "ExternalName")
    return { reason: "UnsupportedValue", message: `Service ${key} has type ExternalName, which is not supported` }
  const endpoints = endpointsOf(service, snapshot.endpointslices, port)
  if (!endpoints) return { reason: "BackendNotFound", message: `Service ${key} has no TCP port ${port}` }
  return endpoints.map((endpoint) => ({ address: endpoint.address, port: endpoint.port }))
}

export function resolveCertificate(
  gateway: ApiObject,
  reference: Reference,
  snapshot: Snapshot,
): { readonly pem: string } | Problem {
  const invalid = (message: string): Problem => ({ reason: "InvalidCertificateRef", message })
  const { group = "", kind = "Secret" } = reference
  if (group !== "" || kind !== "Secret") return invalid(`Certificates of kind ${kind} are not supported; use a Secret`)
  const denied = grantProblem(gateway, "Gateway", reference, kind, snapshot)
  if (denied) return denied
  const key = targetKey(gateway, reference)
  const secret = named(snapshot.secrets, key)
  if (!secret) return invalid(`Secret ${key} of type kubernetes.io/tls not found`)
  const certificate = certificateIn(secret)
  return certificate.ok ? { pem: certificate.value } : invalid(`Secret ${key} is invalid: ${certificate.error}`)
}

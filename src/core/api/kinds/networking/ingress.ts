import type { IHTTPIngressPath, IIngress, IIngressBackend, IIngressRule } from "kubernetes-models/networking.k8s.io/v1"
import { parseAddress } from "../../../base/cidr.ts"
import { invalid, malformed, notSupported, required, requiredFormat, type FieldError } from "../../field-error.ts"
import { goQuote } from "../../go-text.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isLabel, isPortName, isPortNumber, isSubdomain, isWildcardSubdomain } from "../../names.ts"
import { validateAddress } from "../../rules/addresses.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { objectErrors } from "./reference-validation.ts"

type Ingress = Served<IIngress>
type Spec = NonNullable<Ingress["spec"]>

const classAnnotation = "kubernetes.io/ingress.class"
const hostsMax = 3

export const ingress = defineKind<Ingress>({
  kind: "Ingress",
  group: "networking.k8s.io",
  version: "v1",
  plural: "ingresses",
  shortNames: ["ing"],
  subresources: ["status"],
  generationFrom: ["spec"],
  notSimulated: {
    "spec.rules.http.paths.backend.resource": "only Service backends are supported",
    "spec.defaultBackend.resource": "only Service backends are supported",
  },
  columns: [
    nameColumn,
    { name: "Class", of: ({ spec }) => spec?.ingressClassName ?? "<none>" },
    { name: "Hosts", of: hostsOf },
    {
      name: "Address",
      description: "Address is a list containing ingress points for the load-balancer",
      of: ({ status }) =>
        [...new Set((status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname || ""))]
          .filter(Boolean)
          .sort()
          .join(","),
    },
    {
      name: "Ports",
      description: "Ports of TLS configurations that open",
      of: ({ spec }) => ((spec?.tls ?? []).length > 0 ? "80, 443" : "80"),
    },
    ageColumn,
  ],
  validate({ metadata, spec = {}, status }, old, { subresource }) {
    if (subresource === "status") return statusErrors(status, old?.status)
    const named = metadata.annotations?.[classAnnotation]
    const isContradictory =
      !old && named !== undefined && spec.ingressClassName !== undefined && named !== spec.ingressClassName
    return [
      ...specErrors(spec, old?.spec),
      ...(isContradictory
        ? [invalid(`annotations.${classAnnotation}`, named, "must match `ingressClassName` when both are specified")]
        : []),
    ]
  },
  warnings({ metadata, spec }, old) {
    if (old || metadata.annotations?.[classAnnotation] === undefined || spec?.ingressClassName !== undefined) return []
    return [`annotation ${goQuote(classAnnotation)} is deprecated, please use 'spec.ingressClassName' instead`]
  },
})

/**
 * Validates an Ingress's spec. Invalid Secret names, and invalid rules for wildcard hosts, are tolerated if the old
 * object already had such an error. Upstream: ValidateIngressSpec.
 */
function specErrors({ rules = [], defaultBackend, tls = [], ingressClassName }: Spec, old: Spec = {}): FieldError[] {
  const secretErrors = (name: string | undefined, at: string): FieldError[] =>
    name ? malformed(at, name, isSubdomain) : []
  const hadBadSecret = old.tls?.some(({ secretName }) => secretErrors(secretName, "").length > 0)
  const hadBadRule = old.rules?.some((rule) => rule.host?.includes("*") && pathsErrors(rule, "").length > 0)
  return [
    ...(rules.length || defaultBackend
      ? []
      : [invalid("spec", null, "either `defaultBackend` or `rules` must be specified")]),
    ...(defaultBackend ? backendErrors(defaultBackend, "spec.defaultBackend") : []),
    ...rules.flatMap((rule, i) => ruleErrors(rule, `spec.rules[${i}]`, hadBadRule === true)),
    ...tls.flatMap(({ hosts = [], secretName }, i) => [
      ...hosts.flatMap((host, j) => hostErrors(host, `spec.tls[${i}].hosts[${j}]`)),
      ...(hadBadSecret ? [] : secretErrors(secretName, `spec.tls[${i}].secretName`)),
    ]),
    ...(ingressClassName === undefined ? [] : malformed("spec.ingressClassName", ingressClassName, isSubdomain)),
  ]
}

const hostErrors = (host: string, at: string): FieldError[] =>
  malformed(at, host, host.includes("*") ? isWildcardSubdomain : isSubdomain)

function notAddress(host: string, at: string): FieldError[] {
  return parseAddress(host, true) ? [invalid(at, host, "must be a DNS name, not an IP address")] : []
}

function ruleErrors(rule: IIngressRule, at: string, mayBeBad: boolean): FieldError[] {
  const host = rule.host ?? ""
  const errors = host ? [...notAddress(host, `${at}.host`), ...hostErrors(host, `${at}.host`)] : []
  return host.includes("*") && mayBeBad ? errors : [...errors, ...pathsErrors(rule, at)]
}

function pathsErrors({ http }: IIngressRule, at: string): FieldError[] {
  if (!http) return []
  return http.paths?.length
    ? http.paths.flatMap((path, i) => pathErrors(path, `${at}.http.paths[${i}]`))
    : [required(`${at}.http.paths`)]
}

const unwantedWithin = ["//", "/./", "/../", "%2f", "%2F"]
const unwantedAtEnd = ["/..", "/."]

/** Validates one path of a rule, and its backend. Upstream: validateHTTPIngressPath. */
function pathErrors({ path = "", pathType, backend }: IHTTPIngressPath, at: string): FieldError[] {
  if (pathType === undefined) return [required(`${at}.pathType`, "pathType must be specified")]
  const wrong = (why: string): FieldError => invalid(`${at}.path`, path, why)
  const absolute = path.startsWith("/") ? [] : [wrong("must be an absolute path")]
  const errors = backendErrors(backend, `${at}.backend`)
  switch (pathType) {
    case "Exact":
    case "Prefix":
      return [
        ...absolute,
        ...unwantedWithin.filter((part) => path.includes(part)).map((part) => wrong(`must not contain '${part}'`)),
        ...unwantedAtEnd.filter((part) => path.endsWith(part)).map((part) => wrong(`cannot end with '${part}'`)),
        ...errors,
      ]
    case "ImplementationSpecific":
      return [...(path ? absolute : []), ...errors]
    default:
      return [notSupported(`${at}.pathType`, pathType, ["Exact", "ImplementationSpecific", "Prefix"]), ...errors]
  }
}

/** Validates a backend, which is either a Service or a resource. Upstream: validateIngressBackend. */
function backendErrors({ resource, service }: IIngressBackend, at: string): FieldError[] {
  if (resource && service) return [invalid(at, "", "cannot set both resource and service backends")]
  if (resource) return objectErrors(resource, `${at}.resource`)
  if (!service) return [invalid(at, "", "resource or service backend is required")]
  return [...requiredFormat(`${at}.service.name`, service.name, isLabel), ...servicePortErrors(service.port ?? {}, at)]
}

function servicePortErrors(
  { name, number }: { readonly name?: string; readonly number?: number },
  at: string,
): FieldError[] {
  if (name && number) return [invalid(at, "", "cannot set both port name & port number")]
  if (name) return malformed(`${at}.service.port.name`, name, isPortName)
  return number
    ? isPortNumber(number).map((why) => invalid(`${at}.service.port.number`, number, why))
    : [required(at, "port name or number is required")]
}

function statusErrors(status: Ingress["status"], old: Ingress["status"]): FieldError[] {
  const known = (old?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => (ip ? [ip] : []))
  return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }, i) => {
    const at = `status.loadBalancer.ingress[${i}]`
    return [
      ...(ip ? validateAddress(`${at}.ip`, ip, known) : []),
      ...(hostname
        ? [...malformed(`${at}.hostname`, hostname, isSubdomain), ...notAddress(hostname, `${at}.hostname`)]
        : []),
    ]
  })
}

/**
 * The Hosts column: the first three hosts of the rules. As in kubectl's output, the number in "+ N more..." counts
 * rules, whether or not they have a host.
 */
function hostsOf({ spec }: Ingress): string {
  const rules = spec?.rules ?? []
  const shown: string[] = []
  let more = false
  for (const { host } of rules) {
    if (shown.length === hostsMax) more = true
    else if (host) shown.push(host)
  }
  if (shown.length === 0) return "*"
  return shown.join(",") + (more ? ` + ${rules.length - hostsMax} more...` : "")
}

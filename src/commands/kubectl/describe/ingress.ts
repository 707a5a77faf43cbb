import type { IIngress, IIngressClass } from "kubernetes-models/networking.k8s.io/v1"
import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import type { Served } from "../../../core/api/meta.ts"
import type { Run } from "../../../machine/command-kit/effects.ts"
import { reasonText } from "../../../machine/command-kit/errors.ts"
import { byText } from "../../../core/api/go-json.ts"
import { plainDescriber, listRelated, type Describer, type DescribeContext } from "./describer.ts"
import { endpointsText } from "./service.ts"
import { annotationLines, labelLines, metaLines, type Lines } from "./text.ts"

type Ingress = Served<IIngress>
type Backend = NonNullable<NonNullable<Ingress["spec"]>["defaultBackend"]>

const ingressDescriber: Describer = {
  kind: "Ingress",
  group: "networking.k8s.io",
  events: true,
  *lines(object, ctx) {
    const { metadata, spec = {}, status } = object as Ingress
    const namespace = metadata.namespace ?? ""
    const fallback = spec.defaultBackend ? yield* backendText(ctx, namespace, spec.defaultBackend) : "<default>"
    const addresses = new Set(
      (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname = "" }) => ip || hostname).filter(Boolean),
    )
    const rules: string[] = []
    for (const { host, http } of spec.rules ?? []) {
      if (!http) continue
      rules.push(`  ${host || "*"}\t`)
      for (const { path = "", backend } of http.paths)
        rules.push(`    \t${path} \t${yield* backendText(ctx, namespace, backend)}`)
    }
    return [
      `Name:\t${metadata.name}`,
      ...labelLines("Labels", metadata.labels),
      `Namespace:\t${namespace}`,
      `Address:\t${[...addresses].toSorted(byText).join(",")}`,
      `Ingress Class:\t${spec.ingressClassName ?? "<none>"}`,
      `Default backend:\t${fallback}`,
      ...tlsLines(spec.tls),
      "Rules:",
      "  Host\tPath\tBackends",
      "  ----\t----\t--------",
      ...(rules.length === 0 ? [`  *\t*\t${fallback}`] : rules),
      ...annotationLines("Annotations", metadata.annotations),
    ]
  },
}

const tlsLines = (entries: NonNullable<Ingress["spec"]>["tls"] = []): Lines =>
  entries.length === 0
    ? []
    : [
        "TLS:",
        ...entries.map(
          ({ secretName, hosts = [] }) =>
            `  ${secretName ? `${secretName} terminates` : "SNI routes"} ${hosts.join(",")}`,
        ),
      ]

/** Formats a backend with its current endpoints. */
function* backendText(ctx: DescribeContext, namespace: string, { service, resource }: Backend): Run<string> {
  if (resource) return `APIGroup: ${resource.apiGroup ?? "<none>"}, Kind: ${resource.kind}, Name: ${resource.name}`
  if (!service) return ""
  const { name, port } = service
  const where = `${name}:${port?.number || (port?.name ?? "")}`
  const slices = yield* listRelated<EndpointSlice>(ctx, "endpointslices", namespace, {
    labelSelector: `kubernetes.io/service-name=${name}`,
  })
  const attempt = yield* ctx.call.client.attempt("GET", `/api/v1/namespaces/${namespace}/services/${name}`)
  if (!attempt.ok) return `${where} (<error: ${reasonText(attempt.failure)}>)`
  const { spec }: Service = attempt.body
  const ports = spec?.ports ?? []
  const servicePort = ports.findLast((each) =>
    port?.number ? each.port === port.number : port?.name !== undefined && each.name === port.name,
  )
  return `${where} (${endpointsText(slices, servicePort?.name ?? "")})`
}

const ingressClassDescriber = plainDescriber<Served<IIngressClass>>(
  "IngressClass",
  "networking.k8s.io",
  true,
  (ingressClass) => {
    const { controller = "", parameters } = ingressClass.spec ?? {}
    return [
      `Name:\t${ingressClass.metadata.name}`,
      ...metaLines(ingressClass),
      `Controller:\t${controller}`,
      ...(parameters
        ? [
            "Parameters:",
            ...(parameters.apiGroup ? [`  APIGroup:\t${parameters.apiGroup}`] : []),
            `  Kind:\t${parameters.kind}`,
            `  Name:\t${parameters.name}`,
          ]
        : []),
    ]
  },
)

export const ingressDescribers: readonly Describer[] = [ingressDescriber, ingressClassDescriber]

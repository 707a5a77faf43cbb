import { readCertificate } from "../../../../core/api/x509/pki.ts"
import { certificateIn, isValidFor } from "../../../../core/api/x509/server-certificates.ts"
import { formatTime } from "../../../../core/base/instant.ts"
import { listAt, nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import type { Ingress } from "../../../../kubernetes/addons/ingress-nginx/ingress.ts"
import { defineCause, type Details, type Reason } from "../../cause.ts"
import { cardOf, fact, fieldOf, kubectl, listed, pair, scopeCard, type Evidence } from "../../evidence.ts"
import {
  backendsOf,
  isLive,
  isServing,
  missingPort,
  podsIn,
  serviceAt,
  serviceKey,
  servicesOf,
} from "../../facts/pods.ts"
import { cardText, words } from "../../phrases.ts"
import { isDeleting, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { unready } from "../workload/missing-pods.ts"

const noController = defineCause("not/ingress-no-controller", {
  text: "No Ingress controller is installed, so nothing serves {{name}}. The cluster has no IngressClass.",
  gate: "route",
})
const namesNoClass = defineCause("not/ingress-classless", {
  text: "No controller serves {{name}}, because it has no ingressClassName. The cluster has: {{classes}}.",
  gate: "route",
  names: { field: "ingressClassName" },
})
const unknownClass = defineCause("not/ingress-class", {
  text: "No controller serves {{name}}, because the IngressClass {{className}} does not exist. The cluster has: {{classes}}.",
  gate: "route",
  names: { field: "ingressClassName", value: "className" },
})
const foreignClass = defineCause("not/ingress-foreign", {
  text: "The IngressClass {{className}} belongs to the controller {{controller}}, which Orrery does not run.",
  gate: "route",
})
const controllerDown = defineCause("not/ingress-controller-down", {
  text: "The ingress-nginx controller has no ready Pod, so nothing serves {{name}}.",
  gate: "route",
})
const missingService = defineCause("not/ingress-no-service", {
  text: "The backend of Ingress {{name}} is Service {{service}}, which does not exist in {{namespace}}.",
  names: { field: "backend.service.name", value: "service" },
})
const missingServicePort = defineCause("not/ingress-port", {
  text: "The backend of Ingress {{name}} is port {{port}} of Service {{service}}, which has only: {{ports}}.",
  card: cardText("noSuchPort", "Service {{service}} has no port {{port}}"),
  names: { field: "backend.service.port", value: "port" },
})
export const unusableCertificate = defineCause("not/tls", {
  text: {
    missing: "The TLS Secret {{secret}} does not exist, so the controller serves its default certificate.",
    invalid: "The TLS Secret {{secret}} has no usable certificate and key: {{error}}",
    expired: "The certificate in the TLS Secret {{secret}} expired at {{time}}.",
    name: "The certificate in the TLS Secret {{secret}} is not valid for {{host}}.",
  },
  names: { object: "secret", value: "secret" },
})

const noClassCard = cardText("noIngressClass", "Names no IngressClass")

const nginxController = "k8s.io/ingress-nginx"

/** An Ingress that no controller serves, or whose backends or certificates do not work. */
export const ingressNotServed: Rule = {
  kinds: ["Ingress"],
  reasons(subject, ctx) {
    if (isDeleting(subject)) return []
    return [
      ...controllerProblems(subject, ctx),
      ...backendProblems(subject, ctx),
      ...servicesOf(subject, ctx).flatMap((service) => ctx.blockersOf(serviceKey(service))),
      ...certificateProblems(subject, ctx),
    ]
  },
}

function controllerProblems({ object, key, name }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const classes = ctx.list("ingressclasses").map(nameOf).join(", ")
  const className =
    textAt(object, "spec", "ingressClassName") ||
    textAt(object, "metadata", "annotations", "kubernetes.io/ingress.class")
  const hasAddress = listAt(object, "status", "loadBalancer", "ingress").length > 0
  const details: Details = {
    card: className === "" && !hasAddress ? noClassCard({}) : undefined,
    evidence: () => classEvidence(object, ctx),
  }
  if (classes === "") return [noController({ name }, key, details)]
  if (className === "") return [namesNoClass({ name, classes }, key, details)]
  const controller = textAt(ctx.object(`ingressclasses/${className}`), "spec", "controller")
  if (controller === "") return [unknownClass({ name, className, classes }, key, details)]
  const image = controller === nginxController ? "ingress-nginx/controller" : "orrery.dev/ingress-controller"
  const pods = podsIn(ctx).filter(
    (pod) => isLive(pod) && pod.spec.containers.some((each) => each.image?.includes(image)),
  )
  if (controller !== nginxController)
    return pods.length > 0 ? unready(pods, ctx) : [foreignClass({ className, controller }, key, details)]
  if (pods.some(isServing)) return []
  const reasons = unready(pods, ctx)
  return [controllerDown({ name }, key, { ...details, reasons })]
}

function classEvidence(ingress: JsonObject, ctx: DiagnosisContext): Evidence {
  const classes = ctx.list("ingressclasses").map(nameOf)
  const own = textAt(ingress, "spec", "ingressClassName")
  const existing = fact(words("all-of", { kind: "IngressClass" }), listed(classes))
  return {
    cards: [cardOf(ingress), scopeCard()],
    rows: [pair(fact("ingressClassName", own), existing, classes.includes(own))],
    field: classes.includes(own) ? undefined : fieldOf(ingress, "spec.ingressClassName"),
    command: kubectl("get ingressclass"),
  }
}

function backendProblems({ object, key, name, namespace }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  return backendsOf(object as Ingress).flatMap((backend) => {
    const service = serviceAt(ctx, `services/${namespace}/${backend.name}`)
    const about = { name, service: backend.name, namespace }
    if (!service) return [missingService(about, key)]
    const port = missingPort(backend, service)
    const ports = (service.spec?.ports ?? []).map((each) => each.port).join(", ")
    return port === undefined ? [] : [missingServicePort({ ...about, port, ports }, key)]
  })
}

function certificateProblems({ object, key, namespace }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  return ((object as Ingress).spec?.tls ?? []).flatMap(({ hosts = [], secretName: secret }) => {
    if (secret === undefined) return []
    const found = ctx.object(`secrets/${namespace}/${secret}`)
    if (!found) return [unusableCertificate({ secret, context: "missing" }, key)]
    const pem = certificateIn(found)
    if (!pem.ok) return [unusableCertificate({ secret, error: pem.error, context: "invalid" }, key)]
    const notAfter = readCertificate(pem.value)?.notAfter
    if (notAfter !== undefined && notAfter < ctx.epochMicros + ctx.now)
      return [unusableCertificate({ secret, time: formatTime(notAfter), context: "expired" }, key)]
    const host = hosts.find((each) => !isValidFor(pem.value, each))
    return host === undefined ? [] : [unusableCertificate({ secret, host, context: "name" }, key)]
  })
}

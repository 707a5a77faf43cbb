import type { Ingress } from "../../../../kubernetes/addons/ingress-nginx/ingress.ts"
import { readCertificate } from "../../../../core/api/x509/pki.ts"
import { certificateIn, isValidFor } from "../../../../core/api/x509/server-certificates.ts"
import { formatTime } from "../../../../core/base/instant.ts"
import { nameOf, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import { unready } from "../workload/controlled-pods.ts"
import { isDeleting, reason, type Diagnosis, type DiagnosisContext, type Subject } from "../../rule.ts"
import { backendsOf, isLive, isServing, missingPort, podsIn, serviceAt, serviceKey, servicesOf } from "../../facts/pods.ts"

const nginxController = "k8s.io/ingress-nginx"

/** An Ingress that no controller serves, or whose backends or certificates do not work. */
export const ingressNotServed: Diagnosis = {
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
  if (classes === "") return [reason("not/ingress-no-controller", { name }, key)]
  if (className === "") return [reason("not/ingress-classless", { name, classes }, key)]
  const controller = textAt(ctx.object(`ingressclasses/${className}`), "spec", "controller")
  if (controller === "") return [reason("not/ingress-class", { name, className, classes }, key)]
  const image = controller === nginxController ? "ingress-nginx/controller" : "orrery.dev/ingress-controller"
  const pods = podsIn(ctx).filter(
    (pod) => isLive(pod) && pod.spec.containers.some((each) => each.image?.includes(image)),
  )
  if (controller !== nginxController)
    return pods.length > 0 ? unready(pods, ctx) : [reason("not/ingress-foreign", { className, controller }, key)]
  if (pods.some(isServing)) return []
  const reasons = unready(pods, ctx)
  return [reason("not/ingress-controller-down", { name }, key, { reasons })]
}

function backendProblems({ object, key, name, namespace }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  return backendsOf(object as Ingress).flatMap((backend) => {
    const service = serviceAt(ctx, `services/${namespace}/${backend.name}`)
    const about = { name, service: backend.name, namespace }
    if (!service) return [reason("not/ingress-no-service", about, key)]
    const port = missingPort(backend, service)
    const ports = (service.spec?.ports ?? []).map((each) => each.port).join(", ")
    return port === undefined ? [] : [reason("not/ingress-port", { ...about, port, ports }, key)]
  })
}

function certificateProblems({ object, key, namespace }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  return ((object as Ingress).spec?.tls ?? []).flatMap(({ hosts = [], secretName: secret }) => {
    if (secret === undefined) return []
    const found = ctx.object(`secrets/${namespace}/${secret}`)
    if (!found) return [reason("not/tls", { secret, context: "missing" }, key)]
    const pem = certificateIn(found)
    if (!pem.ok) return [reason("not/tls", { secret, error: pem.error, context: "invalid" }, key)]
    const notAfter = readCertificate(pem.value)?.notAfter
    if (notAfter !== undefined && notAfter < ctx.epochMicros + ctx.now)
      return [reason("not/tls", { secret, time: formatTime(notAfter), context: "expired" }, key)]
    const host = hosts.find((each) => !isValidFor(pem.value, each))
    return host === undefined ? [] : [reason("not/tls", { secret, host, context: "name" }, key)]
  })
}

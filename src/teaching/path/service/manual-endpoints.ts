import { listAt, textAt } from "../../../core/base/json-path.ts"
import {
  cardOf,
  describe,
  fact,
  fieldOf,
  kubectl,
  listed,
  pair,
  scopeCard,
  type Evidence,
} from "../../diagnosis/evidence.ts"
import type { Service } from "../../diagnosis/facts/pods.ts"
import { words } from "../../diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"

const serviceLabel = "kubernetes.io/service-name"

/** A Service without a selector, beside the EndpointSlice that someone else must write for it. */
export function manualEndpointsEvidence(
  service: Service,
  port: number | string | undefined,
  ctx: DiagnosisContext,
): Evidence {
  const { name, namespace = "" } = service.metadata
  const slices = ctx.list("endpointslices", namespace)
  const slice = slices.find((each) => textAt(each, "metadata", "labels", serviceLabel) === name)
  if (!slice)
    return {
      cards: [cardOf(service), scopeCard(namespace)],
      rows: [pair(fact("selector", undefined), fact(words("slices-for", { name }), listed([])), false)],
      field: fieldOf(service, "spec.selector"),
      command: describe(service),
    }
  const own = service.spec?.ports?.find((each) => each.port === port || each.name === port)?.name ?? ""
  const offered = listAt(slice, "ports").map((each) => textAt(each, "name"))
  const isNamed = offered.includes(own)
  return {
    cards: [cardOf(service), cardOf(slice)],
    rows: [
      pair(fact("ports.name", own), fact("ports.name", listed(offered)), isNamed),
      ...(isNamed ? [{ right: fact(words("ready-endpoints"), listed([])), isWrong: true }] : []),
    ],
    field: fieldOf(slice, isNamed ? "endpoints" : "ports"),
    command: kubectl(`get endpointslices -l ${serviceLabel}=${name} -o yaml`, namespace),
  }
}

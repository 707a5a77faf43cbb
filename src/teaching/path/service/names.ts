// Why a name has not resolved.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { evidenceOf } from "../../diagnosis/cause.ts"
import {
  cardOf,
  describe,
  fact,
  fieldOf,
  kubectl,
  listed,
  namesakeEvidence,
  pair,
  requestCard,
  scopeCard,
  type Evidence,
} from "../../diagnosis/evidence.ts"
import { specField, topOwnerOf } from "../../diagnosis/facts/pod-case.ts"
import { dnsService, podKey, podsIn, serviceAt } from "../../diagnosis/facts/pods.ts"
import { placeOfHost, serviceAskedFor } from "../../diagnosis/facts/calls.ts"
import { words, wordsOf } from "../../diagnosis/phrases.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import { upstreamProblems } from "../../diagnosis/rules/network/calls.ts"
import { clusterDnsProblems, resolverProblems } from "../../diagnosis/rules/network/dns.ts"
import type { Gate } from "../contract.ts"
import { podsGate } from "./service-gates.ts"

type Finding = Pick<Gate, "sentences" | "evidence">

/** What is wrong with the way in which a Pod asks cluster DNS, or with that server. Undefined if nothing is now. `server` is the address that it has asked. */
export function resolverFinding(client: Pod | undefined, server: string, ctx: DiagnosisContext): Finding | undefined {
  const [problem] = client ? resolverProblems(client, ctx) : clusterDnsProblems(ctx)
  if (!problem) return undefined
  const [sentences, evidence] = [[wordsOf(problem)], evidenceOf(problem)]
  const dns = serviceAt(ctx, dnsService)
  if (dns && problem.subject === dnsService) {
    const pods = podsGate(dns, ctx)
    return { sentences: [...sentences, ...(pods?.sentences.slice(1, 2) ?? [])], evidence: pods?.evidence }
  }
  if (!dns || !client || !evidence || problem.subject !== podKey(client)) return { sentences, evidence }
  // Only the request shows which server was asked.
  const servers = pair(fact("nameserver", server), fact("clusterIP", dns.spec?.clusterIP), false)
  return {
    sentences,
    evidence: { ...evidence, cards: [cardOf(client), cardOf(dns)], rows: [servers, ...evidence.rows] },
  }
}

/** A name for which the server has answered that it does not exist. Undefined if it would resolve now. */
export function unknownName(host: string, client: Pod, server: string, ctx: DiagnosisContext): Finding | undefined {
  const named = serviceAskedFor(host, client, ctx)
  const isWellFormed = /^[^.]+(\.[^.]+(\.svc(\.cluster\.local\.?)?)?)?$/.test(host)
  if (!named || !isWellFormed)
    return { sentences: [words("no-such-name", { host })], evidence: meantName(host, client, ctx) }
  const { name, namespace } = named
  const service = serviceAt(ctx, `services/${namespace}/${name}`)
  if (service) {
    // A headless Service has a record only for its ready Pods.
    const pods = service.spec?.clusterIP === "None" ? podsGate(service, ctx) : undefined
    return resolverFinding(client, server, ctx) ?? (pods && pods.state !== "passed" ? pods : undefined)
  }
  const { origin = "the request", field } = placeOfHost(host, client, ctx) ?? {}
  const problems = upstreamProblems(client, { host, name, namespace, port: undefined, origin }, ctx)
  const request = { kind: words("request-by"), name: client.metadata.name }
  const existing = listed(ctx.list("services", namespace).map(nameOf), name)
  const evidence: Evidence = namesakeEvidence(request, namespace, name, ctx.list("services")) ?? {
    cards: [request, scopeCard(namespace)],
    rows: [pair(fact("name", name), fact(words("all-of", { kind: "Service" }), existing), false)],
    command: kubectl("get services", namespace),
  }
  return {
    sentences: rootCauses(problems).slice(0, 1).map(wordsOf),
    evidence: { ...evidence, ...(field && { field }) },
  }
}

/** The name beside that of the StatefulSet's Pod or the Service that it begins with. */
function meantName(host: string, client: Pod, ctx: DiagnosisContext): Evidence | undefined {
  const [first = "", second] = host.split(".")
  const pod = podsIn(ctx).find(({ spec }) => spec.hostname === first)
  if (pod) {
    const { subdomain = "" } = pod.spec
    const owner = topOwnerOf(pod, ctx)
    const [label, field] =
      owner === pod
        ? ["subdomain", specField(pod, "subdomain", ctx)]
        : ["serviceName", fieldOf(owner, "spec.serviceName")]
    const service = serviceAt(ctx, `services/${pod.metadata.namespace}/${subdomain}`)
    if (subdomain !== second)
      return {
        cards: [requestCard, cardOf(owner)],
        rows: [pair(fact("Service", second), fact(label, subdomain), false)],
        field,
        command: `${kubectl(`get pod ${pod.metadata.name}`, pod.metadata.namespace)} -o jsonpath={.spec.subdomain}`,
      }
    if (service?.spec?.clusterIP === "None") return undefined
    const found = service
      ? fact("clusterIP", service.spec?.clusterIP)
      : fact("Service", words("missing", { name: subdomain }))
    return {
      cards: [cardOf(owner), service ? cardOf(service) : scopeCard(pod.metadata.namespace)],
      rows: [pair(fact(words("needs-headless"), subdomain), found, false)],
      field: service ? fieldOf(service, "spec.clusterIP") : field,
      command: kubectl("get services", pod.metadata.namespace),
    }
  }
  const namesakes = ctx.list("services").filter((each) => nameOf(each) === first)
  const namespaceOf = (each: JsonObject): string => textAt(each, "metadata", "namespace")
  const service =
    namesakes.find((each) => [second, client.metadata.namespace].includes(namespaceOf(each))) ?? namesakes[0]
  return (
    service && {
      cards: [requestCard, cardOf(service)],
      rows: [
        pair(fact("name", host), fact(words("full-name"), `${first}.${namespaceOf(service)}.svc.cluster.local`), false),
      ],
      command: "kubectl get services -A",
    }
  )
}

/** A name that leads to another one, which has no address. */
export function aliasFinding(host: string, alias: string, ctx: DiagnosisContext): Finding {
  const isShort =
    ctx.list("services").some((each) => nameOf(each) === alias.split(".", 1).join()) && !alias.includes(".cluster.")
  const sentences = [words("dead-alias", { host, alias, context: isShort ? "short" : "" })]
  const service = ctx.list("services").find((each) => textAt(each, "spec", "externalName").replace(/\.$/, "") === alias)
  if (!service) return { sentences }
  const rows = [pair(fact("externalName", alias), fact(words("address"), listed([])), false)]
  return {
    sentences,
    evidence: {
      cards: [cardOf(service), { kind: "DNS", name: "" }],
      rows,
      field: fieldOf(service, "spec.externalName"),
      command: describe(service),
    },
  }
}

import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { dnsService, podsIn, serviceAt } from "../../teaching/diagnosis/facts/pods.ts"
import { words } from "../../teaching/diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import type { Gate } from "../../teaching/path/contract.ts"
import { aliasFinding, resolverFinding, unknownName } from "../../teaching/path/service/names.ts"
import type { ConnectionTrace } from "../observers/packets/connection-trace.ts"
import { dnsQueryIn } from "../observers/packets/payloads.ts"
import { failedHop, hopWords, podAt, policyGateOf, stoppedEarlier } from "./sent.ts"

/** `lookups` are the DNS queries for one name, with its search domains. Undefined if there is none. */
export function nameGate(lookups: readonly ConnectionTrace[], ctx: DiagnosisContext): Gate | undefined {
  const [first, last] = [lookups[0], lookups.at(-1)]
  if (!first || !last) return undefined
  const client = podAt(first.departure.source, ctx) ?? hostNetworkClient(first, ctx)
  const asked = lookups.map(({ departure }) => dnsQueryIn(departure.payload)?.name ?? "")
  const host = hostIn(lookups, ctx)
  const found =
    lookups.find(({ reply }) => reply?.addresses.length) ?? lookups.find(({ reply }) => reply?.isError === false)
  const alias =
    found?.reply?.addresses.length === 0 && dnsQueryIn(found.departure.payload)?.type === "A" ? found.reply.text : ""
  if (alias !== "" && alias !== "NOERROR")
    return { name: "name", state: "stopped", word: words("no-address"), ...aliasFinding(host, alias, ctx) }
  if (found) {
    const address = found.reply?.addresses[0] ?? found.reply?.text ?? ""
    return {
      name: "name",
      state: "passed",
      word: address,
      sentences: [words("name-passed", { host: asked[lookups.indexOf(found)] ?? "", address })],
    }
  }
  const hop = lookups.map(failedHop).findLast(Boolean)
  const result = lookups.findLast(({ reply }) => reply)?.reply?.result
  if (!hop && last.state !== "answered") return { name: "name", state: "waiting", sentences: [words("no-answer-yet")] }
  const stopped = { name: "name", state: "stopped", word: result ?? words("no-answer") } as const
  const server = last.departure.to.address
  const asksClusterDns = server === serviceAt(ctx, dnsService)?.spec?.clusterIP
  // A policy that drops a query to the wrong server is not the mistake.
  const wrongServer = client && !asksClusterDns && hop ? resolverFinding(client, server, ctx) : undefined
  if (wrongServer) return { ...stopped, ...wrongServer }
  const policy = hop?.kind === "denied" ? lookups.map((each) => policyGateOf(each, ctx)).findLast(Boolean) : undefined
  if (policy)
    return { ...stopped, sentences: [words("no-dns-answer", { host }), ...policy.sentences], evidence: policy.evidence }
  if (hop || result !== "NXDOMAIN") {
    const finding = client || asksClusterDns ? resolverFinding(client, server, ctx) : undefined
    return {
      ...stopped,
      ...(finding ?? { sentences: [words("no-dns-answer", { host }), ...(hop ? [hopWords(hop)] : [])] }),
    }
  }
  if (!client && !asksClusterDns && host.endsWith(".cluster.local"))
    return { ...stopped, sentences: [words("other-resolver", { host, server })] }
  const finding = client ? unknownName(host, client, server, ctx) : { sentences: [words("no-such-name", { host })] }
  return finding
    ? { ...stopped, sentences: finding.sentences, evidence: finding.evidence }
    : stoppedEarlier("name", result, words("no-such-name", { host }))
}

/** A Pod on its node's network has the node's address. It is known only if the node runs no other such Pod of a user. */
function hostNetworkClient({ clientPlace }: ConnectionTrace, ctx: DiagnosisContext): Pod | undefined {
  const candidates = podsIn(ctx).filter(
    ({ metadata, spec }) =>
      spec.hostNetwork &&
      spec.nodeName === clientPlace.host &&
      !/^(kube-|ingress-nginx$|monitoring$)/.test(metadata.namespace ?? ""),
  )
  return candidates.length === 1 && clientPlace.name !== "node-shell" ? candidates[0] : undefined
}

/** The name that the client was given. A resolver tries the search domains first, and some never try the name as it is. */
export function hostIn(lookups: readonly ConnectionTrace[], ctx: DiagnosisContext): string {
  const asked = lookups.map(({ departure }) => dnsQueryIn(departure.payload)?.name ?? "")
  const shortest = asked.find((name) => asked.every((other) => other.startsWith(name))) ?? asked[0] ?? ""
  const client = podAt(lookups[0]?.departure.source ?? "", ctx)
  return shortest.replace(`.${client?.metadata.namespace}.svc.cluster.local`, "")
}

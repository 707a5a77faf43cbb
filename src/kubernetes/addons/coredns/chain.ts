// The plugins that find records, in the order that is built into CoreDNS: rewrite, template, hosts, kubernetes, file,
// forward.
import type { DnsResponse, DnsQuery } from "../../../machine/net/resolver.ts"
import type { Forward, Server } from "./corefile.ts"
import { answerOf, limitedTo, type Zone } from "./records.ts"
import { rewritten } from "./rewrite.ts"
import { fromTemplates } from "./template.ts"
import { fromZoneFile } from "./zone-file.ts"
import { closest, inZone, inZones, normalName } from "./zones.ts"

export type Step =
  | { readonly type: "answer"; readonly answer: DnsResponse; readonly error?: string }
  | { readonly type: "forward"; readonly name: string; readonly forward: Forward }

/** The cluster's records under a domain; undefined until the API has been read. */
type Records = (domain: string, ttl: number) => Zone | undefined

export const emptyAnswer = ({ id, name }: DnsQuery, code: DnsResponse["code"], ttl = 0): DnsResponse => ({
  id,
  name,
  code,
  ttl,
  addresses: [],
})

export function lookUp(server: Server, queried: DnsQuery, records: Records): Step {
  const question = { ...queried, name: rewritten(normalName(queried.name), server.rewrites ?? []) }
  const rendered = fromTemplates(server.templates ?? [], question)
  if (typeof rendered === "string")
    return { type: "answer", answer: emptyAnswer(question, "SERVFAIL"), error: rendered }
  const answer = rendered ?? fromHosts(server, question) ?? fromCluster(server, question, records)
  if (answer) return { type: "answer", answer }
  const { name } = question
  const file = closest(server.files ?? [], name, ({ zone }) => zone)
  if (file) return { type: "answer", answer: fromZoneFile(file, question) }
  const forward = server.forwards?.find(({ zone, except }) => inZone(name, zone) && !inZones(name, except))
  if (forward) return { type: "forward", name, forward }
  const last = lastPlugin(server)
  return { type: "answer", answer: emptyAnswer(question, "SERVFAIL"), error: `plugin/${last}: no next plugin found` }
}

function lastPlugin({ forwards, loop, files, kubernetes, hosts, templates }: Server): string {
  if (forwards) return "forward"
  if (loop) return "loop"
  if (files) return "file"
  if (kubernetes) return "kubernetes"
  return templates && !hosts ? "template" : "hosts"
}

const reverseZone = "in-addr.arpa"

function fromHosts({ hosts }: Server, question: DnsQuery): DnsResponse | undefined {
  const { name, type } = question
  if (!hosts) return undefined
  const found = emptyAnswer(question, "NOERROR", hosts.ttl)
  if (inZone(name, reverseZone)) {
    const address = name.split(".").slice(0, 4).toReversed().join(".")
    const owner = hosts.entries.find(([own]) => own === address)?.[1]
    return owner === undefined ? undefined : { ...found, leads: [owner] }
  }
  if (!inZones(name, hosts.zones)) return undefined
  const addresses = hosts.entries.flatMap(([address = "", ...names]) => (names.includes(name) ? address : []))
  if (addresses.length > 0) return { ...found, addresses: type === "A" ? addresses : [] }
  // Without an SOA record the plugin cannot return NXDOMAIN.
  return inZones(name, hosts.fallthrough) ? undefined : emptyAnswer(question, "SERVFAIL")
}

function fromCluster({ kubernetes }: Server, question: DnsQuery, records: Records): DnsResponse | undefined {
  const { name } = question
  const zone = kubernetes && closest(kubernetes.zones, name, (each) => each)
  if (!kubernetes || zone === undefined) return undefined
  const domain = zone.endsWith(".arpa") ? kubernetes.zones.find((each) => !each.endsWith(".arpa")) : zone
  const known = records(domain ?? "", kubernetes.ttl)
  if (!known) return emptyAnswer(question, "SERVFAIL")
  const isDisabled = !kubernetes.pods && inZone(name, `pod.${domain}`)
  const answer =
    (isDisabled ? undefined : answerOf(question, limitedTo(kubernetes.namespaces, known))) ??
    emptyAnswer(question, "NXDOMAIN", known.ttl)
  return answer.code === "NXDOMAIN" && inZones(name, kubernetes.fallthrough) ? undefined : answer
}

// The `file` plugin: answers from a zone file (RFC 1035). https://coredns.io/plugins/file/
import { parseAddress } from "../../../core/base/cidr.ts"
import type { DnsQuery, DnsResponse } from "../../../machine/net/resolver.ts"
import { CorefileError } from "./syntax.ts"
import { inZone, normalName } from "./zones.ts"

interface ResourceRecord {
  readonly name: string
  readonly ttl: number
  readonly type: string
  /** Names in it are complete. */
  readonly data: readonly string[]
}

export interface ZoneFile {
  readonly zone: string
  readonly path: string
  /** Absent while the file does not exist. */
  readonly records?: readonly ResourceRecord[]
}

/** The data of each type of record. Strings have been emptied. */
const dataSyntax: ReadonlyMap<string, RegExp> = new Map([
  ["A", /^\S+$/],
  ["AAAA", /^\S+$/],
  ["CAA", /^\d+ \S+ \S+$/],
  ["CNAME", /^\S+$/],
  ["MX", /^\d+ \S+$/],
  ["NS", /^\S+$/],
  ["PTR", /^\S+$/],
  ["SOA", /^\S+ \S+ \d+( \d\w*){4}$/],
  ["SRV", /^(\d+ ){3}\S+$/],
  ["TXT", /./],
])
const unitSeconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, w: 604_800 }
const cnameChainMax = 8
/** Without `$TTL`, a record has the TTL of the previous one, and the first has this. */
const firstTtl = 3_600

function ttlOf(word = ""): number | undefined {
  if (!/^\d(\d|[smhdw](?![a-z]))*$/i.test(word)) return undefined
  const parts = Array.from(word.toLowerCase().matchAll(/(\d+)(\D?)/g))
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (unitSeconds[unit] ?? 1), 0)
}

/** Throws a {@link CorefileError}. */
export function readZoneFile(zone: string, path: string, text: string | undefined): ZoneFile {
  if (text === undefined) return { zone, path }
  const entries = text
    .replaceAll(/"[^"\n]*"|;.*/g, (found) => (found.startsWith(";") ? "" : '""'))
    .replaceAll(/\(([^()]*)\)/g, (_, inner: string) => ` ${inner.replaceAll("\n", " ")} `)
    .split("\n")
    .filter((line) => line.trim() !== "")
  const records: ResourceRecord[] = []
  let origin = zone
  let defaultTtl: number | undefined
  const complete = (name: string): string =>
    name === "@" ? origin : normalName(name.endsWith(".") ? name : `${name}.${origin}`)
  for (const entry of entries) {
    // An entry that starts with a space has the owner of the previous one.
    const [owner = "", ...words] = entry.trimEnd().split(/\s+/)
    const invalid = (): never => {
      throw new CorefileError(`${path}: this entry is not valid, or is not simulated: "${entry.trim()}"`)
    }
    if (owner.toUpperCase() === "$ORIGIN") origin = complete(words[0] ?? invalid())
    else if (owner.toUpperCase() === "$TTL") defaultTtl = ttlOf(words[0]) ?? invalid()
    else {
      const at = words.findIndex((word) => word.toUpperCase() !== "IN" && ttlOf(word) === undefined)
      const [type, data] = [words[at]?.toUpperCase() ?? "", words.slice(at + 1)]
      if (!dataSyntax.get(type)?.test(data.join(" "))) invalid()
      if (type === "A" && parseAddress(data[0] ?? "")?.family !== 4)
        throw new CorefileError(`${path}: dns: bad A A: "${data[0]}"`)
      records.push({
        name: owner === "" ? (records.at(-1)?.name ?? origin) : complete(owner),
        ttl:
          words
            .slice(0, at)
            .map((word) => ttlOf(word))
            .find((ttl) => ttl !== undefined) ??
          defaultTtl ??
          records.at(-1)?.ttl ??
          firstTtl,
        type,
        data: ["CNAME", "PTR", "SRV"].includes(type) ? data.with(-1, complete(data.at(-1) ?? "")) : data,
      })
    }
  }
  const file = { zone, path, records }
  if (serialOf(file) === undefined) throw new CorefileError(`file "${path}" has no SOA record for origin ${zone}.`)
  return file
}

const serialOf = ({ records }: ZoneFile): string | undefined => records?.find(({ type }) => type === "SOA")?.data[2]

/** What a zone has that changes a real server's answers, but not those here. */
export function unsimulatedIn({ zone, records = [] }: ZoneFile): readonly string[] {
  return records.flatMap(({ name, type }) => {
    if (type === "NS") return name === zone ? [] : "delegation in a zone file"
    return type === "AAAA" ? "AAAA records in a zone file" : []
  })
}

/** The zone with a file's new text, if that is valid and has another serial number. */
export function reloadedZone(current: ZoneFile, text: string | undefined, log: (line: string) => void): ZoneFile {
  try {
    const next = readZoneFile(current.zone, current.path, text)
    if (!next.records || serialOf(next) === serialOf(current)) return current
    log(
      `[INFO] plugin/file: Successfully reloaded zone "${next.zone}." in "${next.path}" with ${serialOf(next)} SOA serial`,
    )
    for (const what of new Set(unsimulatedIn(next))) log(`[INFO] not simulated: ${what}`)
    return next
  } catch (error) {
    if (!(error instanceof CorefileError)) throw error
    log(`[ERROR] plugin/file: Parsing zone "${current.zone}.": ${error.message}`)
    return current
  }
}

/** The records of a name, or of the wildcard below its closest existing ancestor. Undefined if it does not exist. */
function recordsOf(records: readonly ResourceRecord[], name: string): readonly ResourceRecord[] | undefined {
  const exists = (each: string): boolean => records.some((record) => inZone(record.name, each))
  if (exists(name)) return records.filter((record) => record.name === name)
  const ancestor = name
    .split(".")
    .map((_, i, labels) => labels.slice(i + 1).join("."))
    .find(exists)
  const wildcards = records.filter((record) => record.name === `*.${ancestor}`)
  return wildcards.length > 0 ? wildcards : undefined
}

/** `leads` holds the CNAME targets followed so far. A target outside the zone is left to the caller. */
export function fromZoneFile(file: ZoneFile, question: DnsQuery, leads: readonly string[] = []): DnsResponse {
  const { id, name, type } = question
  const empty: DnsResponse = { id, name, code: "NOERROR", ttl: 0, addresses: [], ...(leads.length > 0 && { leads }) }
  if (!file.records) return { ...empty, code: "SERVFAIL" }
  const found = recordsOf(file.records, leads.at(-1) ?? name)
  if (!found) return { ...empty, code: "NXDOMAIN" }
  const alias = found.find((record) => record.type === "CNAME")
  if (alias) {
    const target = alias.data.join(" ")
    const isFollowed = type !== "CNAME" && inZone(target, file.zone) && leads.length < cnameChainMax
    return isFollowed
      ? fromZoneFile(file, question, [...leads, target])
      : { ...empty, ttl: alias.ttl, leads: [...leads, target] }
  }
  const matching = found.filter((record) => record.type === type)
  const values = matching.map(({ data }) => data.join(" "))
  const answer = { ...empty, ttl: matching[0]?.ttl ?? 0 }
  if (type === "A") return { ...answer, addresses: values }
  if (type === "SRV" && values.length > 0) return { ...answer, services: values }
  return type === "PTR" && values.length > 0 ? { ...answer, leads: values } : answer
}

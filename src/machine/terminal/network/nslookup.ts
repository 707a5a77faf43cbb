// `nslookup`, as BIND and BusyBox have it.
import { parseAddress } from "../../../core/base/cidr.ts"
import { hasRecords, isPublicName, parseResolvConf, type DnsResponse, type RecordType } from "../../net/resolver.ts"
import { print, printError, readFile } from "../effects.ts"
import type { CallProgram, ProgramArgs } from "../machine.ts"
import { addressOf, includesAaaa, resolve, type NetworkRun, type Resolved } from "./effects.ts"
import { publicAddressOf } from "../../net/public-sites.ts"

interface Variant {
  /** The name to resolve. A final dot keeps the search domains from being tried. */
  readonly queryOf: (host: string) => string
  /** Whether it searches with A queries alone, and asks for AAAA records only under the name that it found. */
  readonly searchesWithA?: true
  readonly format: (host: string, result: Resolved) => string
}

const recordTypes: readonly RecordType[] = ["A", "AAAA", "CNAME", "SRV"]

const notFound = (name: string, code: DnsResponse["code"]): string =>
  `** server can't find ${name}: ${code === "NOERROR" ? "No answer" : code}\n\n`

/** `dot` ends the names that records point to. */
function recordLines({ name, addresses, leads = [], services = [] }: DnsResponse, dot: string): string {
  const last = leads.at(-1) ?? name
  const lines = [
    ...leads.map((lead, i) =>
      name.endsWith(".arpa")
        ? `${name}\tname = ${lead}${dot}`
        : `${leads[i - 1] ?? name}\tcanonical name = ${lead}${dot}`,
    ),
    ...services.map((service) => `${last}\tservice = ${service}${dot}`),
    ...addresses.map((address) => `Name:\t${last}\nAddress: ${address}`),
  ]
  return `${lines.join("\n")}\n\n`
}

const bind: Variant = {
  queryOf: (host) => host,
  searchesWithA: true,
  format(host, { server, answer }) {
    if (typeof answer === "string") {
      const attempt = `;; communications error to ${server}#53: ${answer === "late" ? "timed out" : "connection refused"}\n`
      return `${attempt.repeat(3)};; no servers could be reached\n\n`
    }
    const warning = answer.code === "SERVFAIL" ? `;; Got SERVFAIL reply from ${server}\n` : ""
    const records = hasRecords(answer) ? recordLines(answer, ".") : notFound(host, answer.code)
    return `${warning}Server:\t\t${server}\nAddress:\t${server}#53\n\n${records}`
  },
}

const busyBox: Variant = {
  // Since 1.29, BusyBox tries the search domains only for a name without a dot.
  queryOf: (host) => (/\..*[a-z]$/i.test(host) ? `${host}.` : host),
  format(_, { server, answer, missed }) {
    if (typeof answer === "string") return ";; connection timed out; no servers could be reached\n\n"
    const records = hasRecords(answer)
      ? recordLines(answer, "")
      : missed.map(({ name, code }) => notFound(name, code)).join("")
    return `Server:\t\t${server}\nAddress:\t${server}:53\n\n${records}`
  },
}

export const bindNslookup: CallProgram = { run: (args) => nslookup(args, bind) }
export const busyboxNslookup: CallProgram = { run: (args) => nslookup(args, busyBox) }
/** For an image whose system is unknown, and which may therefore rely on the search domains. */
export const searchingNslookup: CallProgram = { run: (args) => nslookup(args, { ...busyBox, queryOf: bind.queryOf }) }

function* nslookup({ argv }: ProgramArgs, { queryOf, format, searchesWithA }: Variant): NetworkRun<number> {
  let record: RecordType | undefined
  for (const option of argv.filter((word) => word.startsWith("-"))) {
    const requested = /^-(?:type|q|query|querytype)=(.*)/i.exec(option)?.[1]?.toUpperCase()
    record = recordTypes.find((type) => type === requested)
    if (!record) return yield* fail(`nslookup: the option ${option} is not simulated`)
  }
  const [host, serverName, extra] = argv.filter((word) => !word.startsWith("-"))
  if (host === undefined || extra !== undefined) return yield* fail("Usage: nslookup HOST [DNS_SERVER]")
  const server = serverName === undefined ? undefined : yield* addressOf(serverName)
  if (serverName !== undefined && server === undefined)
    return yield* fail(`nslookup: couldn't get address for '${serverName}': not found`)
  const result = yield* resolve(queryOf(host), { server, record: record ?? (searchesWithA && "A") })
  yield* print(format(host, result))
  const { answer } = result
  if (typeof answer === "string") return 1
  if (!record && searchesWithA && hasRecords(answer) && (yield* includesAaaa(host)))
    yield* resolve(`${answer.leads?.at(-1) ?? answer.name}.`, { server, record: "AAAA" })
  if (answer.code === "SERVFAIL" && isPublicName(host) && publicAddressOf(host.replace(/\.$/, "")) === undefined)
    yield* printError(`Note: most of the internet is not simulated, so ${host} has no address here.\n`)
  return hasRecords(answer) ? 0 : 1
}

/** In BusyBox 1.28 and earlier it is another program, which has no options and also looks up each address's name. */
export const oldBusyboxNslookup: CallProgram = {
  *run({ argv }) {
    const [host, given] = argv
    if (host === undefined || argv.some((word) => word.startsWith("-")))
      return yield* fail("Usage: nslookup [HOST] [SERVER]")
    const configuration = yield* readFile("/etc/resolv.conf")
    const server =
      given ?? parseResolvConf(typeof configuration === "string" ? configuration : "").servers[0] ?? "127.0.0.1"
    yield* print(`Server:    ${server}\n${yield* addressLines([server], given)}\n`)
    const addresses = parseAddress(host) ? [host] : ((yield* answerFor(host, given))?.addresses ?? [])
    if (addresses.length === 0) return yield* fail(`nslookup: can't resolve '${host}'`)
    yield* print(`Name:      ${host}\n${yield* addressLines(addresses, given)}`)
    return 0
  },
}

function* answerFor(host: string, server: string | undefined): NetworkRun<DnsResponse | undefined> {
  const { answer } = yield* resolve(host, { server })
  return typeof answer === "string" ? undefined : answer
}

function* addressLines(addresses: readonly string[], server: string | undefined): NetworkRun<string> {
  let lines = ""
  for (const [index, address] of addresses.entries()) {
    const name = (yield* answerFor(address, server))?.leads?.[0]?.replace(/\.$/, "")
    lines += `Address ${index + 1}: ${address}${name ? ` ${name}` : ""}\n`
  }
  return lines
}

function* fail(message: string): NetworkRun<number> {
  yield* printError(`${message}\n`)
  return 1
}

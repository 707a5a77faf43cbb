import { formatTime } from "../../../core/base/instant.ts"
import { dateText } from "../../shell/commands/clock.ts"
import type { DnsResponse, RecordType } from "../../net/resolver.ts"
import { printError, instantNow, print } from "../effects.ts"
import type { ProgramArgs } from "../machine.ts"
import { resolve, type NetworkRun } from "./effects.ts"

interface DigOptions {
  readonly host: string
  readonly server: string | undefined
  readonly record: RecordType
  readonly plus: ReadonlySet<string>
}

/** The supported + options. Without +search, a name is queried exactly as given. */
const known: readonly string[] = ["short", "search", "noall", "answer", "nocmd", "nocomments", "tcp", "notcp"]

/** Looks up a name's addresses or, with -x, an address's name. The output follows BIND's dig. */
export function* dig({ argv }: ProgramArgs): NetworkRun<number> {
  const options = read(argv)
  if (typeof options === "string") {
    yield* printError(`dig: ${options}\n`)
    return 1
  }
  const { host, server, plus, record } = options
  const before = yield* instantNow()
  const found = yield* resolve(plus.has("search") || host.endsWith(".") || /^[\d.]+$/.test(host) ? host : `${host}.`, {
    server,
    record,
    overTcp: plus.has("tcp"),
  })
  const head = `\n; <<>> DiG 9.20.11-4-Debian <<>> ${argv.join(" ")}\n`
  if (typeof found.answer === "string") {
    yield* print(
      `${`;; communications error to ${found.server}#53: ${found.answer === "late" ? "timed out" : "connection refused"}\n`.repeat(3)}${head};; global options: +cmd\n;; no servers could be reached\n`,
    )
    return 9
  }
  const now = yield* instantNow()
  const { code, id, ttl } = found.answer
  const records = recordsOf(found.name, found.answer)
  const lines = records.map(([name, type, value]) => `${columns(name, 24)}${ttl}\tIN\t${type}\t${value}\n`).join("")
  if (plus.has("short")) yield* print(records.map(([, , value]) => `${value}\n`).join(""))
  else if (plus.has("noall")) yield* print(plus.has("answer") ? lines : "")
  else {
    yield* print(
      `${head};; global options: +cmd\n;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: ${code}, id: ${Math.abs(id) % 65_536}\n;; flags: qr aa rd; QUERY: 1, ANSWER: ${records.length}, AUTHORITY: 0, ADDITIONAL: 0\n\n`,
    )
    yield* print(
      `;; QUESTION SECTION:\n;${columns(`${found.name}.`, 31)}IN\t${found.name.endsWith(".arpa") ? "PTR" : record}\n\n${lines === "" ? "" : `;; ANSWER SECTION:\n${lines}\n`}`,
    )
    yield* print(
      `;; Query time: ${Math.round((now - before) / 1_000)} msec\n;; SERVER: ${found.server}#53(${found.server}) (${plus.has("tcp") ? "TCP" : "UDP"})\n;; WHEN: ${dateText("%a %b %d %T UTC %Y", now, formatTime(now))}\n\n`,
    )
  }
  return 0
}

function read(argv: readonly string[]): DigOptions | string {
  const plus = new Set<string>()
  const names: string[] = []
  let server: string | undefined
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] as string
    if (word.startsWith("@")) server = word.slice(1)
    else if (word.startsWith("+") && known.includes(word.slice(1))) plus.add(word.slice(1))
    else if (word === "-x") names.push(argv[++i] ?? "")
    else if (/^[-+]/.test(word)) return `the option ${word} is not simulated`
    else if (/^(TXT|MX|NS|SOA|ANY)$/i.test(word))
      return `records of type ${word.toUpperCase()} are not simulated: query A, AAAA, CNAME or SRV records, or use -x for a reverse lookup`
    else if (!/^(A|AAAA|CNAME|IN|PTR|SRV)$/i.test(word)) names.push(word)
  }
  const record =
    (["SRV", "CNAME", "AAAA"] as const).find((type) => argv.some((word) => word.toUpperCase() === type)) ?? "A"
  const [host = "", ...more] = names
  return host === "" || more.length > 0
    ? "specify one host name, or -x and one IP address"
    : { host, server, plus, record }
}

/** The name, type and value of each record in a response. */
function recordsOf(
  name: string,
  { leads = [], services = [], addresses }: DnsResponse,
): readonly (readonly [name: string, type: string, value: string])[] {
  const chain = [name, ...leads].map((each) => `${each}.`)
  const type = name.endsWith(".arpa") ? "PTR" : "CNAME"
  return [
    ...leads.map((lead, i) => [chain[i] ?? "", type, `${lead}.`] as const),
    ...addresses.map((address) => [chain.at(-1) ?? "", "A", address] as const),
    ...services.map((service) => [chain.at(-1) ?? "", "SRV", `${service}.`] as const),
  ]
}

/** Pads a text with tabs up to a column, or adds a space if it is longer. */
const columns = (text: string, width: number): string =>
  text + (text.length >= width ? " " : "\t".repeat(Math.ceil((width - text.length) / 8)))

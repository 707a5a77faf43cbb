import type { Chains, InterfaceMatch, Match, Rule, Tables, Target } from "../../net/netfilter.ts"
import type { FilterDrop } from "../../net/packet-tap.ts"

export const version = "v1.8.11 (nf_tables)"

/** The simulated tables, in the order in which iptables-save prints them, with their built-in chains. */
export const builtin: Readonly<Record<TableName, readonly string[]>> = {
  mangle: ["PREROUTING", "INPUT", "FORWARD", "OUTPUT", "POSTROUTING"],
  filter: ["INPUT", "FORWARD", "OUTPUT"],
  nat: ["PREROUTING", "INPUT", "OUTPUT", "POSTROUTING"],
}

export type TableName = "mangle" | "filter" | "nat"

export const isTable = (name: string): name is TableName => Object.hasOwn(builtin, name)

export const chainsIn = (tables: Tables, table: TableName): Chains => tables[table] ?? {}

/** A table's user-defined chains, sorted by name. */
export const ownChains = (chains: Chains, table: TableName): readonly string[] =>
  Object.keys(chains)
    .filter((name) => !builtin[table].includes(name))
    .toSorted((a, b) => (a < b ? -1 : 1))

export const policyOf = ({ policies }: Tables, table: TableName, chain: string): string =>
  table === "filter" && policies?.[chain] === "drop" ? "DROP" : "ACCEPT"

/** Formats a probability as iptables prints it, after Linux has rounded it to a 31-bit number. */
const chance = (probability: number): string => (Math.round(probability * 2 ** 31) / 2 ** 31).toFixed(11)

const quoted = (text: string): string => `"${text.replaceAll(/["\\]/g, String.raw`\$&`)}"`

const withSize = (address: string): string => (address.includes("/") ? address : `${address}/32`)

const interfaceText = (flag: string, device: InterfaceMatch | undefined): string | undefined =>
  device && `${device.negated ? "! " : ""}${flag} ${device.name}`

const portList = (ports: NonNullable<Match["ports"]>): string =>
  ports.map(([first, last]) => (first === last ? first : `${first}:${last}`)).join(",")

/** Formats a rule as iptables-save does after the chain name. Matches are in the order that kube-proxy uses. */
export function ruleText({ match, target, comment, remember }: Rule): string {
  const { state, recent, probability, marked, destinationLocal, sourceLocal, port, protocol } = match
  const states = state === undefined ? "" : `-m conntrack --ctstate ${state}`
  const name = (recent?.name ?? remember) as string
  const parts = [
    match.notSource !== undefined && `! -s ${withSize(match.notSource)}`,
    match.source !== undefined && `-s ${withSize(match.source)}`,
    match.destination !== undefined && `-d ${withSize(match.destination)}`,
    interfaceText("-i", match.inInterface),
    interfaceText("-o", match.outInterface),
    protocol !== undefined && `-p ${protocol}`,
    match.ports && `-m multiport --dports ${portList(match.ports)}`,
    state === "NEW" && states,
    comment !== undefined && `-m comment --comment ${quoted(comment)}`,
    recent && `-m recent --rcheck --seconds ${recent.seconds} --reap --name ${name} --mask 255.255.255.255 --rsource`,
    remember !== undefined && `-m recent --set --name ${name} --mask 255.255.255.255 --rsource`,
    probability !== undefined && `-m statistic --mode random --probability ${chance(probability)}`,
    marked !== undefined && `-m mark ${marked ? "" : "! "}--mark 0x4000/0x4000`,
    destinationLocal && "-m addrtype --dst-type LOCAL",
    sourceLocal && "-m addrtype --src-type LOCAL",
    state !== undefined && state !== "NEW" && states,
    (port !== undefined || target.type === "dnat") && protocol !== undefined && `-m ${protocol}`,
    port !== undefined && `${match.notPort ? "! " : ""}--dport ${[port, match.lastPort ?? []].flat().join(":")}`,
    targetText(target),
  ]
  return parts.filter((part) => part).join(" ")
}

function targetText(target: Target): string {
  switch (target.type) {
    case "jump":
      return `-j ${target.chain}`
    case "dnat":
      return `-j DNAT --to-destination ${target.address}:${target.port}`
    case "redirect":
      return `-j REDIRECT --to-ports ${target.port}`
    case "mark":
      return "-j MARK --set-xmark 0x4000/0x4000"
    case "unmark":
      return "-j MARK --set-xmark 0x4000/0x0"
    case "masquerade":
      return "-j MASQUERADE --random-fully"
    case "reject":
      return "-j REJECT --reject-with icmp-port-unreachable"
    default:
      return `-j ${target.type.toUpperCase()}`
  }
}

/** The port names from /etc/services that iptables prints. */
const services: Readonly<Record<number, string>> = { 53: "domain", 80: "http", 443: "https", 8080: "http-alt" }

function portsText(port: number, { lastPort, notPort }: Match, numeric: boolean): string {
  const ports = [port, lastPort ?? []].flat().map((each) => (numeric ? each : (services[each] ?? each)))
  return `${lastPort === undefined ? "dpt" : "dpts"}:${notPort ? "!" : ""}${ports.join(":")}`
}

/** A rule as `iptables -L` prints it. */
function ruleRow({ match, target, comment, remember }: Rule, numeric: boolean): string {
  const { protocol = "all", state, recent, probability, marked, port } = match
  const source = (match.notSource ?? match.source)?.replace(/\/32$/, "")
  const [from, to] = [source, match.destination?.replace(/\/32$/, "")].map(
    (address) => address ?? (numeric ? "0.0.0.0/0" : "anywhere"),
  )
  const states = state === undefined ? "" : `ctstate ${state}`
  const side = "side: source mask: 255.255.255.255"
  const more = [
    match.ports && `multiport dports ${portList(match.ports)}`,
    state === "NEW" && states,
    comment !== undefined && `/* ${comment} */`,
    recent && `recent: CHECK seconds: ${recent.seconds} reap name: ${recent.name} ${side}`,
    remember !== undefined && `recent: SET name: ${remember} ${side}`,
    probability !== undefined && `statistic mode random probability ${chance(probability)}`,
    marked !== undefined && `mark match ${marked ? "" : "! "}0x4000/0x4000`,
    match.destinationLocal && "ADDRTYPE match dst-type LOCAL",
    match.sourceLocal && "ADDRTYPE match src-type LOCAL",
    state !== undefined && state !== "NEW" && states,
    port === undefined ? target.type === "dnat" && protocol : `${protocol} ${portsText(port, match, numeric)}`,
    rowEnds[target.type]?.(target),
  ]
  const name = target.type === "jump" ? target.chain : (rowNames[target.type] ?? target.type.toUpperCase())
  const head = `${name.padEnd(9)}  ${protocol.padEnd(4)} -- ${match.notSource === undefined ? " " : "!"}${(from ?? "").padEnd(19)}  ${(to ?? "").padEnd(19)} `
  const rest = more.filter((part) => part).join(" ")
  return rest === "" ? head : `${head} ${rest}`
}

const rowNames: Readonly<Partial<Record<Target["type"], string>>> = { mark: "MARK", unmark: "MARK" }

const rowEnds: Readonly<Partial<Record<Target["type"], (target: Target) => string>>> = {
  dnat: (target) => (target.type === "dnat" ? `to:${target.address}:${target.port}` : ""),
  redirect: (target) => (target.type === "redirect" ? `redir ports ${target.port}` : ""),
  mark: () => "MARK or 0x4000",
  unmark: () => "MARK xor 0x4000",
  masquerade: () => "random-fully",
  reject: () => "reject-with icmp-port-unreachable",
}

/** A chain's header and rules, as `iptables -L` prints them. */
export function chainRows(
  tables: Tables,
  table: TableName,
  chain: string,
  { numeric, numbered }: { readonly numeric: boolean; readonly numbered: boolean },
): string {
  const chains = chainsIn(tables, table)
  const uses = Object.values(chains)
    .flat()
    .filter(({ target }) => target.type === "jump" && target.chain === chain).length
  const head = builtin[table].includes(chain) ? `policy ${policyOf(tables, table, chain)}` : `${uses} references`
  const columns = `${numbered ? "num  " : ""}target     prot opt source               destination         `
  const rows = (chains[chain] ?? []).map(
    (rule, i) => `${numbered ? `${String(i + 1).padEnd(4)} ` : ""}${ruleRow(rule, numeric)}`,
  )
  return [`Chain ${chain} (${head})`, columns, ...rows].map((line) => `${line}\n`).join("")
}

/** Formats a table as iptables-save does. Packets are not counted. */
export function tableText(tables: Tables, table: TableName): string {
  const chains = chainsIn(tables, table)
  const own = ownChains(chains, table)
  const heads = [
    ...builtin[table].map((chain) => `:${chain} ${policyOf(tables, table, chain)} [0:0]`),
    ...own.map((chain) => `:${chain} - [0:0]`),
  ]
  const rules = [...builtin[table], ...own].flatMap((chain) =>
    (chains[chain] ?? []).map((rule) => `-A ${chain} ${ruleText(rule)}`),
  )
  return [`*${table}`, ...heads, ...rules, "COMMIT"].map((line) => `${line}\n`).join("")
}

/** The rule or policy that stopped a packet, as `iptables -S` prints it. */
export const dropText = ({ hook, by }: FilterDrop): string =>
  by ? `-A ${by.chain} ${ruleText(by.rule)}` : `-P ${hook} DROP`

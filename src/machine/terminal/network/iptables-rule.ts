import { parseCidr } from "../../../core/base/cidr.ts"
import type { Match, Rule, Target } from "../../net/netfilter.ts"

/** An invalid rule, or one that uses a feature that is not simulated. */
export class BadRule extends Error {}

const targets: Readonly<Record<string, Target["type"]>> = {
  ACCEPT: "accept",
  DROP: "drop",
  REJECT: "reject",
  RETURN: "return",
  MASQUERADE: "masquerade",
}

/** Match modules that -m may name. Only multiport must be named before its options. */
const modules: readonly string[] = ["tcp", "udp", "comment", "conntrack", "state", "addrtype", "statistic", "multiport"]

const negatable: readonly string[] = [
  "-s",
  "--source",
  "--src",
  "--dport",
  "--destination-port",
  "-i",
  "--in-interface",
  "-o",
  "--out-interface",
]

type Fields = { -readonly [K in keyof Match]?: Match[K] }

/** Parses the arguments after a rule's chain, as iptables does. `isChain` checks whether a chain exists. */
export function readRule(words: readonly string[], isChain: (name: string) => boolean): Rule {
  const match: Fields = {}
  let comment: string | undefined
  let redirectPort: number | undefined
  let hasMultiport = false
  let [target, destination]: [string | undefined, string | undefined] = [undefined, undefined]
  for (let i = 0; i < words.length; i++) {
    const not = words[i] === "!"
    if (not) i++
    // The multiport match takes "--dport" as an abbreviation of its own option.
    const word = hasMultiport && words[i] === "--dport" ? "--dports" : (words[i] ?? "")
    const value = (): string => {
      const next = words[++i]
      if (next === undefined) throw new BadRule(`option "${word}" requires an argument`)
      return next
    }
    if (not && !negatable.includes(word)) throw new BadRule(`"! ${word}" is not simulated`)
    switch (word) {
      case "-p":
      case "--protocol":
        match.protocol = protocolOf(value())
        break
      case "-s":
      case "--source":
      case "--src":
        match[not ? "notSource" : "source"] = blockOf(value())
        break
      case "-d":
      case "--destination":
      case "--dst":
        match.destination = blockOf(value())
        break
      case "--dport":
      case "--destination-port":
        if (match.protocol === undefined || match.protocol === "icmp") throw new BadRule(`unknown option "${word}"`)
        Object.assign(match, portsOf(value()), not ? { notPort: true } : {})
        break
      case "--dports":
      case "--destination-ports":
        if (!hasMultiport) throw new BadRule(`unknown option "${word}"`)
        if (match.protocol === undefined || match.protocol === "icmp")
          throw new BadRule("multiport needs `-p tcp', `-p udp', `-p udplite', `-p sctp' or `-p dccp'")
        match.ports = value()
          .split(",")
          .map(portsOf)
          .map(({ port = 0, lastPort = port }) => [port, lastPort])
        break
      case "-i":
      case "--in-interface":
        match.inInterface = { name: value(), negated: not }
        break
      case "-o":
      case "--out-interface":
        match.outInterface = { name: value(), negated: not }
        break
      case "--to-port":
      case "--to-ports":
        redirectPort = portOf(value())
        break
      case "-m":
      case "--match": {
        const name = value()
        if (!modules.includes(name)) throw new BadRule(`the match ${name} is not simulated`)
        hasMultiport ||= name === "multiport"
        break
      }
      case "--comment":
        comment = value()
        break
      case "--ctstate":
      case "--state":
        match.state = stateOf(value())
        break
      case "--dst-type":
      case "--src-type":
        if (value() !== "LOCAL") throw new BadRule(`${word}: only LOCAL is simulated`)
        match[word === "--dst-type" ? "destinationLocal" : "sourceLocal"] = true
        break
      case "--mode":
        if (value() !== "random") throw new BadRule("--mode: only random is simulated")
        break
      case "--probability":
        match.probability = Number(value())
        if (!(match.probability > 0 && match.probability <= 1))
          throw new BadRule('bad value for option "--probability", or out of range (0-1).')
        break
      case "--to-destination":
        destination = value()
        break
      case "--reject-with":
      case "--random-fully":
        if (word === "--reject-with") value()
        break
      case "-j":
      case "--jump":
        target = value()
        break
      default:
        throw new BadRule(
          word.startsWith("-") ? `the option "${word}" is unknown, or not simulated` : `Bad argument \`${word}'`,
        )
    }
  }
  if (redirectPort !== undefined && target !== "REDIRECT")
    throw new BadRule("--to-ports is simulated only for REDIRECT")
  if (redirectPort !== undefined && match.protocol !== "tcp" && match.protocol !== "udp")
    throw new BadRule("Need TCP, UDP, SCTP or DCCP with port specification")
  return {
    match,
    target: targetOf(target, { destination, redirectPort }, isChain),
    ...(comment === undefined ? {} : { comment }),
  }
}

const natTargets: readonly Target["type"][] = ["dnat", "redirect", "masquerade"]

/** Refuses a rule that makes no sense in its chain, or that would have no effect only because of the simulation. */
export function checkPlacement({ match, target }: Rule, table: string, chain: string): void {
  if (match.inInterface && ["OUTPUT", "POSTROUTING"].includes(chain)) throw new BadRule(`Can't use -i with ${chain}`)
  if (match.outInterface && ["INPUT", "PREROUTING"].includes(chain)) throw new BadRule(`Can't use -o with ${chain}`)
  if (natTargets.includes(target.type) && table !== "nat")
    throw new BadRule(`${target.type.toUpperCase()} is valid only in the nat table: add -t nat`)
  if (target.type === "redirect" && ["INPUT", "POSTROUTING"].includes(chain))
    throw new BadRule("REDIRECT is valid only in PREROUTING, OUTPUT and the chains that they jump to")
  if (match.inInterface?.name === "" || match.outInterface?.name === "")
    throw new BadRule("Empty interface is likely to be undesired")
  const excludesLoopback = match.notSource !== undefined || match.inInterface !== undefined
  const isOnLoopback =
    (match.destination?.startsWith("127.") && !excludesLoopback) ||
    [match.inInterface, match.outInterface].some((device) => device?.name === "lo" && !device.negated) ||
    (target.type === "redirect" && chain === "OUTPUT")
  if (isOnLoopback && target.type !== "accept" && target.type !== "return")
    throw new BadRule("blocking or redirecting traffic on the loopback interface is not simulated")
}

function targetOf(
  name: string | undefined,
  {
    destination,
    redirectPort,
  }: { readonly destination: string | undefined; readonly redirectPort: number | undefined },
  isChain: (name: string) => boolean,
): Target {
  if (name === undefined) throw new BadRule("rules without a target are not simulated: add -j TARGET")
  if (name === "DNAT") {
    const [, address, port] = /^([\d.]+):(\d+)$/.exec(destination ?? "") ?? []
    if (address === undefined) throw new BadRule("DNAT: only --to-destination IP:PORT is simulated")
    return { type: "dnat", address, port: Number(port) }
  }
  if (name === "REDIRECT") {
    if (redirectPort === undefined) throw new BadRule("REDIRECT: only --to-ports PORT is simulated")
    return { type: "redirect", port: redirectPort }
  }
  const type = Object.hasOwn(targets, name) ? targets[name] : undefined
  if (type) return { type } as Target
  if (!isChain(name)) throw new BadRule(`Chain '${name}' does not exist`)
  return { type: "jump", chain: name }
}

function protocolOf(name: string): NonNullable<Match["protocol"]> {
  if (name === "tcp" || name === "udp" || name === "icmp") return name
  throw new BadRule(`the protocol ${name} is not simulated`)
}

function blockOf(text: string): string {
  const block = parseCidr(text.includes("/") ? text : `${text}/32`)
  if (block?.family !== 4) throw new BadRule(`host/network \`${text}' not found`)
  return text.includes("/") ? text : `${text}/32`
}

/** A port, or a range FIRST:LAST in which either end may be left out. */
function portsOf(text: string): Pick<Match, "port" | "lastPort"> {
  const range = /^(\d*):(\d*)$/.exec(text)
  if (!range) return { port: portOf(text) }
  const [port, lastPort] = [portOf(range[1] || "0"), portOf(range[2] || "65535")]
  if (port > lastPort) throw new BadRule("invalid portrange (min > max)")
  return port === lastPort ? { port } : { port, lastPort }
}

function portOf(text: string): number {
  if (/^\d+$/.test(text) && Number(text) < 65_536) return Number(text)
  throw new BadRule(`invalid port/service \`${text}' specified`)
}

function stateOf(text: string): NonNullable<Match["state"]> {
  const states = text.split(",").toSorted().reverse().join(",")
  if (states === "NEW" || states === "INVALID" || states === "RELATED,ESTABLISHED") return states
  throw new BadRule(`the states ${text} are not simulated; use NEW, INVALID or RELATED,ESTABLISHED`)
}
